package dev.torc.commands.feature.region;

import dev.torc.commands.feature.region.state.Stamp;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Forgets stamps that are not needed any more, in slices: those of keys that were evicted or flushed, and those of
 * elements that changed long ago. It also keeps what is remembered of missing keys within
 * {@code region-deletes-memory}: if that is full, the oldest are forgotten earlier. One thread.
 */
public final class StampTidying {
    private static final long ROUND_MS = 10_000;
    private static final int KEYS_AT_ONCE = 100;
    private static final int JOBS_AT_ONCE = 20;

    /** What an entry takes beside its key and value: its part of the index and its header. */
    private static final int ENTRY_BYTES = 24;

    private final LocalRegion regions;
    private final Keyspace keyspace;
    private final int hidden;
    private final Key key = new Key();
    private final NativeText name = new NativeText();
    private final ArrayDeque<Job> jobs = new ArrayDeque<>();
    private @Nullable StampRecords stamps;
    private long nextRoundMs;
    private long cursor;

    /** Up to where the first job has trimmed its collection. */
    private long trimmed;

    private boolean inRound;

    /** Bytes of the stamps of missing keys that this round has found. */
    private long foundBytes;

    /** Stamps of missing keys that are left for less time than this are forgotten now. */
    private long leastLeftMs;

    StampTidying(LocalRegion regions, Keyspace keyspace) {
        this.regions = regions;
        this.keyspace = keyspace;
        this.hidden = keyspace.hidden();
    }

    /** What is to be done with a key's stamps. */
    private enum Task {
        /** The key is missing, but its stamps would stay for ever. */
        LIMIT,
        DROP,
        /** Some elements' stamps may be old. */
        TRIM
    }

    private record Job(String name, Task task) {}

    /**
     * Visits a slice of keys. Called without locks.
     *
     * @return whether there is more to do now
     */
    public boolean run(long nowMs) {
        if (!inRound) {
            if (nowMs < nextRoundMs) {
                return false;
            }
            nextRoundMs = nowMs + ROUND_MS;
            inRound = keyspace.size(hidden) > 0;
            foundBytes = 0;
        }
        if (!inRound || !keyspace.mayDelete()) {
            return false;
        }
        if (jobs.isEmpty()) {
            cursor = keyspace.walks().scan(hidden, cursor, KEYS_AT_ONCE, nowMs, record -> look(record, nowMs));
        }
        for (int i = 0; i < JOBS_AT_ONCE && !jobs.isEmpty(); i++) {
            trimmed = run(jobs.element(), nowMs);
            if (trimmed == 0) {
                jobs.remove();
            }
        }
        if (cursor == 0 && jobs.isEmpty()) {
            endRound();
        }
        return inRound;
    }

    private void look(long record, long nowMs) {
        long layout = Record.layout(record);
        key.set(Record.keyAddress(record, layout), Record.keyLength(layout), keyspace.hasher());
        Task task = null;
        if (keyspace.partitionOf(key).findDeadOrAlive(RegionCommands.DB, key) == 0) {
            long expireAtMs = Record.expireAtMs(record, layout);
            if (expireAtMs == Record.NEVER) {
                task = Task.LIMIT;
            } else if (expireAtMs - nowMs < leastLeftMs) {
                task = Task.DROP;
            }
            foundBytes += task == Task.DROP ? 0 : Record.size(layout) + ENTRY_BYTES;
        }
        if (task == null && Record.type(record) == Record.HASH) {
            task = Task.TRIM;
        }
        if (task != null) {
            jobs.add(new Job(NativeText.latin1(key.toArray()), task));
        }
    }

    /** Does a slice of a job. Returns 0 if it is done. */
    private long run(Job job, long nowMs) {
        key.set(name.of(job.name), job.name.length(), keyspace.hasher());
        Partition partition = keyspace.partitionOf(key);
        partition.lock();
        try {
            long record = partition.findDeadOrAlive(hidden, key);
            boolean isMissing = partition.findDeadOrAlive(RegionCommands.DB, key) == 0;
            if (record == 0) {
                return 0;
            }
            if (job.task == Task.TRIM) {
                return stamps().forget(partition, key, Stamp.of(nowMs - regions.keptMs(), 0), trimmed, nowMs);
            }
            if (job.task == Task.LIMIT && isMissing && !Record.hasExpiry(record)) {
                partition.setExpiry(hidden, key, record, nowMs + regions.keptMs());
            } else if (job.task == Task.DROP && isMissing) {
                partition.delete(hidden, key);
                regions.figures().forgotten.increment();
            }
            return 0;
        } finally {
            partition.unlock();
        }
    }

    private StampRecords stamps() {
        StampRecords made = stamps == null ? new StampRecords(keyspace) : stamps;
        stamps = made;
        return made;
    }

    private void endRound() {
        inRound = false;
        regions.figures().missingBytes = foundBytes;
        double tooMuch = 1 - (double) regions.deletesBytesMax() / Math.max(foundBytes, 1);
        // They came at about the same rate, so the oldest part of them is as large as that of the time.
        leastLeftMs = tooMuch > 0 ? Math.max(leastLeftMs, 0) + (long) (tooMuch * (regions.keptMs() - leastLeftMs)) : 0;
    }
}
