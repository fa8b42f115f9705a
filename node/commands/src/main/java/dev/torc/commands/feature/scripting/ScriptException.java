package dev.torc.commands.feature.scripting;

/** A script or library is invalid. The message is the reply and begins with the error's code. */
final class ScriptException extends RuntimeException {
    private static final long serialVersionUID = 1;

    ScriptException(String reply) {
        super(reply, null, false, false);
    }

    /** Returns the error to reply. */
    String reply() {
        return String.valueOf(getMessage());
    }
}
