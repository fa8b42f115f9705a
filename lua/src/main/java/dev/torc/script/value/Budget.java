package dev.torc.script.value;

/**
 * Limits a script's use of time and memory. The methods may throw {@link ScriptStopped} to end the script, or
 * {@link LuaError}, which the script can catch. They are called on the thread that runs the script, except
 * {@link #wantsInterrupt}.
 */
public interface Budget {
    Budget UNLIMITED = new Budget() {};

    /** Called after every {@link LuaState#STEPS} calls and rounds of loops. */
    default void steps(LuaState lua) {}

    /**
     * Whether {@link #interrupt} should be called now. It is asked after every few operations, however large their
     * operands are, so it must be cheap. A coroutine asks on its own thread.
     */
    default boolean wantsInterrupt() {
        return false;
    }

    default void interrupt() {}

    /**
     * Called before memory is allocated: once for each {@link LuaState#ALLOCATION} bytes of small objects, and for each
     * larger object. Garbage is not subtracted.
     *
     * @param bytes bytes requested since the last call
     */
    default void memory(LuaState lua, long bytes) {}
}
