package dev.torc.store;

/**
 * Thrown when a change does not fit the value that its key has here, so this keyspace differs from the change's origin.
 * A part of the change may have been applied. The key must not be used any more.
 */
public final class DivergedValueException extends IllegalStateException {
    public DivergedValueException(String reason) {
        super(reason);
    }
}
