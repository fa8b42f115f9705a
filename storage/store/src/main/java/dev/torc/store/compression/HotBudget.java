package dev.torc.store.compression;

import java.util.concurrent.atomic.AtomicLong;

/** The memory that one kind of {@link HotValues} may take in all partitions together. Thread-safe. */
public final class HotBudget {
    @FunctionalInterface
    public interface Limit {
        /** @param isProven whether the value is hot already, or has been used more often than a scan would */
        long bytes(boolean isProven);
    }

    private final Limit limitBytes;
    private final AtomicLong bytes = new AtomicLong();
    private volatile boolean isCrowded;

    public HotBudget(Limit limitBytes) {
        this.limitBytes = limitBytes;
    }

    /** Whether hot values may grow by so much. Threads that ask at once can exceed the budget by one value each. */
    boolean admits(long moreBytes, boolean isProven) {
        long limit = limitBytes.bytes(isProven);
        boolean fits = bytes.get() + moreBytes <= limit;
        if (!fits && !isCrowded && moreBytes <= limit) {
            isCrowded = true;
        }
        return fits;
    }

    void add(long moreBytes) {
        bytes.addAndGet(moreBytes);
    }

    public long bytes() {
        return bytes.get();
    }

    /** Returns whether other values have kept one from becoming hot since the last call. */
    public boolean takeCrowded() {
        boolean was = isCrowded;
        isCrowded = false;
        return was;
    }
}
