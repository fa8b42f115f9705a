package dev.torc.journal;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Keeps frames only in memory. Small ones stay in the ring until it is reused, large ones as long as their total size
 * allows. There is no disk, so a frame counts as synced when it is published.
 */
@SuppressWarnings("NonAtomicVolatileUpdate") // one thread changes the figures, others read them
final class RingKeeper implements FrameKeeper {
    private static final long RUN_MAX = 4 << 20;

    private final Ring ring;
    private final LargeFrames large;
    private final long largeKeptMax;
    private final LongSupplier unread;
    private final LongConsumer onSynced;
    private volatile long kept;

    /** @param unread position of the open reader that is furthest behind */
    RingKeeper(
            Ring ring, LargeFrames large, long largeKeptMax, long start, LongSupplier unread, LongConsumer onSynced) {
        this.ring = ring;
        this.large = large;
        this.largeKeptMax = largeKeptMax;
        this.unread = unread;
        this.onSynced = onSynced;
        kept = start;
    }

    @Override
    public boolean runOnce(long nowNs) {
        long end = ring.publish();
        long position = kept;
        boolean worked = position < end;
        while (position < end) {
            long run = ring.run(position, end, RUN_MAX);
            if (run == 0) {
                large.taken(position, ring.address(position));
                run = Frame.LARGE_SPAN;
            }
            position += run;
        }
        if (worked || ring.synced() < position) { // a failed disk may have left the ring full
            kept = position;
            ring.synced(position);
            onSynced.accept(position);
        }
        large.settle(position, ring.oldest(), largeKeptMax, unread.getAsLong());
        ring.prepare();
        return worked;
    }

    @Override
    public long nextDueNs() {
        return Long.MAX_VALUE;
    }

    @Override
    public long written() {
        return kept;
    }

    @Override
    public long synced() {
        return kept;
    }

    @Override
    public void flush() {
        runOnce(0);
    }

    @Override
    public String refusal() {
        return "";
    }

    @Override
    public void close() {}
}
