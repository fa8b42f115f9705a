package dev.torc.store;

import dev.torc.memory.Heap;
import dev.torc.memory.MemoryExhaustedException;
import org.jspecify.annotations.Nullable;

/**
 * One partition's part of all databases. Each database has its own index, created with its first key. This class also
 * handles operations on whole indexes, such as bulk loads ({@link BulkLoad}).
 *
 * <p>Guarded by the partition's lock. Only {@link #index} is also called without it, by {@link ReadAhead} and for
 * totals over all partitions.
 */
final class Databases {
    private final Keyspace keyspace;
    private final Heap heap;
    private final IndexLayout layout;
    private final long firstHash;
    private final @Nullable Index[] indexes;

    /** Whether a bulk load is under way. */
    private boolean bulk;

    Databases(Keyspace keyspace, Heap heap, IndexLayout layout, long firstHash) {
        this.keyspace = keyspace;
        this.heap = heap;
        this.layout = layout;
        this.firstHash = firstHash;
        this.indexes = new Index[keyspace.hidden() + 1];
    }

    /** Returns the number of databases, with the hidden one. */
    int count() {
        return indexes.length;
    }

    @Nullable Index index(int db) {
        return indexes[db];
    }

    Index indexForWriting(int db) {
        Index index = indexes[db];
        if (index == null) {
            index = newIndex();
            indexes[db] = index;
        }
        return index;
    }

    private Index newIndex() {
        Index index = new Index(heap, layout, keyspace.hasher(), keyspace.partitionBits(), firstHash);
        if (bulk) {
            index.beginBulk();
        }
        return index;
    }

    /** Removes and returns a database's index, or returns null if it has none. */
    @Nullable Index remove(int db) {
        Index index = indexes[db];
        indexes[db] = null;
        layout.changed();
        return index;
    }

    void swap(int a, int b) {
        Index index = indexes[a];
        indexes[a] = indexes[b];
        indexes[b] = index;
        layout.changed();
    }

    // ---- how many keys

    /** Returns the number of keys in a database, including expired ones that are not freed yet. */
    long size(int db) {
        Index index = indexes[db];
        return index == null ? 0 : index.size();
    }

    /** Returns the number of keys in all databases. */
    long size() {
        long keys = 0;
        for (int db = 0; db < indexes.length; db++) {
            keys += size(db);
        }
        return keys;
    }

    /**
     * Picks a random database that entries are evicted from, weighted by its number of keys. Returns -1 if all are
     * empty.
     */
    int sample(long random) {
        long total = 0;
        int last = -1;
        int filled = 0;
        for (int db = 0; db < keyspace.hidden(); db++) {
            if (size(db) > 0) {
                total += size(db);
                last = db;
                filled++;
            }
        }
        if (filled > 1) {
            long at = Long.remainderUnsigned(random, total);
            for (int db = 0; db < last; db++) {
                at -= size(db);
                if (at < 0) {
                    return db;
                }
            }
        }
        return last;
    }

    // ---- loads

    void beginBulk() {
        bulk = true;
        for (Index index : indexes) {
            if (index != null) {
                index.beginBulk();
            }
        }
    }

    /** Prepares a database that had no key yet for {@code keys} new ones. Only during a bulk load. */
    void expect(int db, long keys) {
        if (indexes[db] == null) {
            indexForWriting(db).expect(keys);
        }
    }

    void endBulk() {
        bulk = false;
        for (Index index : indexes) {
            if (index != null) {
                index.endBulk();
            }
        }
        try {
            for (int db = 0; db < indexes.length; db++) {
                Index index = indexes[db];
                if (index != null) {
                    indexes[db] = trimmed(index);
                    layout.changed();
                }
            }
        } catch (MemoryExhaustedException e) {
            // The other indexes stay larger than necessary.
        }
    }

    private Index trimmed(Index index) {
        if (!index.isOversized()) {
            index.trim();
            return index;
        }
        Index fitting = newIndex();
        try {
            index.copyTo(fitting);
        } catch (MemoryExhaustedException e) {
            fitting.dispose();
            throw e;
        }
        index.dispose();
        return fitting;
    }
}
