package dev.torc.tier;

import java.io.IOException;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** Counters of a {@link ValueLog}. Any thread may read them; the figures may be slightly out of date. */
public final class TierStats {
    // Written under the log's lock.
    long storedBytes;
    long writtenBytes;
    long refusedBusy;
    long refusedBudget;

    final LongAdder reads = new LongAdder();
    final LongAdder readBytes = new LongAdder();
    final LongAdder damaged = new LongAdder();
    private final LongAdder errors = new LongAdder();
    private volatile @Nullable IOException firstError;

    TierStats() {}

    void failed(IOException e) {
        errors.increment();
        if (firstError == null) {
            firstError = e;
        }
    }

    /** Bytes of values that were appended for the first time. */
    public long storedBytes() {
        return storedBytes;
    }

    /** Bytes that the drive has written. */
    public long writtenBytes() {
        return writtenBytes;
    }

    /** Values that were not admitted because the log was full, slow or paused. */
    public long refusedBusy() {
        return refusedBusy;
    }

    /** Values that were not admitted because the daily write budget was used. */
    public long refusedBudget() {
        return refusedBudget;
    }

    /** Values that were read. */
    public long reads() {
        return reads.sum();
    }

    public long readBytes() {
        return readBytes.sum();
    }

    /** Values that the drive returned with other bytes than were written. */
    public long damaged() {
        return damaged.sum();
    }

    /** Reads and writes that the drive refused. */
    public long errors() {
        return errors.sum();
    }

    /** Returns the first error of the drive, or null. */
    public @Nullable IOException firstError() {
        return firstError;
    }
}
