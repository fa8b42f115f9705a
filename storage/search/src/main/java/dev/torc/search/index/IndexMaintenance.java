package dev.torc.search.index;

import dev.torc.search.schema.Deadline;
import dev.torc.search.vector.VectorIndex;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.hashing.Key;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The background work of a generation. Each task does a slice of every kind: it indexes keys, links vectors, sweeps
 * dead numbers and renumbers documents. While there is much to do, more tasks join. While there is nothing, none is
 * scheduled.
 */
final class IndexMaintenance {
    /** The time for which changes gather before they are indexed. */
    private static final long GATHER_NS = TimeUnit.MILLISECONDS.toNanos(1);

    /** The time after which work is tried again that waits for memory, or for the end of a load. */
    private static final long BLOCKED_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** How many partitions apart two slices begin. It is odd, so each partition comes first in turn. */
    private static final int STRIDE = 37;

    private static final int RENUMBERED_AT_ONCE = 128;

    private final Generation generation;
    private final IndexContext host;

    /** The number of tasks that run or are scheduled. */
    private final AtomicInteger tasks = new AtomicInteger();

    /** Counts the slices, so that each begins with another partition. */
    private final AtomicInteger slices = new AtomicInteger();

    private final AtomicBoolean isTidying = new AtomicBoolean();

    /** Whether the contents may have changed since a slice has last begun. */
    private volatile boolean hasNews;

    IndexMaintenance(Generation generation, IndexContext host) {
        this.generation = generation;
        this.host = host;
    }

    /** Schedules a task if there is none. While there is one, this only reads. */
    void wake() {
        if (tasks.get() == 0 && tasks.compareAndSet(0, 1)) {
            host.upkeep().after(GATHER_NS, this::run);
        }
    }

    /** Makes sure that another slice begins, although no key may be waiting. */
    void wakeForContents() {
        hasNews = true;
        wake();
    }

    private void run() {
        if (generation.hasEnded()) {
            return;
        }
        try {
            if (host.keyspace().isHeld(Keyspace.Hold.LOADING)) {
                rest(true);
            } else {
                work();
            }
        } catch (RuntimeException | Error e) {
            generation.fail(e);
            throw e;
        }
    }

    private void work() {
        hasNews = false;
        boolean isBuilt = generation.backlog().isBuilt();
        boolean hasRoom = isBuilt || generation.makeRoomToBuild();
        boolean mayScan = isBuilt || hasRoom && !generation.pace().isShrinking(); // a build waits with eviction
        int first = slices.getAndIncrement() * STRIDE;
        boolean hasMoreKeys = new Batch(generation, Deadline.never()).run(first, mayScan);
        boolean isBusy = linkVectors() || hasMoreKeys;
        boolean isUntidy = tidy(hasMoreKeys);
        generation.pace().review();
        if (isBusy) {
            addTask();
        }
        if (isBusy || isUntidy) {
            host.upkeep().after(0, this::run);
        } else {
            rest(!hasRoom);
        }
    }

    private void addTask() {
        int count = tasks.get();
        if (count < host.upkeep().threads() && tasks.compareAndSet(count, count + 1)) {
            host.upkeep().after(0, this::run);
        }
    }

    /** Ends this task. The last one looks again for work that has come meanwhile. */
    private void rest(boolean isBlocked) {
        if (tasks.decrementAndGet() == 0
                && (hasNews
                        || generation.backlog().hasWork()
                        || generation.pace().isShrinking())
                && tasks.compareAndSet(0, 1)) {
            host.upkeep().after(isBlocked ? BLOCKED_NS : GATHER_NS, this::run);
        }
    }

    /** Does a slice of each vector index's upkeep. Returns whether there was any. */
    private boolean linkVectors() {
        boolean wasAny = false;
        for (VectorIndex vectors : generation.contents().vectorIndexes()) {
            if (!generation.lockToRead(Deadline.never())) {
                return false;
            }
            Runnable rest;
            try {
                rest = vectors.prepareUpkeep();
            } finally {
                generation.unlockRead();
            }
            if (rest != null) {
                generation.write(Deadline.never(), rest);
                wasAny = true;
            }
        }
        return wasAny;
    }

    /** Does a slice of sweeping or renumbering. Returns whether it did. */
    private boolean tidy(boolean hasMoreKeys) {
        if (!isTidying.compareAndSet(false, true)) {
            wakeForContents();
            return false;
        }
        try {
            Contents contents = generation.contents();
            Pace pace = generation.pace();
            if (contents.needsSweep(pace.isShrinking())) {
                generation.write(Deadline.never(), () -> pace.freed(contents.sweep()));
                return true;
            }
            if (pace.isShrinking() && !hasMoreKeys) {
                pace.freed(Integer.MAX_VALUE); // a key that was noted twice has counted once
            }
            return renumber();
        } finally {
            isTidying.set(false);
        }
    }

    /**
     * Notes the documents with the highest numbers as changed, if these are too high. Returns whether there were any.
     */
    private boolean renumber() {
        Backlog backlog = generation.backlog();
        if (!backlog.isBuilt() || generation.pace().isBehind() || !generation.lockToRead(Deadline.never())) {
            return false;
        }
        try {
            DocumentTable documents = generation.contents().documents();
            Key key = new Key();
            int noted = 0;
            for (var each = documents.live().getReverseIntIterator(); each.hasNext() && noted < RENUMBERED_AT_ONCE; ) {
                int number = each.next();
                if (!documents.isTooHigh(number)) {
                    break;
                }
                Partition partition = host.keyspace().partitionOf(documents.key(number, key));
                partition.runLocked(() -> backlog.of(partition.number()).add(key.address(), key.length()));
                noted++;
            }
            return noted > 0;
        } finally {
            generation.unlockRead();
        }
    }
}
