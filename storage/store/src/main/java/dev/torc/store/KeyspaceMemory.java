package dev.torc.store;

import dev.torc.memory.Heap;
import dev.torc.store.eviction.EvictionPolicy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What the data of all partitions takes, and eviction.
 *
 * <p>{@code maxmemory} bounds what counts as data: chunks of records and index and the eviction policy's own
 * structures, summed over the partitions, and each {@link CountedHeap}. Each of these adds its changes to the total in
 * steps so small that all of them together stay under 0.25 % of the limit. Room is made before a command runs
 * ({@link #makeRoom}), for what it is about to bring.
 *
 * <h2>A full cache</h2>
 *
 * A cache is normally full, so a command that evicts must share as little with other threads as any other.
 *
 * <ul>
 *   <li>The total learns of what it frees and brings only with the partition's next step.
 *   <li>It evicts a few small entries at once, which makes room for the next commands too. The more partitions there
 *       are, the less of each stays in the processor's caches. So only the first victim has to wait for that. Small
 *       partitions need a {@linkplain #freedStep larger step} for this.
 *   <li>It mostly evicts from its own key's partition. Victims must come from all partitions in proportion to their
 *       bytes, so a partition is drawn by size. But if that is about as full as the command's own, the own one takes
 *       its place: as many commands do the reverse. The more their sizes differ, the more often the draw stands, and
 *       now and then it does in any case. So a partition that gets more new keys than others grows, as with hash tags.
 *   <li>Under {@link EvictionPolicy#VOLATILE_CACHE}, a partition's size is what may be evicted from it. Otherwise the
 *       partition with a large backlog would lose all of its cache entries first.
 *   <li>A command with several keys, a script and a transaction go by their first key. If all begin with the same key,
 *       its partition becomes up to a quarter smaller than the others, and then gives no more than its share.
 * </ul>
 *
 * <p>Any thread may ask; what evicts or changes a setting locks partitions as it goes.
 */
public final class KeyspaceMemory {
    /** What a writer that cannot know its growth in advance, such as a script, passes to {@link #makeRoom}. */
    public static final long UNKNOWN_BYTES = 1;

    private static final long PUBLISH_STEP_MAX = 256 << 10;

    /** A step that holds three rows of small victims. */
    private static final long STEP_FOR_ROWS = 8 << 10;

    /** The processor's caches hold so many partitions. */
    private static final int FEW_PARTITIONS = 16;

    /** How many times larger the step for freed bytes may be. The total then exceeds the data by 4 % at most. */
    private static final int FREED_STEPS_MAX = 16;

    /**
     * Entries that a command evicts at most beyond what it needs itself, after the limit was lowered: about a
     * millisecond's work.
     */
    private static final int EVICTIONS_EXTRA = 1_000;

    /** The total lacks at most this part of the limit, one in so many bytes. */
    private static final long UNPUBLISHED_SHARE = 400;

    /** A command that brings more than this fraction of the limit, 2^-12, reserves its room. */
    private static final int RESERVED_SHIFT = 12;

    /** How often a victim comes from the partition that was drawn, although the command's own is just as full. */
    private static final double DRAWN_SHARE_MIN = 1.0 / 32;

    /** Relative difference of two partitions' sizes from which on the one that was drawn always gives the victim. */
    private static final double SIZES_APART = 0.25;

    /** Part of the limit from which on eviction is prepared. */
    private static final double NEARLY_FULL = 0.9;

    /** Beyond so many victims, a value from the SSD is not worth the room that it takes. */
    private static final int OFFLOADS_PER_FETCH = 32;

    /** Time after which values are looked for again that can be offloaded, in milliseconds. */
    private static final long REST_MS = 50;

    /** Memory counts as full while less than one in so many bytes is free. */
    private static final long FULL_SHARE = 50;

    /** How long a refused write is reported although others succeed, as some do whenever a consumer frees memory. */
    private static final long EXHAUSTED_MS = 10_000;

    private final Keyspace keyspace;
    private final Partition[] partitions;
    private final AtomicLong used = new AtomicLong();
    private final AtomicLong reserved = new AtomicLong();

    /** The part of {@link #used} that belongs to the {@link #heaps}. */
    private final AtomicLong usedByHeaps = new AtomicLong();

    private final List<CountedHeap> heaps = new CopyOnWriteArrayList<>();
    private final AtomicLong dictionaryBytes = new AtomicLong();
    private final CountedHeap tags;
    private final PartitionSizes sizes;
    private final PartitionSizes nonOffloadable;
    private final ShortLivedShare shortLivedShare;
    private volatile long maxmemory;

    /** Whether the last attempt to make room found nothing to evict. */
    private volatile boolean isExhausted;

    private volatile long exhaustedAtMs;

    private volatile @Nullable KeyFilter spared;
    private volatile EvictionPolicy evictionPolicy = EvictionPolicy.NOEVICTION;
    private volatile long publishStep = PUBLISH_STEP_MAX;
    private volatile long freedStep = PUBLISH_STEP_MAX;

    /** Until then no value is looked for that can be offloaded, if nothing may be deleted. */
    private volatile long nothingToMoveUntilMs;

    /** Some of all keys. */
    @FunctionalInterface
    public interface KeyFilter {
        /** Whether a key is one of them. Asked with its partition locked, so it must be quick. */
        boolean has(long key, int length);
    }

    /** @param partitions the keyspace's, which it fills in later */
    KeyspaceMemory(Keyspace keyspace, Partition[] partitions) {
        this.keyspace = keyspace;
        this.partitions = partitions;
        this.tags = newHeap();
        this.sizes = new PartitionSizes(partitions.length);
        this.nonOffloadable = new PartitionSizes(partitions.length);
        this.shortLivedShare = new ShortLivedShare(partitions.length);
    }

    // ---- figures

    /** Bytes that count as data: at most 0.25 % of maxmemory too few, and a {@link #freedStep} a partition too many. */
    public long usedBytes() {
        return used.get();
    }

    /**
     * Bytes that count as data just now: asks each partition, so it is for reports, where {@link #usedBytes} is for
     * limits.
     */
    public long usedBytesNow() {
        long bytes = dictionaryBytes();
        for (CountedHeap heap : heaps) {
            bytes += heap.usedBytes();
        }
        for (Partition partition : partitions) {
            bytes += partition.memory().usedBytes();
        }
        return bytes;
    }

    /** Like {@link #usedBytesNow}, but as if no value were compressed. */
    public long plainBytesNow() {
        return usedBytesNow() + (keyspace.compression() instanceof Compression used ? used.savedBytes() : 0);
    }

    /** Bytes of the pages that data lies in. */
    public long heldBytes() {
        return dictionaryBytes()
                + heaps.stream().mapToLong(CountedHeap::heldBytes).sum()
                + keyspace.sum(partition -> partition.memory().heldBytes());
    }

    /** Sum over the partitions of one of {@link Heap}'s kinds, in bytes. */
    public long usedBytes(int kind) {
        return keyspace.sum(partition -> partition.memory().usedBytes(kind));
    }

    /** A partition or a {@link CountedHeap} adds what has changed to the total once it is at least so much. */
    long publishStep() {
        return publishStep;
    }

    /**
     * A partition subtracts what it has freed from the total once it is at least so much. With many small partitions
     * that is more than {@link #publishStep}, so that victims can go in rows. It can only make the total too high.
     */
    long freedStep() {
        return freedStep;
    }

    private synchronized void updateFreedStep() {
        int steps = evictionPolicy.evicts() ? Math.clamp(partitions.length / FEW_PARTITIONS, 1, FREED_STEPS_MAX) : 1;
        long step = publishStep;
        freedStep = Math.clamp(STEP_FOR_ROWS, step, steps * step);
    }

    /** Adds a locked partition's change to the total. */
    void publish(Partition partition, long bytesBefore, long bytes) {
        if (bytes != bytesBefore) {
            used.addAndGet(bytes - bytesBefore);
            publishNonOffloadable(partition);
        }
        if (partition.classes.keepsState()) {
            ClassCounts counts = partition.classes.total;
            sizes.set(partition.number(), counts.bytes(KeyClass.CACHE_ENTRY) + counts.bytes(KeyClass.SHORT_LIVED));
            shortLivedShare.publish(partition.number(), counts);
            partition.classes.published();
        } else {
            sizes.set(partition.number(), bytes);
        }
    }

    private void publishNonOffloadable(Partition partition) {
        if (keyspace.ssd() != null) {
            nonOffloadable.set(
                    partition.number(), partition.victims.nonOffloadable().bytes());
        }
    }

    /**
     * Returns how much a partition that uses so many bytes will hold at the limit, or 0 without a limit. That is at
     * least an even share, and up to all memory if the keys have one hash tag.
     */
    long budgetFor(long partitionBytes) {
        double share = (double) partitionBytes / Math.max(1, used.get());
        return (long) (maxmemory * Math.clamp(share, 1.0 / partitions.length, 1));
    }

    CountedHeap tags() {
        return tags;
    }

    /** Returns an empty heap that counts towards {@code maxmemory} until it is closed. */
    public CountedHeap newHeap() {
        CountedHeap heap = new CountedHeap(keyspace.pages(), this);
        heaps.add(heap);
        return heap;
    }

    void forget(CountedHeap closed) {
        heaps.remove(closed);
    }

    /** Adds a change of a {@link CountedHeap} to the total. */
    void publish(long moreBytes) {
        used.addAndGet(moreBytes);
        usedByHeaps.addAndGet(moreBytes);
    }

    void chargeDictionaries(long moreBytes) {
        dictionaryBytes.addAndGet(moreBytes);
        publish(moreBytes);
    }

    public long dictionaryBytes() {
        return dictionaryBytes.get();
    }

    /** Whether the data is far enough from the limit that optional growth by so many bytes endangers no key. */
    public boolean hasPlentyOfRoom(long bytes) {
        return maxmemory == 0 || used.get() + bytes < maxmemory * NEARLY_FULL;
    }

    /** Returns the most that eviction can free without touching state, or short-lived state within its share. */
    long evictableBytes() {
        return evictionPolicy.keepsState() ? shortLivedShare.spareBytes(maxmemory) : sizes.total();
    }

    /** Whether a limit leaves any room for values, beside the index and the heaps, which compression cannot shrink. */
    boolean mayFitCompressed(long limit) {
        return usedByHeaps.get() + usedBytes(Heap.INDEX) < limit;
    }

    /** Whether eviction is likely to make up for optional growth. */
    boolean canEvict() {
        return keyspace.mayDelete() && evictionPolicy.evicts() && !isExhausted;
    }

    /** Returns a warning if data that has just been loaded does not fit. */
    public Optional<String> excessWarning() {
        boolean isCompressing = keyspace.compression() instanceof Compression compression && compression.hasBacklog();
        if (!isShortOf(-maxmemory / (isCompressing ? 8 : Compression.HEADROOM_SHARE))) {
            return Optional.empty();
        }
        return Optional.of("The data takes " + used.get() + " bytes, but maxmemory is " + maxmemory
                + ". As a primary, this server will " + (evictionPolicy.evicts() ? "evict keys" : "refuse writes")
                + ". Raise maxmemory"
                + (keyspace.compressionStarter().mayCompress() ? "" : ", or set 'compression auto'"));
    }

    // ---- settings

    public long maxmemory() {
        return maxmemory;
    }

    /** Changes the limit, 0 for none. What is over it goes with the next calls of {@link #makeRoom}. */
    public void maxmemory(long bytes) {
        keyspace.compressionStarter().limitWillBe(bytes);
        publishStep = bytes == 0
                ? PUBLISH_STEP_MAX
                : Math.min(PUBLISH_STEP_MAX, bytes / (UNPUBLISHED_SHARE * (partitions.length + 1)));
        updateFreedStep();
        maxmemory = bytes;
        heaps.forEach(CountedHeap::publishNow);
        keyspace.forEachPartition(partition -> partition.memory().publishNow());
        keyspace.forEachPartition(partition -> partition.memory().updateBudget()); // the total is exact only now
        keyspace.curve().settingsChanged();
    }

    /**
     * Changes the eviction policy, locking as it goes.
     *
     * @param samples {@code maxmemory-samples}
     * @param lfuLogFactor {@code lfu-log-factor}
     * @param lfuDecayMinutes {@code lfu-decay-time}
     */
    public void evictionPolicy(EvictionPolicy policy, int samples, int lfuLogFactor, int lfuDecayMinutes, long nowMs) {
        keyspace.forEachPartition(partition -> {
            boolean sameBits = partition.evictor().policy().readsBitsLike(policy);
            partition.evictor().configure(policy, samples, lfuLogFactor, lfuDecayMinutes);
            if (!sameBits) {
                partition.sweeper.neutralise(nowMs);
            }
            reclassify(partition);
        });
        evictionPolicy = policy;
        updateFreedStep();
        keyspace.forEachPartition(partition -> partition.memory().publish());
        keyspace.curve().policy(policy, samples, lfuLogFactor, lfuDecayMinutes);
    }

    public EvictionPolicy evictionPolicy() {
        return evictionPolicy;
    }

    /** Says which keys are never evicted; null: none is safe. */
    public void spare(@Nullable KeyFilter keys) {
        spared = keys;
        keyspace.forEachPartition(this::reclassify);
    }

    private void reclassify(Partition partition) {
        partition.classes.configure(partition.evictor().policy().keepsState(), spared);
        partition.memory().publishNow();
    }

    /** Returns how many bytes of short-lived state are safe from {@link EvictionPolicy#VOLATILE_CACHE}. */
    long shortLivedShareBytes() {
        return shortLivedShare.bytes(maxmemory, freeOrCompressibleBytes());
    }

    /** Whether {@link EvictionPolicy#VOLATILE_CACHE} may evict short-lived state now. */
    boolean isShortLivedOverShare() {
        return shortLivedShare.isExceeded(maxmemory, freeOrCompressibleBytes());
    }

    private long freeOrCompressibleBytes() {
        long compressible = keyspace.compression() instanceof Compression active ? active.compressibleBytes() : 0;
        return Math.max(0, maxmemory - used.get() + compressible);
    }

    /**
     * Whether writes get OOM, under any policy: memory is full, and the last attempt to make room, or a recent one,
     * found nothing to evict.
     */
    public boolean isExhausted(long nowMs) {
        if (!isShortOf(maxmemory / FULL_SHARE) || keyspace.isHeld(Keyspace.Hold.REPLICA)) {
            isExhausted = false;
            exhaustedAtMs = 0;
        }
        return isExhausted || exhaustedAtMs != 0 && Math.abs(nowMs - exhaustedAtMs) < EXHAUSTED_MS;
    }

    boolean sparesSome() {
        return spared != null;
    }

    boolean isSpared(long record) {
        KeyFilter keys = spared;
        if (keys == null) {
            return false;
        }
        long layout = Record.layout(record);
        return keys.has(Record.keyAddress(record, layout), Record.keyLength(layout));
    }

    /** Classifies a record like {@link KeyClass#of}, but counts the keys that eviction is told to spare as state. */
    public KeyClass classOf(long record) {
        return isSpared(record) ? KeyClass.STATE : KeyClass.of(record);
    }

    /** Whether the policy may choose an entry, to evict it or to move its value to the SSD. */
    boolean mayChoose(long record) {
        EvictionPolicy policy = evictionPolicy;
        boolean isEligible = policy.keepsState()
                ? isEvictableClass(record)
                : policy.evicts() && (!policy.volatileOnly() || Record.hasExpiry(record));
        return isEligible && !isSpared(record);
    }

    /** Short-lived values reach the SSD only above their share, and would fill it if they could never leave. */
    private boolean isEvictableClass(long record) {
        return switch (KeyClass.of(record)) {
            case CACHE_ENTRY -> true;
            case SHORT_LIVED -> Record.isOnSsd(record) || isShortLivedOverShare();
            case STATE -> false;
        };
    }

    /** Whether the policy allows to evict an entry now. */
    boolean mayEvict(int db, long record) {
        return mayChoose(record) && !keyspace.mustStay(db, record);
    }

    // ---- eviction

    /**
     * Lets the policy build its tables for a locked partition when memory is nearly full. Otherwise the first eviction
     * would build those of all partitions, and then have to make room for them.
     *
     * @return whether tables were built
     */
    public boolean prepareEviction(Partition partition) {
        double full = (double) used.get() / Math.max(1, maxmemory);
        long candidates = partition.databases.size() - partition.classes.keptKeys();
        if (full < NEARLY_FULL || full >= 1 || !partition.evictor().prepare((long) (candidates / full))) {
            return false;
        }
        partition.memory().publishNow();
        return true;
    }

    /** Whether this many more bytes of data would go over the limit. */
    public boolean isShortOf(long bytes) {
        long limit = maxmemory;
        return limit != 0 && used.get() + reserved.get() + bytes > limit;
    }

    /** Whether so many bytes may be stored without evicting or reserving. */
    public boolean hasRoomAtHand(long bytes) {
        return maxmemory == 0 || !isReservable(bytes) && !isShortOf(bytes);
    }

    /**
     * Evicts until there is room for this many more bytes, or nothing more can be evicted; locks as it goes, so no lock
     * may be held. What was over the limit before is not all this call's: of that it evicts a bounded number of entries
     * and leaves the rest to {@link #evictSome}, or to compression.
     *
     * <p>Above the limit, a caller gets only the room that its own evictions have freed, because compression may not
     * remove the excess after all. Zero bytes therefore entitle it to store nothing; see {@link #UNKNOWN_BYTES}.
     *
     * @return whether there is room, or will be soon: false is out of memory
     */
    public boolean makeRoom(long bytes, long nowMs, LongSupplier random) {
        return makeRoom(bytes, null, nowMs, random);
    }

    /**
     * Makes room like the other method of this name.
     *
     * @param own the partition of the command's first key, or null
     */
    public boolean makeRoom(long bytes, @Nullable Partition own, long nowMs, LongSupplier random) {
        return !isShortOf(bytes) || evict(bytes, bytes, extraEvictions(), own, nowMs, random);
    }

    /**
     * Returns how many entries a command evicts at least while memory is short. The total jumps whenever a partition
     * adds its step. That excess is left to {@link #evictSome}, or one command would pay for thousands.
     */
    private int extraEvictions() {
        long limit = maxmemory;
        boolean isJump = used.get() - limit < limit / UNPUBLISHED_SHARE;
        return isJump ? 1 : EVICTIONS_EXTRA;
    }

    /**
     * Whether {@link #evictSome} is urgent. A smaller excess comes and goes all the time in a full cache, and commands
     * remove it without the locks of other partitions.
     */
    public boolean isFarOver() {
        return isShortOf(-maxmemory / (2 * UNPUBLISHED_SHARE));
    }

    /** Whether a command that is about to bring so many bytes has to {@link #reserveRoom reserve} them. */
    public boolean isReservable(long bytes) {
        return bytes > maxmemory >>> RESERVED_SHIFT;
    }

    /**
     * As {@link #makeRoom}, but the bytes count as used until {@link #releaseRoom}: otherwise several threads that
     * store large values would be given the same room.
     */
    public boolean reserveRoom(long bytes, long nowMs, LongSupplier random) {
        reserved.addAndGet(bytes);
        return evict(0, bytes, extraEvictions(), null, nowMs, random);
    }

    /** Reserves room like {@link #reserveRoom}, but only if that evicts nothing and leaves {@code spareBytes} free. */
    boolean tryReserveRoom(long bytes, long spareBytes) {
        long before = reserved.get();
        return !isShortOf(bytes + spareBytes) && reserved.compareAndSet(before, before + bytes);
    }

    /** Whether a flush has left memory to be freed. It counts as used while a snapshot has yet to save it. */
    public boolean isFlushPending() {
        for (Partition partition : partitions) {
            if (partition.hasDiscarded()) {
                return true;
            }
        }
        return false;
    }

    /** The bytes are stored, or will not be. */
    public void releaseRoom(long bytes) {
        reserved.addAndGet(-bytes);
    }

    /**
     * A slice of bringing memory back under its limit; locks as it goes.
     *
     * @return whether more is to be evicted
     */
    public boolean evictSome(int entries, long nowMs, LongSupplier random) {
        if (!isShortOf(0) || !keyspace.mayDelete() && keyspace.ssd() == null) {
            return false;
        }
        long before = used.get();
        return evict(0, 0, entries, null, nowMs, random)
                && mustEvictFor(0)
                && !willShrink()
                && (keyspace.mayDelete() || used.get() < before);
    }

    /**
     * Evicts while there is no room for {@code bytes}: until so many bytes are freed as are {@code owed} and so many
     * entries gone as {@code entriesMin}, if it takes that.
     */
    private boolean evict(
            long bytes, long owed, int entriesMin, @Nullable Partition own, long nowMs, LongSupplier random) {
        if (keyspace.ssd() instanceof SsdTier tier) {
            tier.repayOverdraft();
        }
        if (!keyspace.mayDelete() && (keyspace.ssd() == null || nowMs < nothingToMoveUntilMs)) {
            return mayExceed(bytes);
        }
        int entries = entriesMin;
        long freed = 0;
        int barren = 0;
        boolean someAreOffloadable = keyspace.ssd() != null;
        for (int i = 0; mustEvictFor(bytes) && (freed < owed || barren > 0 || i < entries && !willShrink()); i++) {
            if (barren > 2 * partitions.length || !evictionPolicy.evicts()) {
                nothingToMoveUntilMs = nowMs + REST_MS;
                if (keyspace.mayDelete()) {
                    isExhausted = true;
                    exhaustedAtMs = nowMs;
                }
                return !keyspace.mayDelete() && mayExceed(bytes);
            }
            someAreOffloadable &= barren <= partitions.length;
            boolean onlyOffload = !keyspace.mayDelete() || someAreOffloadable && !isNonOffloadableShareFull();
            // When partitions at random had nothing to evict, all are tried in turn.
            Partition partition = barren > 0 ? partitions[barren % partitions.length] : choose(own, random);
            partition.lock();
            try {
                long before = partition.memory().usedBytes();
                long bytesOfOne = partition.victims.evictOne(nowMs, onlyOffload);
                if (owed > 0 && partition.memory().usedBytes() > before - bytesOfOne) {
                    entries = EVICTIONS_EXTRA; // the policy has built tables, which need room too
                }
                boolean isRoutine = entries == 1 && bytesOfOne > 0 && keyspace.mayDelete();
                if (isRoutine) {
                    if (own != null && keyspace.ssd() == null) {
                        freed += partition.victims.evictFurther(bytesOfOne, freedStep / 3, nowMs);
                    }
                    partition.memory().publish();
                } else {
                    partition.memory().publishNow(); // the total decides when to stop
                }
                publishNonOffloadable(partition);
                freed += bytesOfOne;
                barren = bytesOfOne == 0 ? barren + 1 : 0;
            } finally {
                partition.unlock();
            }
        }
        if (isExhausted && freed > 0) {
            isExhausted = false;
        }
        return true;
    }

    /** Like {@link #isShortOf}, but without the memory that values from the SSD have borrowed. */
    private boolean mustEvictFor(long bytes) {
        if (!(keyspace.ssd() instanceof SsdTier tier)) {
            return isShortOf(bytes);
        }
        long borrowed;
        boolean isShort;
        do {
            borrowed = tier.overdraftBytes();
            isShort = isShortOf(bytes - borrowed);
        } while (isShort && borrowed != tier.overdraftBytes());
        return isShort;
    }

    /** Whether a record's value has come from the SSD without room, and will go back once it has been read. */
    boolean isOverdrawnBy(long record) {
        return keyspace.ssd() instanceof SsdTier tier && isShortOf(0) && tier.isAwaited(record);
    }

    /**
     * Moves values to the SSD until {@code bytes} more fit, and evicts no key. No lock may be held.
     *
     * @return whether the bytes fit
     */
    boolean offloadFor(long bytes, long nowMs, LongSupplier random) {
        for (int i = 0; i < OFFLOADS_PER_FETCH && evictionPolicy.evicts() && isShortOf(bytes); i++) {
            Partition partition = choose(null, random);
            partition.lock();
            try {
                partition.victims.offloadOne(nowMs);
                partition.memory().publishNow();
            } finally {
                partition.unlock();
            }
        }
        return !isShortOf(bytes);
    }

    /**
     * Whether search indexes or compression are about to free memory. Until then a command evicts only as much as it
     * brings.
     */
    private boolean willShrink() {
        SecondaryIndexes indexes = keyspace.indexes();
        return indexes != null && indexes.willShrink()
                || keyspace.compression() instanceof Compression compression && compression.willRemoveExcess();
    }

    /** Whether the data that cannot be offloaded has filled its share of the memory. */
    private boolean isNonOffloadableShareFull() {
        return nonOffloadable.total() + usedByHeaps.get() > maxmemory * SsdTier.NON_OFFLOADABLE_SHARE;
    }

    /** Whether so many more bytes may be stored although nothing can be deleted now. */
    private boolean mayExceed(long bytes) {
        return !keyspace.isHeld(Keyspace.Hold.JOURNAL) || !isShortOf(bytes);
    }

    /** Chooses the partition of the next victim, as the class's comment says. */
    private Partition choose(@Nullable Partition own, LongSupplier random) {
        PartitionSizes evictable =
                evictionPolicy.keepsState() && !isShortLivedOverShare() ? shortLivedShare.cacheEntries : sizes;
        int drawn = evictable.draw(random.getAsLong());
        if (own == null) {
            return partitions[drawn];
        }
        long ownBytes = evictable.of(own.number());
        long drawnBytes = evictable.of(drawn);
        double difference = (double) Math.abs(ownBytes - drawnBytes) / Math.max(1, Math.max(ownBytes, drawnBytes));
        double chance = (random.getAsLong() >>> 11) * 0x1p-53;
        return chance < DRAWN_SHARE_MIN + difference / SIZES_APART ? partitions[drawn] : own;
    }

    /** Throws AssertionError if the total is not what the partitions hold, all of which are locked. */
    void check() {
        heaps.forEach(CountedHeap::publishNow);
        for (Partition partition : partitions) {
            partition.memory().publishNow();
        }
        if (used.get() != usedBytesNow()) {
            throw new AssertionError("used bytes: published " + used.get() + ", found " + usedBytesNow());
        }
    }
}
