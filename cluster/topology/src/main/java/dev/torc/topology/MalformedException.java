package dev.torc.topology;

/**
 * A text in the coordination tree is invalid for this version. The message names the place and what was expected.
 * Nothing was changed.
 */
public final class MalformedException extends IllegalArgumentException {
    public MalformedException(String message) {
        super(message);
    }
}
