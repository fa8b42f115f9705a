package dev.torc.store.compression;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** The memory that the {@link HotValues} of all partitions share. Thread-safe. */
public final class HotBudget {
    /** Hot values may take {@code maxmemory} divided by this. */
    private static final int SHARE = 16;

    private final LongSupplier maxmemory;
    private final AtomicLong bytes = new AtomicLong();
    private volatile boolean isCrowded;

    public HotBudget(LongSupplier maxmemory) {
        this.maxmemory = maxmemory;
    }

    /** Whether hot values may grow by so much. Threads that ask at once can exceed the budget by one value each. */
    boolean admits(long moreBytes) {
        long limit = maxmemory.getAsLong() / SHARE;
        boolean fits = limit == 0 || bytes.get() + moreBytes <= limit;
        if (!fits && !isCrowded && moreBytes <= limit) {
            isCrowded = true;
        }
        return fits;
    }

    void add(long moreBytes) {
        bytes.addAndGet(moreBytes);
    }

    /** Returns whether other values have kept one from becoming hot since the last call. */
    public boolean takeCrowded() {
        boolean was = isCrowded;
        isCrowded = false;
        return was;
    }
}
