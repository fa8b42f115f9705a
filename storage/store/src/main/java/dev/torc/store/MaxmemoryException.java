package dev.torc.store;

/** A command would decompress a value for good, although memory is over its limit. The value is unchanged. */
public final class MaxmemoryException extends RuntimeException {
    private static final long serialVersionUID = 1;

    MaxmemoryException() {
        super("no room below maxmemory to decompress a value", null, false, false);
    }
}
