package dev.torc.script.value;

import org.jspecify.annotations.Nullable;

/**
 * An error of a script, which {@code pcall} catches. Its value is mostly a string, and may be anything, as in
 * {@code error{err = "..."}}.
 *
 * <p>Lua's functions put the position of their caller before the text: "user_script:3: bad argument ...". Java code
 * does not know that position. So {@code throw new LuaError("text")} leaves it open, and the call in the script adds it
 * when the error passes by.
 */
public class LuaError extends RuntimeException {
    /** Which caller's position is added to the text: 1 for the direct caller, 0 for none. */
    private int level;

    private @Nullable Object value;
    private @Nullable String source;
    private int line;

    /** Creates an error. The position of the call to the function that throws it is added to the text. */
    public LuaError(String text) {
        this(LuaString.of(text), 1);
    }

    /**
     * Creates an error with any value, like {@code error(value, level)} in a script.
     *
     * @param level 0: the value stays as it is; 1: a string gets the position of the call to the function that throws;
     *     2: it gets that of the call to its caller
     */
    public LuaError(@Nullable Object value, int level) {
        super(null, null, false, false);
        this.value = value;
        this.level = value instanceof LuaString ? level : 0;
    }

    /** Returns the second result of {@code pcall}. */
    public @Nullable Object value() {
        return value;
    }

    protected final void setText(String text) {
        value = LuaString.of(text);
    }

    /** Returns the name of the chunk that raised the error, or null if no script was running. */
    public @Nullable String source() {
        return source;
    }

    /** Returns the line of the innermost call or operation in the script that raised the error. */
    public int line() {
        return line;
    }

    /** Returns an error about the script itself, at one of its lines. */
    public static LuaError at(String chunk, int line, String text) {
        LuaError error = new LuaError(LuaString.of(chunk + ":" + line + ": " + text), 0);
        error.source = chunk;
        error.line = line;
        return error;
    }

    /**
     * Notes that the error leaves a function. Called by the interpreter.
     *
     * @param line line of the call
     * @param name name of the called function, or null
     * @param method whether the function was called as {@code value:name()}
     */
    public void leave(String chunk, int line, @Nullable String name, boolean method) {
        if (source == null) {
            source = chunk;
            this.line = line;
        }
        if (level == 1) {
            value = LuaString.of(chunk + ":" + line + ": " + value);
        }
        level = Math.max(0, level - 1);
    }

    /** Notes that the error leaves functions whose callers are unknown after tail calls. Called by the interpreter. */
    public void leaveTailCalls(int count) {
        level = Math.max(0, level - count);
    }

    @Override
    public String getMessage() {
        return Values.describe(value);
    }
}
