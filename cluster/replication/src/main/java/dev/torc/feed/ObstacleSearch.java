package dev.torc.feed;

import dev.torc.journal.BeyondLevelException;
import dev.torc.journal.Downgrade;
import dev.torc.store.Keyspace;
import dev.torc.store.Notes;
import dev.torc.store.Partition;
import dev.torc.store.RangeWalk;
import dev.torc.store.Record;
import java.util.ArrayList;
import java.util.List;

/**
 * Looks for data that an older server cannot hold, before that server deletes its own for a copy. It locks one short
 * slice at a time. Thread-safe.
 */
public final class ObstacleSearch {
    /** Bytes of records under one lock. */
    private static final int SLICE = 64 << 10;

    private final Keyspace keyspace;

    /** Hash of the last key that was found. A refused server asks again and again, so a search begins there. */
    private volatile long found;

    public ObstacleSearch(Keyspace keyspace) {
        this.keyspace = keyspace;
    }

    /** @throws BeyondLevelException if the server cannot hold a note, or a key in these ranges */
    public void requireNone(Downgrade to, List<HashRange> ranges) throws BeyondLevelException {
        if (!to.isNeeded()) {
            return;
        }
        for (Notes.Note note : keyspace.notes().all()) {
            String obstacle = to.obstacle(note.text());
            if (obstacle != null) {
                throw new BeyondLevelException(obstacle);
            }
        }
        long known = found;
        if (ranges.stream().anyMatch(range -> range.contains(known))) {
            slice(to, known, known);
        }
        for (HashRange range : ranges) {
            long done = slice(to, range.first(), range.last());
            while (done != range.last()) {
                done = slice(to, done + 1, range.last());
            }
        }
    }

    /** Returns the highest hash that is done. */
    private long slice(Downgrade to, long from, long last) throws BeyondLevelException {
        List<String> obstacles = new ArrayList<>();
        Partition partition = keyspace.partitionOf(from);
        long done;
        partition.lock();
        try {
            done = new RangeWalk(keyspace).slice(from, last, SLICE, SLICE, (db, hash, record) -> {
                String obstacle = to.obstacle(db, Record.type(record));
                if (obstacle != null) {
                    found = hash;
                    obstacles.add(obstacle);
                }
            });
        } finally {
            partition.unlock();
        }
        if (!obstacles.isEmpty()) {
            throw new BeyondLevelException(obstacles.getFirst());
        }
        return done;
    }
}
