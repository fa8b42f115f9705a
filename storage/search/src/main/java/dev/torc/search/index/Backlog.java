package dev.torc.search.index;

import dev.torc.search.schema.Schema;
import dev.torc.store.CountedHeap;
import dev.torc.store.Keyspace;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a generation has yet to index: a {@link KeyQueue} for each partition. Any thread. */
final class Backlog {
    private static final long[] NONE = {};

    /** The most that an incomplete build reports. */
    private static final double NEARLY_BUILT = 0.99;

    private final Keyspace keyspace;
    private final Pace pace;
    private final KeyQueue[] queues;
    private volatile boolean isBuilt;

    Backlog(Keyspace keyspace, Schema schema, CountedHeap heap, Pace pace) {
        this.keyspace = keyspace;
        this.pace = pace;
        this.queues = new KeyQueue[keyspace.partitions()];
        Prefixes<Schema> prefixes = new Prefixes<>(List.of(schema), Schema::prefixes);
        for (int i = 0; i < queues.length; i++) {
            queues[i] = new KeyQueue(keyspace, keyspace.partition(i), prefixes, heap, pace);
        }
    }

    /** Returns the queue of a partition. Numbers beyond the last one begin again with the first. */
    KeyQueue of(int partition) {
        return queues[partition & queues.length - 1];
    }

    boolean isBuilt() {
        return unbuilt() == null;
    }

    /** Returns a queue whose partition's first scan is not complete, or null. */
    @Nullable KeyQueue unbuilt() {
        if (!isBuilt) {
            for (KeyQueue queue : queues) {
                if (queue.builtShare() < 1) {
                    return queue;
                }
            }
            isBuilt = true;
            pace.built();
        }
        return null;
    }

    double builtShare() {
        if (isBuilt()) {
            return 1;
        }
        double sum = 0;
        for (KeyQueue queue : queues) {
            sum += queue.builtShare();
        }
        return Math.min(NEARLY_BUILT, sum / queues.length);
    }

    boolean hasWork() {
        for (KeyQueue queue : queues) {
            if (queue.hasWork()) {
                return true;
            }
        }
        return false;
    }

    /** Returns each partition's number of changes so far, or nothing if all of them are indexed. */
    long[] changeCounts() {
        if (!hasWork()) {
            return NONE;
        }
        long[] counts = new long[queues.length];
        for (int i = 0; i < counts.length; i++) {
            counts[i] = queues[i].changes();
        }
        return counts;
    }

    long waitingKeys() {
        long keys = 0;
        for (KeyQueue queue : queues) {
            keys += queue.waitingKeys();
        }
        return keys;
    }

    /** Makes the queues leave their memory alone, from the next time on that their partitions are locked. */
    void close() {
        for (KeyQueue queue : queues) {
            queue.close();
        }
    }

    /** Waits for the threads that have used a queue since before {@link #close}. */
    void awaitLastWriters() {
        for (int i = 0; i < queues.length; i++) {
            keyspace.partition(i).lock();
            keyspace.partition(i).unlock();
        }
    }
}
