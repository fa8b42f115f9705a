package dev.torc.values.opaque;

/** The bytes of an opaque value contradict its type's format. */
public final class DamagedValueException extends RuntimeException {
    /** @param problem in the form {@code what, value (expected: rule)} */
    public DamagedValueException(String problem) {
        super(problem);
    }
}
