package dev.torc.store.compression;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** The memory that one kind of {@link HotValues} may take in all partitions together. Thread-safe. */
public final class HotBudget {
    private final LongSupplier limitBytes;
    private final AtomicLong bytes = new AtomicLong();
    private volatile boolean isCrowded;

    public HotBudget(LongSupplier limitBytes) {
        this.limitBytes = limitBytes;
    }

    /** Whether hot values may grow by so much. Threads that ask at once can exceed the budget by one value each. */
    boolean admits(long moreBytes) {
        long limit = limitBytes.getAsLong();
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
