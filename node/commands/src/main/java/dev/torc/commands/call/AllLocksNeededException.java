package dev.torc.commands.call;

/**
 * Thrown by a handler that holds only the locks of its keys and finds that it needs all, before it has changed or
 * replied anything. The handler then runs again with all partitions locked.
 */
public final class AllLocksNeededException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public AllLocksNeededException() {
        super(null, null, false, false);
    }
}
