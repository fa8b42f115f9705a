package dev.torc.store.eviction;

import dev.torc.memory.Heap;
import dev.torc.store.eviction.EvictionPolicy.Family;

/**
 * Eviction in one partition: updates the ten state bits of its entries and chooses which entry to evict.
 *
 * <h2>State</h2>
 *
 * Bit 9 marks the entries that a volatile policy evicts, so that it need not read records: cache entries under
 * {@link EvictionPolicy#VOLATILE_CACHE}, and otherwise entries with an expiry time. Bits 0 to 8 belong to the policy's
 * family ({@link RecencyStamps}, {@link FrequencyCounter}, {@link TinyLfu}). Every value is valid in every family, so
 * the policy may change at any time. Until their next use, entries then count as what their bits happen to mean, as in
 * Redis. {@link #neutral} gives them a fair state.
 *
 * <h2>A round</h2>
 *
 * <pre>
 * evictor.begin(nowMs, entries);
 * while (evictor.wantsMore()) {
 *     long hash = evictor.nextHash();              // read this bucket, in database nextDb() unless that is -1
 *     for each entry of the bucket:
 *         int kept = evictor.offer(slot, hash of the entry as far as known, its mask, state, bytes, expireAtMs);
 *         if (kept != state) write it back
 * }
 * long slot = evictor.victim();                    // 0: no candidate seen
 * </pre>
 *
 * Reading a bucket costs one cache miss and shows about six candidates. Three buckets come within a few tenths of a
 * percent of the hit ratio that an exact order of all entries would give. The choice of the partition matters more: the
 * fuller a partition is, the likelier it must be chosen. If each partition evicted only for its own new entries, their
 * sizes would drift apart as soon as values differ in size. That would cost up to 9% of the hit ratio.
 * {@code KeyspaceMemory} chooses it.
 *
 * <p>A hit touches only the state that it is given and fields of this object. Only {@link #configure} allocates on the
 * Java heap. Guarded by the partition's lock.
 */
public final class Evictor {
    public static final int STATE_BITS = 10;

    /** State bit of an entry that a volatile policy evicts. */
    public static final int VOLATILE_BIT = 1 << 9;

    private static final int FAMILY_MASK = VOLATILE_BIT - 1;

    /** Number of buckets read for one victim if they contain candidates. */
    public static final int BUCKETS = 3;

    /** Average number of candidates in a bucket. */
    private static final int BUCKET_ENTRIES = 6;

    /** Maximum number of buckets read to find one candidate. Many are necessary if few entries have an expiry time. */
    private static final int BUCKETS_MAX = 64;

    /** Maximum number of buckets read to find the oldest entry in probation. */
    private static final int QUEUE_BUCKETS_MAX = 4;

    /** A short-lived entry that is about to expire needs so many peers in a round, or a cache entry goes instead. */
    private static final int IMMINENT_PEERS_MIN = 4;

    /**
     * The order in which short-lived state is evicted above its share, unless one rank has {@linkplain RankShares most
     * of its bytes}. TinyLFU decides within a rank.
     */
    public enum Rank {
        STRING,
        /** Often the index of an invalidation, whose loss would leave stale values. */
        COLLECTION,
        /** About to expire, and probably a lock or a rate limit. */
        IMMINENT
    }

    private final long firstHash;
    private final int partitionBits;
    private final FrequencyCounter counter = new FrequencyCounter();
    private final TinyLfu tinyLfu;
    private RecencyStamps stamps;
    private EvictionPolicy policy = EvictionPolicy.NOEVICTION;
    private Family family = Family.RECENCY;
    private int bucketsWanted = BUCKETS;
    private long budget;
    private long random;
    private long lastMs;

    // State of the current round.
    private int bucketsRead;
    private int offered;
    private boolean sparse;
    private int queueBucketsRead;
    private boolean lookingForHead;
    private long headHash;
    private long headMask;
    private long head;
    private long victim;
    private double victimScore;
    private int shortLivedOffered;
    private long shortLived;
    private double shortLivedScore;
    private Rank shortLivedRank = Rank.STRING;
    private final RankShares rankShares = new RankShares();

    /**
     * @param heap the partition's heap; eviction uses its kind {@link Heap#OTHER}
     * @param databases number of databases that entries are evicted from
     * @param firstHash lowest hash of the partition; all its hashes share the top {@code partitionBits}
     * @param seed seed for this partition's random choices
     */
    public Evictor(Heap heap, int databases, long firstHash, int partitionBits, long seed, long nowMs) {
        this.firstHash = firstHash;
        this.partitionBits = partitionBits;
        this.random = seed == 0 ? 1 : seed;
        this.tinyLfu = new TinyLfu(heap, databases);
        this.stamps = new RecencyStamps(nowMs);
        this.lastMs = nowMs;
    }

    /**
     * Changes the policy and its settings.
     *
     * @param samples {@code maxmemory-samples}: minimum number of candidates
     * @param lfuLogFactor {@code lfu-log-factor}
     * @param lfuDecayMinutes {@code lfu-decay-time}; 0 means never
     */
    public void configure(EvictionPolicy to, int samples, int lfuLogFactor, int lfuDecayMinutes) {
        bucketsWanted = Math.clamp(samples / BUCKET_ENTRIES, BUCKETS, BUCKETS_MAX);
        counter.configure(lfuLogFactor, lfuDecayMinutes);
        policy = to;
        if (family != to.family()) {
            family = to.family();
            tinyLfu.release();
            stamps = family == Family.RECENCY ? new RecencyStamps(lastMs) : RecencyStamps.unused();
            stamps.budget(budget);
        }
    }

    /** Sets how many bytes this partition is expected to hold: its share of {@code maxmemory}, or 0 for no limit. */
    public void budget(long bytes) {
        budget = bytes;
        stamps.budget(bytes);
        tinyLfu.budget(bytes);
    }

    public EvictionPolicy policy() {
        return policy;
    }

    /**
     * Returns the bytes that eviction uses on the Java heap. They count as data, like those in the partition's own
     * heap.
     */
    public long memoryBytes() {
        return stamps.memoryBytes();
    }

    /** Frees memory after the partition was emptied. */
    public void clear() {
        tinyLfu.release();
    }

    /**
     * Updates the reference to a chunk of {@link Heap#OTHER} that compaction moved. Returns false if the chunk does not
     * belong to this object.
     */
    public boolean relocate(long from, long to) {
        return tinyLfu.relocate(from, to);
    }

    // ---- entries come, are used, and go

    /**
     * Returns the state of a new entry.
     *
     * @param bytes size of the entry, which counts towards the budget
     */
    public int onInsert(int db, long hash, long bytes, long nowMs, boolean isVolatile) {
        int bits = switch (family) {
            case RECENCY -> stamps.inserted(bytes, nowMs);
            case FREQUENCY -> counter.inserted(nowMs);
            case VALUE -> tinyLfu.inserted(db, hash, hash << partitionBits, bytes, nextRandom());
        };
        return isVolatile ? bits | VOLATILE_BIT : bits;
    }

    /** Returns the new state of an entry that is read or overwritten. */
    public int onHit(int state, long hash, long nowMs) {
        int bits = state & FAMILY_MASK;
        int used = family == Family.RECENCY
                ? stamps.used(nowMs)
                : family == Family.VALUE ? tinyLfu.used(bits) : counter.used(bits, nowMs, nextRandom());
        return policy.countsOnlyChanges() ? state : state & VOLATILE_BIT | used;
    }

    /** Returns the new state of an entry that has changed. {@link #onHit} or {@link #age} has told the time. */
    public int onChange(int state) {
        return policy.countsOnlyChanges() ? state & VOLATILE_BIT | stamps.newest() : state;
    }

    /** Returns a state with another {@link #VOLATILE_BIT}. */
    public static int withVolatile(int state, boolean isVolatile) {
        return isVolatile ? state | VOLATILE_BIT : state & ~VOLATILE_BIT;
    }

    public static boolean isVolatile(int state) {
        return (state & VOLATILE_BIT) != 0;
    }

    /** Returns whether an entry was used since it came, or true if the policy does not know. */
    public boolean isProven(int state) {
        return family != Family.VALUE || !TinyLfu.isProbation(state & FAMILY_MASK);
    }

    /** Learns from the chosen victim, just before it is evicted. */
    public void onEvict(long hash, int state, long bytes) {
        switch (family) {
            case RECENCY -> stamps.evicted(state & FAMILY_MASK);
            case VALUE -> {
                tinyLfu.evicted(hash, state & FAMILY_MASK);
                if (head != 0 && victim() == head) {
                    tinyLfu.queue().remove();
                }
            }
            case FREQUENCY -> {}
        }
        head = 0;
    }

    // ---- choosing a victim

    /** Builds the policy's tables for so many entries, unless it has them or needs none. Returns whether it did. */
    public boolean prepare(long entries) {
        return family == Family.VALUE && tinyLfu.prepare(entries);
    }

    /**
     * Starts a round.
     *
     * @param entries number of entries that the partition has in all databases
     */
    public void begin(long nowMs, long entries) {
        begin(nowMs, entries, false);
    }

    /**
     * Starts a round in which some entries are no candidates.
     *
     * @param entries number of candidates that the partition has in all databases
     * @param isSparse whether many entries are none, so that more buckets must be read to see as many candidates
     */
    public void begin(long nowMs, long entries, boolean isSparse) {
        sparse = isSparse;
        offered = 0;
        lastMs = nowMs;
        bucketsRead = 0;
        queueBucketsRead = 0;
        lookingForHead = false;
        head = 0;
        victim = 0;
        shortLived = 0;
        shortLivedOffered = 0;
        victimScore = Double.NEGATIVE_INFINITY;
        if (family == Family.VALUE) {
            tinyLfu.begin(entries);
        }
    }

    /** Returns whether to read another bucket before taking {@link #victim}. */
    public boolean wantsMore() {
        if (lookingForHead) {
            lookingForHead = false;
            if (head == 0) {
                tinyLfu.queue().remove(); // the entry was used or removed, or has left its home bucket
            }
        }
        boolean fewSeen = sparse
                ? offered < bucketsWanted * BUCKET_ENTRIES && bucketsRead < BUCKETS_MAX
                : bucketsRead < bucketsWanted;
        return fewSeen || seeksHead() || (victim() == 0 && bucketsRead < BUCKETS_MAX);
    }

    private boolean seeksHead() {
        return family == Family.VALUE
                && head == 0
                && queueBucketsRead < QUEUE_BUCKETS_MAX
                && !tinyLfu.queue().isEmpty();
    }

    /** Returns the hash whose home bucket is to be read next. */
    public long nextHash() {
        bucketsRead++;
        if (!seeksHead()) {
            return firstHash | nextRandom() >>> partitionBits;
        }
        queueBucketsRead++;
        lookingForHead = true;
        headMask = -1L << (64 - partitionBits - ProbationQueue.HASH_BITS);
        headHash = oldestInProbation();
        return headHash;
    }

    private long oldestInProbation() {
        return firstHash | tinyLfu.queue().headHash() >>> partitionBits;
    }

    /** Returns what {@link #nextHash} will probably return after {@code skipped} other calls. Changes nothing. */
    public long likelyHash(int skipped) {
        int draws = seeksHead() ? skipped : skipped + 1;
        long x = random;
        for (int i = 0; i < draws; i++) {
            x = xorshift(x);
        }
        return draws == 0 ? oldestInProbation() : firstHash | x >>> partitionBits;
    }

    /** Returns the database for the next bucket. -1 means any: pick one at random, weighted by its number of keys. */
    public int nextDb() {
        return lookingForHead ? tinyLfu.queue().headDb() : -1;
    }

    /** Returns whether {@link #offer} needs the expiry time. */
    public boolean wantsExpiry() {
        return policy == EvictionPolicy.VOLATILE_TTL;
    }

    /** Returns whether {@link #offer} needs the size. */
    public boolean wantsBytes() {
        return family == Family.VALUE;
    }

    /**
     * Considers an entry as a candidate.
     *
     * @param candidate number that {@link #victim} returns for this entry, not 0
     * @param hash the entry's hash, as far as the index knows it
     * @param hashMask mask of the known bits
     * @param bytes size that evicting the entry would free; ignored unless {@link #wantsBytes}
     * @param expireAtMs Unix milliseconds; ignored unless {@link #wantsExpiry}
     * @return the entry's current state; write it back if it differs
     */
    public int offer(long candidate, long hash, long hashMask, int state, long bytes, long expireAtMs) {
        offered++;
        int kept = age(state, lastMs);
        if (policy.volatileOnly() && !isVolatile(state)) {
            return kept;
        }
        int bits = kept & FAMILY_MASK;
        double score = switch (policy) {
            case NOEVICTION -> Double.NEGATIVE_INFINITY;
            case ALLKEYS_LRU, VOLATILE_LRU, ALLKEYS_LRM, VOLATILE_LRM -> stamps.rank(bits, lastMs);
            case ALLKEYS_LFU, VOLATILE_LFU -> -counter.count(bits, lastMs);
            case ALLKEYS_RANDOM, VOLATILE_RANDOM -> nextRandom() >>> 11;
            case VOLATILE_TTL -> -(double) expireAtMs;
            case ALLKEYS_TINYLFU, VOLATILE_CACHE -> tinyLfu.worthlessness(bits, bytes);
        };
        noteHead(candidate, hash, hashMask, bits);
        if (score > victimScore) {
            victimScore = score;
            victim = candidate;
        }
        return kept;
    }

    /**
     * Considers short-lived state that has outgrown its share, like {@link #offer}. The first in the order of ranks
     * competes with the best of the other candidates.
     */
    public int offerShortLived(
            long candidate, long hash, long hashMask, int state, long bytes, long nodeBytes, Rank rank) {
        offered++;
        shortLivedOffered++;
        int kept = age(state, lastMs);
        double score = tinyLfu.worthlessness(kept & FAMILY_MASK, bytes);
        noteHead(candidate, hash, hashMask, kept & FAMILY_MASK);
        rankShares.add(rank, bytes + nodeBytes);
        if (shortLived == 0
                || (rank == shortLivedRank ? score > shortLivedScore : rankShares.precedes(rank, shortLivedRank))) {
            shortLived = candidate;
            shortLivedScore = score;
            shortLivedRank = rank;
        }
        return kept;
    }

    private void noteHead(long candidate, long hash, long hashMask, int bits) {
        if (lookingForHead && TinyLfu.isProbation(bits) && ((hash ^ headHash) & hashMask & headMask) == 0) {
            head = candidate;
        }
    }

    /** Returns the best candidate of this round, or 0 if there was none. */
    public long victim() {
        if (shortLived == 0 || victim == 0) {
            return victim | shortLived;
        }
        boolean mayGo = !rankShares.isMinority(shortLivedRank)
                && (shortLivedRank != Rank.IMMINENT || shortLivedOffered >= IMMINENT_PEERS_MIN);
        return mayGo && shortLivedScore > victimScore ? shortLived : victim;
    }

    // ---- ageing, introspection

    /** Brings a state up to date. A sweep does this for all entries once a minute, and sampling does it too. */
    public int age(int state, long nowMs) {
        if (policy.countsOnlyChanges()) {
            stamps.used(nowMs); // a replica's changes come without a look-up that tells the time
        }
        int bits = state & FAMILY_MASK;
        int aged = switch (family) {
            case RECENCY -> stamps.age(bits, nowMs);
            case FREQUENCY -> counter.age(bits, nowMs);
            case VALUE -> tinyLfu.aged(bits);
        };
        return state & VOLATILE_BIT | aged;
    }

    /** Returns a fair state for an entry whose bits another family of policies wrote. */
    public int neutral(int state, long nowMs) {
        int bits = switch (family) {
            case RECENCY -> stamps.used(nowMs);
            case FREQUENCY -> counter.inserted(nowMs);
            case VALUE -> tinyLfu.neutral();
        };
        return state & VOLATILE_BIT | bits;
    }

    /**
     * Returns the milliseconds since the last use, as exactly as the time stamps allow, or 0 if the policy counts
     * frequency.
     */
    public long idleMs(int state, long nowMs) {
        return family == Family.RECENCY ? stamps.idleMs(state & FAMILY_MASK, nowMs) : 0;
    }

    /**
     * Returns Redis's logarithmic counter, 0 to 255. Under tinylfu it is 0 in probation and 1 to 4 in main. It is 0 if
     * the policy does not count frequency.
     */
    public int frequency(int state, long nowMs) {
        int bits = state & FAMILY_MASK;
        return switch (family) {
            case RECENCY -> 0;
            case FREQUENCY -> counter.count(bits, nowMs);
            case VALUE -> tinyLfu.frequency(bits);
        };
    }

    /** Returns the state with this idle time, if the policy uses idle times. */
    public int withIdle(int state, long idleMs, long nowMs) {
        return family == Family.RECENCY ? state & VOLATILE_BIT | stamps.idleFor(idleMs, nowMs) : state;
    }

    /** Returns the state with this count, 0 to 255, if the policy uses Redis's counter. */
    public int withFrequency(int state, int count, long nowMs) {
        return family == Family.FREQUENCY ? state & VOLATILE_BIT | counter.of(count, nowMs) : state;
    }

    private long nextRandom() {
        random = xorshift(random);
        return random;
    }

    private static long xorshift(long previous) {
        long x = previous ^ previous << 13;
        x ^= x >>> 7;
        return x ^ x << 17;
    }
}
