package dev.torc.script.value;

import org.jspecify.annotations.Nullable;

/**
 * An error about an argument. The function does not know the name by which it was called, so the call adds that to the
 * text.
 */
final class ArgumentError extends LuaError {
    private final int index;
    private final String problem;
    private boolean named;

    ArgumentError(int index, String problem) {
        super("bad argument #" + index + " to '?' (" + problem + ")");
        this.index = index;
        this.problem = problem;
    }

    @Override
    public void leave(String chunk, int line, @Nullable String name, boolean method) {
        if (!named) {
            named = true;
            // The value before the colon is a method's first argument, but is not counted.
            int shown = method ? index - 1 : index;
            String called = name == null ? "?" : name;
            setText(
                    method && shown == 0
                            ? "calling '" + called + "' on bad self (" + problem + ")"
                            : "bad argument #" + shown + " to '" + called + "' (" + problem + ")");
        }
        super.leave(chunk, line, name, method);
    }
}
