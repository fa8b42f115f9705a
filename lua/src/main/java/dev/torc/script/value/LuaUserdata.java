package dev.torc.script.value;

/** A value that scripts can only pass on and compare, such as {@code cjson.null}. */
public final class LuaUserdata {
    private final String text;

    /** @param text text that {@code tostring} shows after "userdata: " */
    public LuaUserdata(String text) {
        this.text = text;
    }

    @Override
    public String toString() {
        return "userdata: " + text;
    }
}
