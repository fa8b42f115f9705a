package dev.torc.settings;

/** Thrown for a value that a setting refuses. The message is Redis's reason, without a prefix. */
public final class InvalidValueException extends Exception {
    InvalidValueException(String reason) {
        super(reason, null, false, false);
    }

    public String reason() {
        return String.valueOf(getMessage());
    }
}
