package dev.torc.snapshot.rdb;

/**
 * The bytes are not an RDB file or payload that this version can load. The message says what is wrong and at which
 * offset. Trying again does not help.
 */
public final class RdbFormatException extends RuntimeException {
    private final long offset;
    private final boolean unsupported;

    /** @param offset position in the input of the first byte that is wrong */
    public RdbFormatException(String what, long offset) {
        this(what + " at offset " + offset, offset, false);
    }

    private RdbFormatException(String message, long offset, boolean unsupported) {
        super(message);
        this.offset = offset;
        this.unsupported = unsupported;
    }

    static RdbFormatException unsupported(String what, long offset) {
        return new RdbFormatException(what + " at offset " + offset + ": this version cannot load it", offset, true);
    }

    /** Creates the exception for a value that can be skipped but not stored. */
    static RdbFormatException unsupportedValue(String kind) {
        return new RdbFormatException(kind, 0, true);
    }

    /** Creates the exception for a part of a value. {@link CollectionReader#read} adds the type and the offset. */
    static RdbFormatException damaged() {
        return new RdbFormatException("damaged collection", 0);
    }

    /** Throws {@link #damaged} unless a part of a value is good. */
    static void require(boolean good) {
        if (!good) {
            throw damaged();
        }
    }

    static RdbFormatException expected(String what, long value, String rule, long offset) {
        return new RdbFormatException(what + ", " + value + " (expected: " + rule + "),", offset);
    }

    /**
     * Returns whether the bytes seem valid and only this version cannot load them. If a {@link CollectionReader} threw
     * it, the message is the kind of the value.
     */
    public boolean isUnsupported() {
        return unsupported;
    }

    public long offset() {
        return offset;
    }
}
