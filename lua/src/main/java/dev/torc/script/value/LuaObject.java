package dev.torc.script.value;

/** A table or a function. It has an address, which {@code tostring} shows and which orders it among a table's keys. */
public abstract class LuaObject {
    /** 0 unless the host has fixed it. */
    private int address;

    LuaObject() {}

    /** Gives this object the address that all objects of this name have. */
    public final void fixAddress(String name) {
        address = name.hashCode() & Integer.MAX_VALUE;
    }

    /** Returns the address of any value that is compared by identity. */
    static int addressOf(Object value) {
        return value instanceof LuaObject object && object.address != 0
                ? object.address
                : System.identityHashCode(value);
    }
}
