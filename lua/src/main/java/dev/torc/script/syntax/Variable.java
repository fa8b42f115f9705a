package dev.torc.script.syntax;

import dev.torc.script.value.LuaString;

/** A local variable or parameter. */
public final class Variable {
    private final LuaString name;
    private final int function;
    private final int slot;
    private boolean captured;
    private boolean assigned;

    Variable(LuaString name, int function, int slot) {
        this.name = name;
        this.function = function;
        this.slot = slot;
    }

    public LuaString name() {
        return name;
    }

    /** Returns the {@link FunctionBody#id()} of the function that declares the variable. */
    public int function() {
        return function;
    }

    /**
     * Returns the variable's place in its function's frame. Variables that never exist at the same time may share one.
     */
    public int slot() {
        return slot;
    }

    /** Returns whether an inner function uses the variable. */
    public boolean isCaptured() {
        return captured;
    }

    /** Returns whether the variable is written after its declaration. */
    public boolean isAssigned() {
        return assigned;
    }

    void capture() {
        captured = true;
    }

    void assign() {
        assigned = true;
    }
}
