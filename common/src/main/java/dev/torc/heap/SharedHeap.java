package dev.torc.heap;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/**
 * The one budget for everything on the Java heap that clients can make large. Thread-safe.
 *
 * <p>The budget is measured, not booked: a consumer asks before it grows, and is refused if too much of the heap is
 * live. Nothing has to be given back, and a wrong estimate or a consumer that never asks still counts. Large consumers
 * are refused at 75% of the heap and small ones at 87.5%, which leaves the rest to replication and the cluster.
 *
 * <p>Only a full garbage collection tells live objects from garbage, so one precedes a refusal. While collections free
 * little, they are limited to 20% of the time.
 */
public final class SharedHeap {
    public static final SharedHeap PROCESS = new SharedHeap(new ThisJvm());

    /** A consumer below this size need not ask, unless each connection can have one. */
    public static final int SMALL_BYTES = 1 << 20;

    /** {@link #countItem} asks once for this many items. */
    private static final int ITEMS_PER_CHECK = 4_096;

    /** How long a granted allocation counts for other threads, which cannot measure it before it is made. */
    private static final long GRANT_NS = 500_000_000;

    private static final int CLIENT_BYTES = 4 << 10;
    private static final int RUN_TIME_PER_PAUSE = 4;

    /** The heap that is measured. */
    public interface Jvm {
        long maxBytes();

        /** Includes garbage. */
        long usedBytes();

        void collect();

        long nanoTime();
    }

    private record Grant(long bytes, long untilNs) {}

    private final Jvm jvm;
    private final long maxBytes;

    /** By thread ID, because a terminated thread still references its task, which may be a whole server. */
    private final Map<Long, Grant> grants = new HashMap<>();

    private final LongAdder refusals = new LongAdder();
    private long nextCollectionNs;

    public SharedHeap(Jvm jvm) {
        this.jvm = jvm;
        this.maxBytes = jvm.maxBytes();
        this.nextCollectionNs = jvm.nanoTime();
    }

    /** Returns whether a consumer that holds {@code heldBytes} may allocate {@code bytes} more. */
    public boolean hasRoom(long bytes, long heldBytes) {
        long limit = maxBytes - maxBytes / (bytes + heldBytes < SMALL_BYTES ? 8 : 4);
        return (bytes < SMALL_BYTES && bytes <= limit - jvm.usedBytes()) || grant(bytes, limit);
    }

    /** Returns whether there is room for the objects of one more connection. */
    public boolean hasRoomForClient() {
        return hasRoom(CLIENT_BYTES, 0);
    }

    /**
     * Asks for memory that a command holds until it ends. Small amounts are always granted.
     *
     * @throws HeapExhaustedException if there is no room; the caller must then drop what it holds
     */
    public void require(long bytes, long heldBytes) {
        if (bytes + heldBytes >= SMALL_BYTES && !hasRoom(bytes, heldBytes)) {
            expectGarbage(heldBytes);
            throw new HeapExhaustedException();
        }
    }

    /**
     * Calls {@link #require} now and then for a command's collection, which has grown by one to {@code count} items.
     */
    public void countItem(int count, int itemBytes) {
        if (count % ITEMS_PER_CHECK == 0) {
            require((long) ITEMS_PER_CHECK * itemBytes, (long) count * itemBytes);
        }
    }

    /** Returns how often a consumer was refused since the process started. */
    public long refusals() {
        return refusals.sum();
    }

    /** Returns whether so much is live that the process would spend its time on garbage collection. */
    public boolean isExhausted() {
        long limit = maxBytes - maxBytes / 32;
        if (jvm.usedBytes() > limit) {
            jvm.collect();
        }
        return jvm.usedBytes() > limit;
    }

    private synchronized boolean grant(long bytes, long limit) {
        long nowNs = jvm.nanoTime();
        grants.remove(Thread.currentThread().threadId());
        grants.values().removeIf(grant -> nowNs - grant.untilNs > 0);
        long room = limit - grants.values().stream().mapToLong(Grant::bytes).sum();
        if (bytes <= room && bytes > room - jvm.usedBytes() && nowNs - nextCollectionNs >= 0) {
            collect(nowNs);
        }
        if (bytes > room - jvm.usedBytes()) {
            refusals.increment();
            return false;
        }
        if (bytes >= SMALL_BYTES) {
            grants.put(Thread.currentThread().threadId(), new Grant(bytes, jvm.nanoTime() + GRANT_NS));
        }
        return true;
    }

    private void collect(long startNs) {
        long before = jvm.usedBytes();
        jvm.collect();
        long endNs = jvm.nanoTime();
        nextCollectionNs =
                isWorthCollecting(before - jvm.usedBytes()) ? endNs : endNs + RUN_TIME_PER_PAUSE * (endNs - startNs);
    }

    private synchronized void expectGarbage(long bytes) {
        if (isWorthCollecting(bytes)) {
            nextCollectionNs = jvm.nanoTime();
        }
    }

    private boolean isWorthCollecting(long garbageBytes) {
        return garbageBytes >= maxBytes / 16;
    }

    private static final class ThisJvm implements Jvm {
        private final Runtime runtime = Runtime.getRuntime();

        @Override
        public long maxBytes() {
            return runtime.maxMemory();
        }

        @Override
        public long usedBytes() {
            return runtime.totalMemory() - runtime.freeMemory();
        }

        @Override
        public void collect() {
            runtime.gc();
        }

        @Override
        public long nanoTime() {
            return System.nanoTime();
        }
    }
}
