package dev.torc.script.value;

/** Ends a script. {@code pcall} cannot catch it. A {@link Budget} throws it. */
public class ScriptStopped extends RuntimeException {
    public ScriptStopped(String message) {
        super(message, null, false, false);
    }
}
