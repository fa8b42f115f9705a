package dev.torc.store;

import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.TagHash;
import dev.torc.store.tags.DeadTags;
import dev.torc.store.tags.OldestLease;
import dev.torc.store.tags.TagReach;
import java.util.function.LongSupplier;

/**
 * One partition's part in {@link Invalidations}: it reports the tags that its entries get, and tells which entries are
 * dead. Guarded by the partition's lock.
 */
public final class PartitionTags {
    /** Value of {@link #loadsSince} while the partition has no lease. */
    public static final long NO_LOADS = OldestLease.NONE;

    /** How many reports are remembered, so that a tag which most entries have takes no shared lock. */
    private static final int REMEMBERED = 32;

    private final Invalidations invalidations;
    private final Partition partition;
    private final DeadEntrySweeper sweeper;
    private final DeadTags dead;
    private final long[] tags = new long[Extension.TAGS_MAX];
    private final long[] reportedTags = new long[REMEMBERED];

    /** The round and the reach of each of the {@link #reportedTags}. */
    private final long[] reportedAs = new long[REMEMBERED];

    private volatile long loadsSince = NO_LOADS;

    PartitionTags(Keyspace keyspace, Partition partition, ExpiryCrawler crawler) {
        this.partition = partition;
        this.invalidations = keyspace.invalidations();
        this.dead = invalidations.deadIn(TagReach.areaOf(partition.firstHash())).join();
        this.sweeper = new DeadEntrySweeper(keyspace, partition, crawler);
    }

    DeadTags dead() {
        return dead;
    }

    /** Returns whether the partition is in one of the areas of a {@link TagReach}. */
    public boolean isWithin(int reach) {
        return (reach >>> TagReach.areaOf(partition.firstHash()) & 1) != 0;
    }

    /** Tells the observer of an invalidated tag that keys of this partition may have. */
    void invalidated(long tag) {
        if (partition.observer() instanceof KeyListener observer) {
            observer.invalidated(tag);
        }
    }

    /** Tells the observer which keys of all partitions an invalidation may have ended. */
    void invalidatedWithin(int reach) {
        if (partition.observer() instanceof KeyListener observer) {
            observer.invalidatedWithin(reach);
        }
    }

    // ---- tags that entries get

    /** Reports the tags of an extension that a key is about to get. Invalidations lock this partition from now on. */
    void add(Key key, long extension) {
        if (Extension.hasTags(extension)) {
            add(extension, TagReach.of(key.hash(), key.address(), key.length()));
        }
    }

    /**
     * Raises the number in a living entry's extension, so that it outlives the earlier invalidations of a tag that it
     * is about to get. A replicated entry gets no higher number than it needs: another region's invalidation of its
     * older tags may be on its way.
     *
     * @param heardMs the time before which all invalidations of other regions are here
     * @return false if the entry needs a number that would save it from an invalidation on its way. It must end then
     */
    public boolean prepareFor(Key key, Extension extension, long tag, LongSupplier heardMs) {
        long kept = invalidations.hashFor(key, tag);
        if (kept == tag || extension.tagCount() == 0) {
            extension.retag(invalidations.last());
        } else if (!extension.hasTag(tag)) {
            long needed = Math.max(invalidations.lastOf(kept, extension.tagged()), dead.numberOf(kept));
            if (needed > extension.tagged() && invalidations.refusesRaise(needed, heardMs.getAsLong())) {
                return false;
            }
            extension.retag(needed);
        }
        return true;
    }

    /** Reports the tags of a living record again, for the current round of sweeps. */
    void renew(long record) {
        long layout = Record.layout(record);
        long extension = Record.extension(record, layout);
        if (Extension.hasTags(extension)) {
            add(
                    extension,
                    TagReach.of(partition.firstHash(), Record.keyAddress(record, layout), Record.keyLength(layout)));
        }
    }

    private void add(long extension, int reach) {
        int count = Extension.readTags(extension, tags);
        for (int i = 0; i < count; i++) {
            report(tags[i], reach);
        }
    }

    private void report(long tag, int reach) {
        int round = invalidations.sweeps().round();
        long as = (long) round << 32 | Integer.toUnsignedLong(reach);
        int place = (int) tag & REMEMBERED - 1;
        if (reportedTags[place] != tag || reportedAs[place] != as) {
            invalidations.used().add(tag, reach, round);
            reportedTags[place] = tag;
            reportedAs[place] = as;
        }
    }

    // ---- dead entries

    /** Returns whether a record's entry is dead. */
    boolean isDead(long record) {
        return !dead.isEmpty() && Record.isExtended(record) && ending(Record.extension(record)) != 0;
    }

    /** Returns the highest number of an invalidation that ends an entry with this extension, or 0 if it lives. */
    long ending(long extension) {
        if (!Extension.hasTags(extension) || Extension.tagged(extension) >= dead.newest()) {
            return 0;
        }
        long highest = 0;
        for (int i = Extension.readTags(extension, tags) - 1; i >= 0; i--) {
            highest = Math.max(highest, dead.numberOf(tags[i]));
        }
        return highest > Extension.tagged(extension) ? highest : 0;
    }

    /** Returns whether a record's entry was dead at the cut of the snapshot that is under way. */
    boolean wasDeadAtCut(long record) {
        long extension = dead.hadRowsAtCut() ? Record.extension(record) : 0;
        for (int i = Extension.readTags(extension, tags) - 1; i >= 0; i--) {
            if (dead.numberAtCut(tags[i]) > Extension.tagged(extension)) {
                return true;
            }
        }
        return false;
    }

    void beginCut() {
        dead.beginCut();
    }

    void endCut() {
        dead.endCut();
    }

    /** Frees the dead entries of at most so many segments. Returns whether more are to be visited. */
    public boolean sweep(int segments) {
        return sweeper.run(segments);
    }

    void databasesSwapped() {
        sweeper.restart();
    }

    // ---- values that were on their way

    /**
     * Returns whether an invalidation has overtaken a value that was just stored with its number from elsewhere.
     *
     * @param isFromRegion whether the value must also end if that cannot be known any more
     */
    boolean isOvertaken(long extension, boolean isFromRegion) {
        long number = Extension.tagged(extension);
        int count = number < invalidations.last() ? Extension.readTags(extension, tags) : 0;
        for (int i = 0; i < count; i++) {
            if (invalidations.recent().hasAfter(tags[i], number)
                    || isFromRegion && invalidations.refusesLateValue(tags[i], number)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Says since which {@link Invalidations#last} the partition's oldest lease is open, or {@link #NO_LOADS}. All
     * invalidations since then are remembered.
     */
    public void loadsSince(long number) {
        if (loadsSince != number) {
            loadsSince = number;
            invalidations.oldestLease().announce(number);
        }
    }

    long loadsSince() {
        return loadsSince;
    }

    /**
     * Returns whether a value that was loaded under a lease may be stored now: none of its tags was invalidated
     * meanwhile. Call it before the lease ends.
     *
     * @param since result of {@link Invalidations#last} when the lease was granted
     */
    public boolean admits(Key key, Extension loaded, long since) {
        int reach = TagReach.of(key.hash(), key.address(), key.length());
        for (int i = 0; i < loaded.tagCount(); i++) {
            report(loaded.tagHash(i), reach); // an invalidation that the check does not see waits for this partition
            if (invalidations.voidsLoad(TagHash.unmarked(loaded.tagHash(i)), since)) {
                return false;
            }
        }
        return true;
    }
}
