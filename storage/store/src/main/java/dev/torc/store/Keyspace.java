package dev.torc.store;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.memory.PageHeap;
import dev.torc.store.Change.Cause;
import dev.torc.store.curve.CurveSampler;
import dev.torc.store.hashing.Hasher;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;
import dev.torc.store.hashing.TagHash;
import dev.torc.store.lock.LongWait;
import dev.torc.store.notes.Notes;
import dev.torc.store.notes.NotesEditor;
import dev.torc.store.notes.PassingNotes;
import dev.torc.store.notes.TransactionNotes;
import dev.torc.store.prefixes.PrefixCounters;
import dev.torc.store.prefixes.PrefixTotals;
import dev.torc.values.EncodingLimits;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * All databases. Their keys are spread over partitions by hash slot.
 *
 * <p><b>Locking.</b> The caller takes the locks: one partition's for one key, several in ascending order of
 * {@link Partition#number}, or all by {@link #lockAll} if a command cannot name its keys. Methods that take locks
 * themselves say so.
 *
 * <p>Related classes: {@link KeyspaceMemory} for {@code maxmemory} and eviction, {@link KeyspaceWalks} for SCAN and
 * other walks, {@link ChangeReplay} for changes from another keyspace.
 */
public final class Keyspace {
    /** The number that changes and files give to the {@link #hidden} database. */
    public static final int HIDDEN = 0xFFFF;

    /** Loads what the getters of optional features return. The JIT compiler inlines no method with an unloaded type. */
    @SuppressWarnings("UnusedVariable")
    private static final List<Class<?>> LOADED = List.of(SecondaryIndexes.class, SsdTier.class, Compression.class);

    private final int databases;
    private final int partitionBits;
    private final PageHeap pages;
    private final Hasher hasher;
    private final SharedUses sharedUses = new SharedUses(this);
    private final Partition[] partitions;
    private final KeyspaceMemory memory;
    private final KeyspaceWalks walks;
    private final CurveSampler curve;
    private final PrefixCounters prefixes;
    private final Invalidations invalidations;
    private final ClockSkewLimit skewLimit = new ClockSkewLimit();
    private final UniqueNumbers uniqueNumbers = new UniqueNumbers(skewLimit);
    private final NotesEditor notesEditor = new NotesEditor();
    private final Notes notes = notesEditor.notes();
    private final TransactionNotes transactions = notesEditor.transactions();
    private volatile @Nullable WaitingPatterns patterns;
    private volatile LongWait longWait = LongWait.NOBODY;
    private final EncodingLimits encodingLimits = new EncodingLimits();
    private volatile @Nullable LargeValueListener largeValues;
    private volatile @Nullable ChangeSink sink;
    private volatile @Nullable SecondaryIndexes indexes;
    private volatile Runnable onFeatureSwitch = () -> {};
    private volatile @Nullable PassingNotes passingNotes;
    private @Nullable ChangeSink journal;
    private @Nullable ChangeSink follower;
    private volatile int holds;
    private volatile boolean reportsDeadKeys;
    private volatile @Nullable SsdTier ssd;
    private volatile @Nullable Compression compression;
    private final CompressionStarter compressionStarter = new CompressionStarter(this);
    private volatile @Nullable SlotSet keptSlots;
    private volatile Homes homes = Homes.NONE;

    /** Written only with all partitions locked. */
    private volatile int swaps;

    /** Written only with all partitions locked. */
    private volatile int flushes;

    private final AtomicIntegerArray flushesByDatabase;

    /**
     * @param partitions number of partitions, a power of two from 16 to 1024
     * @param databases number of databases, at least 1
     * @param random source of the seeds for hashes and eviction
     * @param nowMs Unix milliseconds
     */
    public Keyspace(int partitions, int databases, PageHeap pages, LongSupplier random, long nowMs) {
        if (Integer.bitCount(partitions) != 1 || partitions < 16 || partitions > 1024) {
            throw new IllegalArgumentException("partitions, " + partitions + " (expected: a power of two, 16 to 1024)");
        }
        this.databases = databases;
        this.flushesByDatabase = new AtomicIntegerArray(databases + 1);
        this.pages = pages;
        this.partitionBits = Integer.numberOfTrailingZeros(partitions);
        long seed = random.getAsLong();
        this.hasher = new Hasher(seed);
        this.prefixes = new PrefixCounters(databases, seed, skewLimit::nowMs);
        this.partitions = new Partition[partitions];
        this.memory = new KeyspaceMemory(this, this.partitions);
        this.invalidations = new Invalidations(this, skewLimit);
        this.walks = new KeyspaceWalks(this);
        this.curve = new CurveSampler(new StoreFigures(this), pages, nowMs);
        for (int i = 0; i < partitions; i++) {
            this.partitions[i] =
                    new Partition(this, i, (long) i << (64 - partitionBits), pages, random.getAsLong(), nowMs);
        }
    }

    /** Returns the number of databases that commands can choose. */
    public int databases() {
        return databases;
    }

    /** Returns the home slots of keys, by the newest placement rules that this server knows. */
    public Homes homes() {
        return homes;
    }

    public void homes(Homes to) {
        homes = to;
    }

    /** Returns the home slot of a record's key. */
    public int homeOf(int db, long record) {
        long layout = Record.layout(record);
        long key = Record.keyAddress(record, layout);
        int length = Record.keyLength(layout);
        return homes.of(db, Slots.of(key, length), key, length);
    }

    /**
     * Returns the number of a database that no command can choose. It keeps data about keys, under the same names.
     * Replicas, snapshots and slot moves carry it like the others. Nothing is evicted from it.
     */
    public int hidden() {
        return databases;
    }

    /** Returns a database's number as changes and files have it, which does not depend on {@link #databases}. */
    int outer(int db) {
        return db == databases ? HIDDEN : db;
    }

    /** Returns the database with a number that a change or a file has. */
    public int inner(int db) {
        return db == HIDDEN ? databases : db;
    }

    public Hasher hasher() {
        return hasher;
    }

    /** Sets the object that is told when a thread waits long for a partition. */
    public void longWait(LongWait to) {
        longWait = to;
    }

    LongWait longWait() {
        return longWait;
    }

    /** Returns the source of the data's memory, which others may share. */
    public PageHeap pages() {
        return pages;
    }

    /** Returns the object that measures the data's memory, limits it and evicts entries. */
    public KeyspaceMemory memory() {
        return memory;
    }

    /** Returns the object that scans keys. */
    public KeyspaceWalks walks() {
        return walks;
    }

    /** Returns the object that estimates the hit ratio with less or more memory. */
    public CurveSampler curve() {
        return curve;
    }

    public PrefixCounters prefixes() {
        return prefixes;
    }

    /** Adds the hits, misses, evictions and expirations of each prefix. Takes no partition's lock. */
    public void addPrefixCounters(PrefixTotals totals) {
        prefixes.addTo(totals, figure -> sum(partition -> partition.stats().count(figure)));
    }

    public UniqueNumbers uniqueNumbers() {
        return uniqueNumbers;
    }

    /**
     * Sets the clock against which numbers from elsewhere are checked. Tools that only pass entries on set none.
     *
     * @param wallMs returns Unix milliseconds, on any thread
     */
    public void clock(LongSupplier wallMs) {
        skewLimit.clock(wallMs);
    }

    /** Returns the object that invalidates tags. */
    public Invalidations invalidations() {
        return invalidations;
    }

    /**
     * Returns whether a record counts as absent because it has expired, one of its tags was invalidated, or its value
     * was lost. Its partition is locked.
     */
    boolean isGone(long record, long nowMs) {
        return Record.isExpired(record, nowMs)
                || Record.hasMore(record) && isDead(partitionOf(Record.hash(record, hasher)), record);
    }

    /** Returns whether one of a record's tags was invalidated or its value was lost. */
    boolean isDead(Partition partition, long record) {
        SsdTier tier = ssd;
        return partition.tags().isDead(record) || tier != null && tier.isLost(record);
    }

    /** Returns the SSD to which values leave, or null. */
    public @Nullable SsdTier ssd() {
        return ssd;
    }

    /**
     * Compresses values or moves them to the SSD if a load or a replica's primary has brought more than memory may
     * take. May wait, so no lock may be held.
     */
    public void moveSurplus() {
        compressionStarter.makeRoomForLoad();
        SsdTier tier = ssd;
        if (tier != null) {
            tier.moveSurplus();
        }
    }

    /** Sets the SSD to which values leave, before there are any keys. */
    public void ssd(SsdTier to) {
        ssd = to;
        onFeatureSwitch.run();
    }

    /** Returns null until the {@link #compressionStarter} has needed it. */
    public @Nullable Compression compression() {
        return compression;
    }

    void compression(Compression to) {
        compression = to;
        featureSwitched();
    }

    public CompressionStarter compressionStarter() {
        return compressionStarter;
    }

    void featureSwitched() {
        onFeatureSwitch.run();
    }

    /** Returns whether changes are being recorded. */
    public boolean hasSink() {
        return sink != null;
    }

    /** Returns the limits up to which OBJECT ENCODING calls collections compact. */
    public EncodingLimits encodingLimits() {
        return encodingLimits;
    }

    int partitionBits() {
        return partitionBits;
    }

    public int partitions() {
        return partitions.length;
    }

    public Partition partition(int number) {
        return partitions[number];
    }

    /** Returns the partition for a hash. */
    public Partition partitionOf(long hash) {
        return partitions[(int) (hash >>> (64 - partitionBits))];
    }

    /** Returns the key's partition. */
    public Partition partitionOf(Key key) {
        return partitionOf(key.hash());
    }

    /**
     * Locks all partitions, and stops the invalidations that need none. Until {@link #unlockAll} no other thread
     * changes anything or calls the sink.
     */
    public void lockAll() {
        for (Partition partition : partitions) {
            partition.lock();
        }
        invalidations.close();
    }

    public void unlockAll() {
        invalidations.open();
        for (int i = partitions.length - 1; i >= 0; i--) {
            partitions[i].unlock();
        }
    }

    /** Runs an action between {@link #lockAll} and {@link #unlockAll}. */
    public void runAllLocked(Runnable action) {
        lockAll();
        try {
            action.run();
        } finally {
            unlockAll();
        }
    }

    // ---- whole databases

    /** Returns the object that prepares the indexes for loading many keys. */
    public BulkLoad bulkLoad() {
        return new BulkLoad(this);
    }

    /** Runs an action on one partition after the other, each under its lock. */
    public void forEachPartition(Consumer<Partition> action) {
        for (Partition partition : partitions) {
            partition.runLocked(() -> action.accept(partition));
        }
    }

    /** Returns the number of keys in a database, including expired ones that are not freed yet. Needs no lock. */
    public long size(int db) {
        long size = 0;
        for (Partition partition : partitions) {
            size += partition.size(db);
        }
        return size;
    }

    /** Returns the number of keys in a database that have an expiry time. Needs no lock. */
    public long volatileKeys(int db) {
        return sum(partition -> partition.stats().volatileKeys[db]);
    }

    /**
     * Empties a database, in a time that does not depend on its keys. All partitions are locked. What it held no longer
     * counts as used, but for what a snapshot has yet to save, and is freed in slices by
     * {@link Partition#freeDiscarded}.
     */
    @SuppressWarnings("NonAtomicVolatileUpdate") // nobody else has all locks
    public void flush(int db) {
        boolean hadKeys = db != hidden() && size(db) > 0;
        for (Partition partition : partitions) {
            partition.discard(db);
        }
        if (hadKeys || size() == 0) {
            curve.flushed(db);
        }
        flushes = flushes + 1;
        flushesByDatabase.incrementAndGet(db);
        if (compression instanceof Compression used && size() == 0) {
            used.flushedAll();
        }
        tellIndexesOfReplaced(db);
        ChangeSink to = sink;
        // A replica that does not have the whole databases yet would refuse the effect, and lose its link.
        if (to != null && (hadKeys || !homes.pinned().has(db))) {
            to.changed(new Change().begin(Change.Effect.FLUSH, Cause.COMMAND, outer(db), 0));
        }
    }

    /**
     * Empties all databases, also the {@link #hidden} one, for other data that is loaded or copied next. The
     * invalidations so far do not apply to that data. All partitions are locked.
     */
    public void clear() {
        for (int db = 0; db <= databases; db++) {
            flush(db);
        }
        invalidations.clear();
        notesEditor.clearTransactions();
    }

    /**
     * Frees at once what {@link #flush} has emptied, or what of it no snapshot waits for. All partitions are locked.
     */
    public void freeDiscarded() {
        for (Partition partition : partitions) {
            partition.freeDiscarded(Integer.MAX_VALUE);
            partition.memory().publishNow();
        }
    }

    /**
     * Invalidates tags of which only {@linkplain TagHash#narrow narrow} hashes are known. The caller holds the locks of
     * all partitions.
     *
     * @param tags address of the hashes, four bytes each
     * @param number result of {@link Invalidations#next}
     */
    public void invalidate(long tags, int count, long number, Change.Cause cause) {
        invalidations.invalidateLocked(i -> TagHash.narrow(Memory.getInt(tags + 4L * i)), count, number, cause);
    }

    /** Returns small texts that replicas, snapshots and restarts keep in addition to the data. */
    public Notes notes() {
        return notes;
    }

    /** Returns the open cross-shard transactions. {@link #note} changes them, under the lock of any partition. */
    public TransactionNotes transactions() {
        return transactions;
    }

    /** Sets who knows the keys that patterns have outdated. */
    public void patterns(WaitingPatterns to) {
        patterns = to;
    }

    /** Returns the patterns that wait, or null if none does. */
    @Nullable WaitingPatterns patterns() {
        return notes.hasPatterns() ? patterns : null;
    }

    /** Returns whether a record waits to be deleted for a pattern, and must not be shown. Its partition is locked. */
    public boolean isOutdated(int db, long record, long nowMs) {
        WaitingPatterns waiting = patterns();
        if (waiting == null) {
            return false;
        }
        long layout = Record.layout(record);
        Key key = new Key().set(Record.keyAddress(record, layout), Record.keyLength(layout), hasher);
        return waiting.outdates(partitionOf(key), db, key, nowMs);
    }

    /**
     * Adds, changes or removes one of the {@link #notes}. The caller holds the locks of all partitions. For a note that
     * begins with {@link Notes#HEARD} the first partition is enough.
     *
     * @param text text in Latin-1
     * @param number the text's number; 0 removes the text
     * @return false if there is no room for another text or the text is too long
     */
    public boolean note(int db, String text, long number) {
        return note(db, text, number, Cause.COMMAND);
    }

    /** Like the other method of this name. Relays tell other regions only of the notes that a command has caused. */
    public boolean note(int db, String text, long told, Cause cause) {
        if (told == 0 && text.startsWith(PassingNotes.WORD) && passingNotes instanceof PassingNotes passing) {
            passing.repeat(db, text);
        }
        long number = invalidations.checkedNote(text, told);
        boolean isNewPattern = text.startsWith(Notes.MATCH) && number != 0 && notes.numberOf(db, text) != number;
        if (!notesEditor.put(db, text, number)) {
            return false;
        }
        if (text.equals(Notes.COMPRESSION)) {
            compressionStarter.note().changed(number);
        } else if (isNewPattern) {
            byte[] pattern = text.substring(Notes.MATCH.length()).getBytes(StandardCharsets.ISO_8859_1);
            for (Partition partition : partitions) {
                partition.reporter.matched(pattern);
            }
        }
        report(new Notes.Note(db, text, number), cause);
        return true;
    }

    private void report(Notes.Note note, Cause cause) {
        ChangeSink to = sink;
        if (to != null) {
            try (NativeBuffer bytes = NativeBuffer.copyOf(note.text())) {
                to.changed(new Change().ofNote(note, bytes, cause));
            }
        }
    }

    /** Gives the sink one of the {@link PassingNotes}. It changes no data, so the lock of any partition will do. */
    public void pass(Notes.Note note) {
        report(note, Cause.COMMAND);
    }

    public SharedUses sharedUses() {
        return sharedUses;
    }

    /** Sets who keeps the passing notes. Any thread may call this. */
    public void passingNotes(PassingNotes to) {
        passingNotes = to;
    }

    List<Notes.Note> passingNotes() {
        return passingNotes instanceof PassingNotes passing ? passing.current() : List.of();
    }

    /**
     * Says whether the sink gets a DELETE for each invalidated key that is freed. Tools need that if they copy to a
     * server that does not know the tags. Any thread may call this.
     */
    public void reportDeadKeys(boolean on) {
        reportsDeadKeys = on;
    }

    boolean reportsDeadKeys() {
        return reportsDeadKeys;
    }

    /**
     * Returns whether invalidated keys may be freed now. If the journal records that, most holds forbid it. A pause of
     * clients does not, because a tool that has paused them waits for these deletes.
     */
    public boolean maySweep() {
        return !reportsDeadKeys || sink == null || (holds & ~(1 << Hold.PAUSE.ordinal())) == 0;
    }

    /** Returns the number of keys in all databases that clients see, including expired ones that are not freed yet. */
    public long size() {
        long keys = 0;
        for (int db = 0; db < databases; db++) {
            keys += size(db);
        }
        return keys;
    }

    /** Swaps two databases. The caller holds the locks of all partitions. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // nobody else has all locks
    public void swap(int a, int b) {
        for (Partition partition : partitions) {
            partition.swap(a, b);
        }
        partitions[0].stats().addChanges(1); // counts as one change, not one for each partition
        curve.flushed(a);
        curve.flushed(b);
        swaps = swaps + 1;
        if (a != b) {
            tellIndexesOfReplaced(Math.min(a, b));
        }
        ChangeSink to = sink;
        if (to != null) {
            to.changed(
                    new Change().begin(Change.Effect.SWAP, Cause.COMMAND, a, 0).offset(b));
        }
    }

    /**
     * Returns how many swaps there were. If a task works on a key under several locks one after the other, it uses this
     * to notice that the key is in another database now.
     */
    public int swaps() {
        return swaps;
    }

    /** Returns how often a database was emptied. */
    public int flushes() {
        return flushes;
    }

    /** Returns how often one database was emptied. */
    public int flushes(int db) {
        return flushesByDatabase.get(db);
    }

    // ---- look-ups

    /**
     * Returns the length in bytes of a live key's value, or 0 for a missing key. Serves to estimate how much memory a
     * command will need. Takes the partition's lock.
     */
    public int valueLength(int db, Key key, long nowMs) {
        Partition partition = partitionOf(key);
        partition.lock();
        try {
            long record = partition.find(db, key, nowMs, Partition.Access.OBSERVE);
            long bytes = record == 0 ? 0 : Record.stringLength(record) + LargeCollections.nodeBytes(record);
            return (int) Math.min(bytes, Integer.MAX_VALUE);
        } finally {
            partition.unlock();
        }
    }

    // ---- changes

    /** Sets the object that learns of large values. */
    public void largeValues(LargeValueListener to) {
        largeValues = to;
    }

    void reportLarge(int db, Key key, long bytes) {
        LargeValueListener to = largeValues;
        if (to != null && db != hidden()) {
            to.stored(db, key, bytes);
        }
    }

    /** Sets the task that runs after {@link #ssd()}, {@link #compression()} or {@link #indexes()} has changed. */
    public void onFeatureSwitch(Runnable task) {
        onFeatureSwitch = task;
    }

    /** Returns the search indexes, or null while there is none. */
    public @Nullable SecondaryIndexes indexes() {
        return indexes;
    }

    /** Needs no lock. A partition reports all changes from the next time on that it is locked. */
    public void indexes(@Nullable SecondaryIndexes to) {
        indexes = to;
        onFeatureSwitch.run();
    }

    private void tellIndexesOfReplaced(int db) {
        SecondaryIndexes to = indexes;
        if (to != null && db == SecondaryIndexes.DB) {
            to.replaced();
        }
    }

    @Nullable ChangeSink sink() {
        return sink;
    }

    /** Installs the sink that receives all changes from now on, or removes it by null. */
    public synchronized void sink(@Nullable ChangeSink to) {
        journal = to;
        connectSinks();
    }

    /** Installs a second sink, which receives each change before the first one does, or removes it by null. */
    public synchronized void follower(@Nullable ChangeSink to) {
        follower = to;
        connectSinks();
    }

    private void connectSinks() {
        ChangeSink first = follower;
        ChangeSink second = journal;
        sink = first == null ? second : second == null ? first : new BothSinks(first, second);
    }

    private record BothSinks(ChangeSink first, ChangeSink second) implements ChangeSink {
        @Override
        public void changed(Change change) {
            first.changed(change);
            second.changed(change);
        }

        @Override
        public void foundInvalidated(long hash) {
            first.foundInvalidated(hash);
            second.foundInvalidated(hash);
        }
    }

    /** Returns the number of changes that commands have made. Needs no lock. */
    public long changes() {
        return sum(partition -> partition.stats().changes()) + invalidations.changes();
    }

    /** Adds up a figure of all partitions. Takes no lock. */
    long sum(ToLongFunction<Partition> figure) {
        long sum = 0;
        for (Partition partition : partitions) {
            sum += figure.applyAsLong(partition);
        }
        return sum;
    }

    // ---- expiry and eviction

    /**
     * Reasons to suspend expiry and eviction. Expired keys then count as absent but stay in memory, and nothing is
     * evicted. Commands can still delete keys.
     */
    public enum Hold {
        /** Clients are paused. */
        PAUSE,
        /** A replica is about to take over, and must have the whole journal. */
        HANDOVER,
        /** The data is being loaded. The journal contains its deletions. */
        LOADING,
        /** The journal has no room for deletions. */
        JOURNAL,
        /** The data is a replica's. Its primary decides what is deleted. */
        REPLICA
    }

    /**
     * Returns whether no {@link Hold} is in force. Then even a command that only reads may delete an expired key or
     * store a computed value.
     */
    public boolean mayDelete() {
        return holds == 0;
    }

    /** Puts a {@link Hold} in force or ends it. Any thread may call this. */
    public synchronized void hold(Hold why, boolean on) {
        int bit = 1 << why.ordinal();
        if ((why == Hold.REPLICA || why == Hold.LOADING) && isHeld(why)) {
            invalidations.mayBeBehind();
            if (!on) {
                compressionStarter.loadEnded();
            }
        }
        holds = on ? holds | bit : holds & ~bit;
    }

    public boolean isHeld(Hold why) {
        return (holds & 1 << why.ordinal()) != 0;
    }

    /**
     * Excludes keys of these slots from expiry and eviction, because another server decides about them and reports its
     * deletions. If this server deleted such a key itself, later changes from the other one would not find it.
     */
    public void keepSlots(SlotSet slots) {
        keptSlots = slots.isEmpty() ? null : slots;
    }

    /** Returns whether the record's slot allows expiry and eviction. */
    boolean mayDelete(int db, long record) {
        if (transactions.hasParts() && transactions.reserving(Hasher.slot(Record.hash(record, hasher))) != null) {
            return false;
        }
        SlotSet kept = keptSlots;
        return kept == null || !kept.contains(homeOf(outer(db), record));
    }

    /** Returns whether a key must not be deleted now, for example on a replica or while its slot arrives. */
    boolean mustStay(int db, long record) {
        return !mayDelete() || !mayDelete(db, record);
    }

    /**
     * Frees expired keys of one partition, and checks at most {@code budget} entries. Takes the partition's lock.
     *
     * @return whether more keys have expired
     */
    public boolean expireSome(int partition, long nowMs, int budget) {
        Partition p = partitions[partition];
        if (!mayDelete() || !p.crawler.isDue(nowMs)) {
            return false;
        }
        p.lock();
        try {
            // A hold may have begun during the wait for the lock.
            boolean more = mayDelete() && p.crawler.run(nowMs, budget) >= budget;
            p.memory().publishNow();
            return more;
        } finally {
            p.unlock();
        }
    }

    /**
     * Checks the whole keyspace. Takes the locks of all partitions. Throws AssertionError at the first broken
     * invariant.
     */
    public void check() {
        runAllLocked(() -> {
            for (Partition partition : partitions) {
                partition.check();
            }
            memory.check();
        });
    }
}
