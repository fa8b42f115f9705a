package dev.torc.store;

import dev.torc.memory.Heap;
import dev.torc.memory.Memory;
import dev.torc.store.eviction.Evictor;
import dev.torc.store.hashing.Hasher;
import org.jspecify.annotations.Nullable;

/**
 * Evicts entries from a partition. It reads the buckets that the {@link Evictor} asks for, offers it their entries, and
 * removes the one that it chooses.
 *
 * <p>Among much state, a bucket seldom has a cache entry. The search then reads as many adjacent buckets as it takes to
 * see the usual number of candidates. That is cheap, because a slot's bit tells a cache entry without its record.
 *
 * <p>Guarded by the partition's lock.
 */
final class VictimSearch {
    /** Number of entries that a command evicts in a row at most. They take it some ten microseconds. */
    static final int IN_A_ROW_MAX = 16;

    /** Short-lived keys with less time left are evicted last. */
    private static final long IMMINENT_MS = 60_000;

    /** If a round has met so many keys of an evictable class and none could go, a longer search is unlikely to help. */
    private static final int ELIGIBLE_MAX = 64;

    private final Keyspace keyspace;
    private final Partition partition;
    private final Databases databases;
    private final Hasher hasher;
    private final Heap heap;
    private final Evictor evictor;
    private final PartitionStats stats;
    private final NonOffloadableMemory nonOffloadable;
    private final VictimsAhead ahead;
    private @Nullable SsdTier tier;

    /** Whether this round looks for strings that can be offloaded, or for all other entries. */
    private boolean wantsOffloadable;

    /** Database of the last victim, and so probably of the next. */
    private int lastDb;

    /** Slot of an entry whose value the SSD has lost, if this round has seen one. */
    private long lost;

    // The current round under a policy that keeps state.
    private boolean keepsState;
    private boolean takesShortLived;
    private int eligibleSeen;
    private long roundMs;

    VictimSearch(Keyspace keyspace, Partition partition, Databases databases, Heap heap) {
        this.keyspace = keyspace;
        this.partition = partition;
        this.databases = databases;
        this.hasher = keyspace.hasher();
        this.heap = heap;
        this.evictor = partition.evictor();
        this.stats = partition.stats();
        this.nonOffloadable = new NonOffloadableMemory(partition);
        this.ahead = new VictimsAhead(evictor);
    }

    NonOffloadableMemory nonOffloadable() {
        return nonOffloadable;
    }

    /**
     * Evicts one entry according to the current policy, or moves its value to the SSD.
     *
     * @param onlyOffload with an SSD: whether entries that cannot move there are spared. Otherwise they go first
     * @return number of bytes freed, or 0 if this partition has no candidate
     */
    long evictOne(long nowMs, boolean onlyOffload) {
        return freeOne(nowMs, onlyOffload, true);
    }

    /** Moves one value to the SSD like {@link #evictOne}, but keeps its key if the SSD does not admit it. */
    void offloadOne(long nowMs) {
        freeOne(nowMs, true, false);
    }

    private long freeOne(long nowMs, boolean onlyOffload, boolean mayEvict) {
        if (evictor.policy().volatileOnly() && stats.hasNoVolatileKeys()) {
            return 0; // otherwise a command without memory would search all segments in vain
        }
        keepsState = evictor.policy().keepsState();
        takesShortLived = keepsState && keyspace.memory().isShortLivedOverShare();
        tier = keyspace.ssd();
        if (keepsState && eligibleKeys(partition.classes.total) == 0) {
            return 0;
        }
        wantsOffloadable = onlyOffload;
        int db = search(nowMs, onlyOffload);
        if (tier != null) {
            nonOffloadable.update();
            if (victim() == 0 && !onlyOffload) {
                wantsOffloadable = true;
                db = search(nowMs, false);
            }
        }
        long slot = victim();
        if (slot == 0) {
            return 0;
        }
        lastDb = db;
        long value = Memory.getLong(slot);
        long record = Index.record(value);
        long hash = Record.hash(record, hasher);
        PartitionMemory memory = partition.memory();
        long usedBefore = memory.chunkBytes();
        long bytes = heap.capacity(record);
        boolean isOffloaded = tier != null
                && wantsOffloadable
                && lost == 0
                && partition.offloaded().offload(tier, db, slot, hash, evictor.isProven(Index.state(value)));
        if (!isOffloaded && (!mayEvict && lost == 0 || keyspace.mustStay(db, record))) {
            return 0;
        }
        // TinyLFU remembers only keys that are gone. If such a key returns, its value is admitted to the SSD.
        if (lost == 0 && !(isOffloaded && evictor.policy().usesTinyLfu())) {
            evictor.onEvict(hash, Index.state(value), bytes);
        }
        if (!isOffloaded) {
            partition.evict(db, hash, slot);
        }
        return usedBefore - memory.chunkBytes();
    }

    /**
     * Evicts some more entries behind a first one, while this partition is in the processor's caches.
     *
     * @param firstBytes what the first one has freed, and so probably each
     * @param bytesMax what all of them together are to free at most
     * @return number of bytes that the further entries have freed
     */
    long evictFurther(long firstBytes, long bytesMax, long nowMs) {
        long freed = 0;
        for (int i = 1; i < IN_A_ROW_MAX && freed + 2 * firstBytes <= bytesMax; i++) {
            long bytes = evictOne(nowMs, false);
            if (bytes == 0) {
                break;
            }
            freed += bytes;
        }
        return freed;
    }

    private long victim() {
        return lost != 0 ? lost : evictor.victim();
    }

    /** Runs one round of the evictor. Returns the database of its victim, or -1 if there is none. */
    private int search(long nowMs, boolean onlyOffload) {
        lost = 0;
        eligibleSeen = 0;
        roundMs = nowMs;
        evictor.begin(nowMs, databases.size() - partition.classes.keptKeys(), tier != null);
        if (databases.index(lastDb) instanceof Index likely) {
            ahead.run(likely);
        }
        int victimDb = -1;
        while (lost == 0 && evictor.wantsMore()) {
            long hash = evictor.nextHash();
            int named = evictor.nextDb();
            int db = named >= 0 ? named : keepsState && tier == null ? sampleEligible(hash) : databases.sample(hash);
            if (db < 0) {
                break;
            }
            Index index = databases.index(db);
            if (index != null && db != keyspace.hidden()) { // null if the database was emptied meanwhile
                long before = victim();
                offerBucket(db, index, named < 0 ? index.segments().sample(hash) : hash);
                victimDb = victim() == before ? victimDb : db;
            }
        }
        // If all keys with an expiry time were spared, each command would search all segments in vain.
        // The same holds if none of them can be offloaded.
        boolean isWorthScanning = keepsState
                ? eligibleSeen < ELIGIBLE_MAX
                : evictor.policy().volatileOnly() && !keyspace.memory().sparesSome();
        if (victim() == 0 && (tier == null || !onlyOffload) && isWorthScanning) {
            victimDb = scan(evictor.nextHash());
        }
        return victimDb;
    }

    /** Returns the number of keys whose class this round may evict. */
    private long eligibleKeys(ClassCounts counts) {
        return counts.keys(KeyClass.CACHE_ENTRY) + (takesShortLived ? counts.keys(KeyClass.SHORT_LIVED) : 0);
    }

    /** Picks a database like {@link Databases#sample}, but weighted by its {@link #eligibleKeys}. */
    private int sampleEligible(long random) {
        long at = Long.remainderUnsigned(random, eligibleKeys(partition.classes.total));
        for (int db = 0; db < keyspace.hidden(); db++) {
            if (databases.index(db) instanceof Index index) {
                at -= eligibleKeys(index.classes);
                if (at < 0) {
                    return db;
                }
            }
        }
        return -1;
    }

    private void offerBucket(int db, Index index, long hash) {
        long segment = index.segmentAt(hash);
        if (segment == 0) {
            return;
        }
        long bucket = index.bucketOf(hash);
        for (long left = bucketsInARow(index, segment); left > 0; left--) {
            offerBucket(db, index, segment, bucket);
            bucket += Segment.BUCKET_BYTES;
            bucket = bucket == Segment.end(segment) ? Segment.bucket(segment, 0) : bucket;
        }
    }

    /** With an SSD the evictor itself asks for more buckets, and every record is read. */
    private long bucketsInARow(Index index, long segment) {
        if (!keepsState || tier != null) {
            return 1;
        }
        long eligible = Math.max(1, eligibleKeys(index.classes));
        return Math.clamp((index.size() + eligible / 2) / eligible, 1, Segment.buckets(segment));
    }

    private void offerBucket(int db, Index index, long segment, long bucket) {
        int depth = Segment.depth(segment);
        long mask = -1L << (48 - depth);
        if (tier != null) {
            // Most values are offloaded, so a round looks at hundreds of records to find its candidates.
            index.readAhead(bucket, bucket + Segment.BUCKET_BYTES);
        }
        for (int i = 0; i < Segment.SLOTS; i++) {
            long slot = bucket + 8L * i;
            long value = Memory.getLong(slot);
            if (value != 0 && isCandidate(db, slot, value)) {
                long record = Index.record(value);
                long known = Segment.prefix(segment) | (value >>> Segment.TAG_SHIFT) << (48 - depth);
                long expireAtMs = evictor.wantsExpiry() ? Record.expireAtMs(record) : Record.NEVER;
                int state = Index.state(value);
                long bytes =
                        evictor.wantsBytes() ? partition.compressed().evictionBytes(record, heap.capacity(record)) : 0;
                int aged = keepsState && !Evictor.isVolatile(state)
                        ? evictor.offerShortLived(
                                slot, known, mask, state, bytes, LargeCollections.nodeBytes(record), rank(record))
                        : evictor.offer(slot, known, mask, state, bytes, expireAtMs);
                if (aged != state) {
                    Index.setState(slot, value, aged);
                }
            }
        }
    }

    private Evictor.Rank rank(long record) {
        if (Record.hasExpiry(record) && Record.expireAtMs(record) - roundMs < IMMINENT_MS) {
            return Evictor.Rank.IMMINENT;
        }
        return Record.type(record) == Record.STRING ? Evictor.Rank.STRING : Evictor.Rank.COLLECTION;
    }

    /** Whether the policy and the spared keys allow an entry to be chosen. */
    private boolean isAllowed(int db, long slotValue) {
        long record = Index.record(slotValue);
        boolean isVolatile = Evictor.isVolatile(Index.state(slotValue));
        if (!keepsState) {
            return (isVolatile || tier == null || !evictor.policy().volatileOnly())
                    && !keyspace.memory().isSpared(record);
        }
        boolean isEligible = isVolatile || takesShortLived && partition.classes.of(db, record) == KeyClass.SHORT_LIVED;
        eligibleSeen += isEligible ? 1 : 0;
        return isEligible;
    }

    private boolean isCandidate(int db, long slot, long slotValue) {
        long record = Index.record(slotValue);
        boolean isAllowed = isAllowed(db, slotValue);
        if (tier == null) {
            return isAllowed && keyspace.mayDelete(db, record);
        }
        boolean isOffloadable = isAllowed && tier.takes(record);
        nonOffloadable.sample(record, isOffloadable);
        if (tier.isLost(record) && !keyspace.mustStay(db, record)) {
            lost = slot;
        }
        return wantsOffloadable
                ? isOffloadable && !tier.isAwaited(record)
                : isAllowed && !isOffloadable && keyspace.mayDelete(db, record);
    }

    /**
     * Offers the entries of the next segment that has a candidate. For volatile policies, when random samples have
     * found none. Returns the segment's database, or -1 if there is none.
     */
    private int scan(long from) {
        for (int db = 0; db < keyspace.hidden(); db++) {
            Index index = databases.index(db);
            if (index == null || (keepsState ? eligibleKeys(index.classes) : stats.volatileKeys[db]) == 0) {
                continue;
            }
            long hash = from;
            boolean wrapped = false;
            while (eligibleSeen < ELIGIBLE_MAX) {
                long segment = index.segmentAt(hash);
                if (segment != 0 && (keepsState || Segment.earliestExpiryMs(segment) != Long.MAX_VALUE)) {
                    for (int b = 0; b < Segment.buckets(segment); b++) {
                        offerBucket(db, index, segment, Segment.bucket(segment, b));
                    }
                    if (victim() != 0) {
                        return db;
                    }
                }
                hash = index.segmentEnd(hash);
                if (!index.covers(hash)) {
                    if (wrapped) {
                        break;
                    }
                    wrapped = true;
                    hash = index.firstHash();
                }
            }
        }
        return -1;
    }
}
