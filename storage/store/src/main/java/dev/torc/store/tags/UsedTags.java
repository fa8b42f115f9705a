package dev.torc.store.tags;

import dev.torc.store.hashing.TagHash;
import java.util.concurrent.atomic.LongAdder;

/**
 * The tags that entries may have, each with its {@link TagReach}. A tag that is not here has no entry.
 *
 * <p>Nobody reports the end of an entry. Instead each round of {@link TagSweeps} adds the tags of all living entries
 * again. A row has one reach for even rounds and one for odd rounds. After a round, the other one is dropped.
 *
 * <p>The table is exact, because the false hits of a filter would empty near caches in BCAST mode many times a second.
 * It counts no entries, because that would need a hook wherever a record ends.
 *
 * <p>Thread-safe: each part is its own lock.
 */
public final class UsedTags {
    static final int PARTS = 1 << 10;

    private final TagTable[] parts;
    private final LongAdder size = new LongAdder();

    public UsedTags(TableMemory memory) {
        this.parts = TagTable.parts(PARTS, memory);
    }

    public long size() {
        return size.sum();
    }

    /** Notes that an entry within this reach has the tag during a round. */
    public void add(long tag, int reach, int round) {
        TagTable part = parts[TagTable.partOf(tag, PARTS)];
        synchronized (part) {
            if (part.put(tag, part.get(tag) | bits(reach, round))) {
                size.increment();
            }
        }
    }

    /**
     * Returns the reach of the entries that an invalidation of this tag may concern, or 0 if there are none. Families
     * are seldom invalidated, so writes do not report them, and they reach all keys.
     */
    public int reach(long tag) {
        if (TagHash.isFamily(tag)) {
            return TagReach.ALL;
        }
        TagTable part = parts[TagTable.partOf(tag, PARTS)];
        synchronized (part) {
            long both = part.union(tag);
            return (int) both | (int) (both >>> 32);
        }
    }

    /** Drops from one part what a finished round has not seen. Returns how many rows it visited. */
    int keepOnly(int round, int number) {
        TagTable part = parts[number];
        synchronized (part) {
            int before = part.size();
            part.rebuild(both -> both & bits(TagReach.ALL, round));
            size.add(part.size() - before);
            return before;
        }
    }

    private static long bits(int reach, int round) {
        return Integer.toUnsignedLong(reach) << 32 * (round & 1);
    }
}
