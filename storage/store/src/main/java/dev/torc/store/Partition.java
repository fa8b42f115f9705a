package dev.torc.store;

import dev.torc.memory.CheckedMode;
import dev.torc.memory.Heap;
import dev.torc.memory.Loans;
import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.memory.Offers;
import dev.torc.memory.PageHeap;
import dev.torc.store.Change.Cause;
import dev.torc.store.eviction.Evictor;
import dev.torc.store.hashing.Key;
import dev.torc.store.lock.LongWait;
import dev.torc.store.prefixes.Figure;
import dev.torc.values.Collection;
import dev.torc.values.CollectionHead;
import dev.torc.values.Kind;
import dev.torc.values.ShortScores;
import org.jspecify.annotations.Nullable;

/**
 * The part of the data that one lock guards: the keys of a range of hash slots in all databases, with their indexes,
 * memory, eviction state and counters.
 *
 * <p>The caller holds the lock in every method except the lock's own. A record's address is valid until the next call
 * of a method other than {@code find}. Compaction waits for the lock, too.
 *
 * <p>This class finds, stores and deletes keys and sets their expiry time. Other classes do the rest:
 *
 * <pre>
 * {@link Databases}               an index for each database; bulk loads
 * {@link DiscardedDatabases}      frees emptied databases in slices
 * {@link StringEditor}            changes strings in place
 * {@link ExtensionEditor}         changes tags, numbers and marks of values
 * {@link LargeCollections}        collections that are too large for one record
 * {@link LargeCollectionWriter}   stores, copies and moves them
 * {@link EntryMoves}              copies and moves entries to other keys
 * {@link CollectionEditor}        changes collections in place; each user creates one
 * {@link ExpiryCrawler}           frees expired keys that no command asks for
 * {@link FieldExpiry}             frees fields of hashes that have expired
 * {@link VictimSearch}            evicts the entries that {@link Evictor} chooses; {@link AgeSweeper} updates their state
 * {@link ClassLedger}             counts cache entries, short-lived state and state
 * {@link OffloadedValues}         moves strings to the SSD and back
 * {@link CompressedValues}        compresses values in place, and knows which are due
 * {@link PartitionTags}           knows entries whose tags were invalidated, and frees them
 * {@link PartitionMemory}         figures and compaction
 * {@link ChangeReporter}          reports to the sink and the {@link KeyListener}; {@link PartitionStats} has counters
 * {@link SampledKeys}             reports a sample of the keys, for the hit curve and the prefixes
 * {@link PartitionCut}            entries that a snapshot still has to save
 * </pre>
 *
 * <p>Expiry is exact: for {@link #find} an expired entry is absent. It also deletes the entry and reports that, unless
 * a {@link Keyspace.Hold} forbids it.
 */
public final class Partition extends PartitionCounters {
    /** How a look-up counts in the statistics and for eviction. */
    public enum Access {
        /** A command reads the key. Counts as hit or miss, and as a use. */
        READ,
        /** A command will change the key. Counts as a use. */
        WRITE,
        /** A command asks about the key (TTL, TYPE, EXISTS). Counts as hit or miss, not as a use. */
        INSPECT,
        /** A tool reads the key (CLIENT NO-TOUCH). It finds what {@link #READ} finds, and counts like {@link #PEEK}. */
        LOOK,
        /** Counts neither as hit or miss nor as a use. */
        PEEK,
        /**
         * No command asks for the key (samples, estimates, DEBUG). Counts like {@link #PEEK}, and an expired key is not
         * deleted.
         */
        OBSERVE
    }

    /** Number of nodes that take about as long to free as the records of one segment. */
    private static final int NODES = 64;

    // The core's parts reach each other through these. Compression, the SSD tier and tags use only methods.
    final Keyspace keyspace;
    final Heap heap;
    final LargeCollections collections;
    final LargeCollectionWriter largeWriter;
    final ExpiryCrawler crawler;
    final FieldExpiry fields;
    final VictimSearch victims;
    final AgeSweeper sweeper;
    final ClassLedger classes;
    final ChangeReporter reporter;
    final SampledKeys sampled;
    final Databases databases;
    final IndexLayout layout;
    final DiscardedDatabases discarded;

    private final OffloadedValues offloaded;
    private final CompressedValues compressed;
    private final int number;
    private final long firstHash;
    private final PartitionStats stats;
    private final Evictor evictor;
    private final PartitionMemory memory;
    private final StringEditor strings;
    private final ExtensionEditor extensions;

    private final PartitionTags tags;
    private @Nullable CollectionEditor replayed;
    private @Nullable PartitionCut cut;

    Partition(Keyspace keyspace, int number, long firstHash, PageHeap pages, long seed, long nowMs) {
        this.keyspace = keyspace;
        this.number = number;
        this.firstHash = firstHash;
        this.heap = new Heap(pages);
        this.classes = new ClassLedger(this);
        this.compressed = new CompressedValues(keyspace, this);
        this.collections = new LargeCollections(heap);
        this.layout = new IndexLayout(number);
        this.databases = new Databases(keyspace, heap, layout, firstHash);
        this.offloaded = new OffloadedValues(keyspace, this, databases, heap);
        this.discarded = new DiscardedDatabases(heap, collections.nodes(), this::discardValue);
        this.stats = new PartitionStats(this, keyspace.databases());
        this.evictor = new Evictor(heap, keyspace.databases(), firstHash, keyspace.partitionBits(), seed, nowMs);
        this.memory = new PartitionMemory(this, keyspace, heap, collections.nodes(), evictor);
        this.sampled = new SampledKeys(keyspace, this, seed);
        this.reporter = new ChangeReporter(keyspace, this, stats, sampled);
        this.strings = new StringEditor(this);
        this.extensions = new ExtensionEditor(this);
        this.largeWriter = new LargeCollectionWriter(this);
        this.crawler = new ExpiryCrawler(this);
        this.victims = new VictimSearch(keyspace, this, databases, heap);
        this.sweeper = new AgeSweeper(this);
        this.tags = new PartitionTags(keyspace, this, crawler);
        this.fields = new FieldExpiry(this);
    }

    @Override
    protected LongWait longWait() {
        return keyspace.longWait();
    }

    /** Returns the partition's number, from 0. Locks of several partitions must be taken in this order. */
    public int number() {
        return number;
    }

    long firstHash() {
        return firstHash;
    }

    long hashOf(long record) {
        return Record.hash(record, keyspace.hasher());
    }

    public PartitionStats stats() {
        return stats;
    }

    /** Returns the object that interprets {@link #evictionState}. */
    public Evictor evictor() {
        return evictor;
    }

    /** Returns the object that measures and compacts the partition's memory. */
    public PartitionMemory memory() {
        return memory;
    }

    /** Returns the object that changes strings in place. */
    public StringEditor strings() {
        return strings;
    }

    /** Returns the object that changes the {@link Extension} of records. */
    public ExtensionEditor extensions() {
        return extensions;
    }

    ClassLedger classes() {
        return classes;
    }

    LargeCollections collections() {
        return collections;
    }

    CompressedValues compressed() {
        return compressed;
    }

    OffloadedValues offloaded() {
        return offloaded;
    }

    public PartitionTags tags() {
        return tags;
    }

    /** Returns the listener for certain keys, or null. */
    public @Nullable KeyListener listener() {
        return reporter.listener;
    }

    public void listener(@Nullable KeyListener to) {
        reporter.listener = to;
    }

    /** Sets the listener for all keys, or removes it by null. */
    public void observer(@Nullable KeyListener to) {
        reporter.observer = to;
    }

    @Nullable KeyListener observer() {
        return reporter.observer;
    }

    public @Nullable DeleteListener deleteListener() {
        return reporter.deleteListener;
    }

    /** Sets the listener for deletes, or removes it by null. Needs no lock. */
    public void deleteListener(@Nullable DeleteListener to) {
        reporter.deleteListener = to;
    }

    /** Returns the editor for replayed changes, which touch one collection at a time. */
    CollectionEditor replayed() {
        CollectionEditor editor = replayed;
        if (editor == null) {
            editor = new CollectionEditor(keyspace);
            replayed = editor;
        }
        return editor;
    }

    @Nullable Index index(int db) {
        return databases.index(db);
    }

    /** Returns the number of keys in a database, including expired ones that are not freed yet. */
    public long size(int db) {
        return databases.size(db);
    }

    /** See {@link Databases#sample}. */
    int randomDatabase(long random) {
        return databases.sample(random);
    }

    // ---- reading

    /** Returns the address of a key's slot in the index, or 0. */
    private long locate(int db, Key key) {
        if (CheckedMode.ON && db != keyspace.hidden()) {
            KeyGuard.ask(key);
        }
        return observe(db, key);
    }

    /** Finds a slot like {@link #locate} for the server itself, which needs no rights. */
    private long observe(int db, Key key) {
        if (CheckedMode.ON) {
            assertHeld();
            if (keyspace.partitionOf(key).number != number) {
                throw new AssertionError("a key of slot " + key.slot() + " does not belong to partition " + number);
            }
        }
        long hinted = key.hintedSlot(layout.stamp(db));
        if (hinted == 0 || !Index.holdsKey(hinted, key.address(), key.length())) {
            return search(db, key);
        }
        if (CheckedMode.ON && hinted != search(db, key)) {
            throw new AssertionError("a slot that was read ahead is not the key's");
        }
        return hinted;
    }

    private long search(int db, Key key) {
        Index index = databases.index(db);
        return index == null ? 0 : index.locate(key.hash(), key.address(), key.length());
    }

    /**
     * Returns a key's record even if it has expired, or 0 if there is none or one of its tags was invalidated. Serves
     * to examine what is in memory.
     */
    public long findDeadOrAlive(int db, Key key) {
        long slot = observe(db, key);
        long record = slot == 0 ? 0 : Index.recordAt(slot);
        return record == 0 || tags.isDead(record) ? 0 : record;
    }

    /**
     * Brings a value back to memory if it is on the SSD, and blocks meanwhile. Handlers use {@link ValueLookup}
     * instead.
     *
     * @param record the key's record, or 0
     * @return the key's record now, or 0 if the key is missing or its value was lost
     */
    public long fetch(int db, Key key, long record) {
        return record != 0 && Record.isOffloaded(record) ? offloaded.fetch(db, key.hash(), record) : record;
    }

    /** Fetches a key's value. Returns false if it was lost, so that a change which builds on it must be skipped. */
    boolean hasValue(int db, Key key) {
        long record = keyspace.ssd() == null ? 0 : findDeadOrAlive(db, key);
        return record == 0 || fetch(db, key, record) != 0;
    }

    /**
     * Returns the record of a live key, or 0. Its value may be on the SSD: {@link Record#isOffloaded}. A read does not
     * find a key that {@link WaitingPatterns} have outdated.
     */
    public long find(int db, Key key, long nowMs, Access access) {
        long slot = access == Access.OBSERVE ? observe(db, key) : locate(db, key);
        if (slot == 0) {
            return miss(db, key, nowMs, access);
        }
        long record = Index.recordAt(slot);
        boolean isPlain = !Record.isExpired(record, nowMs)
                && !Record.hasMore(record)
                && Record.typeInHeader(record) != Record.EXPIRING_HASH
                && !keyspace.notes().hasPatterns();
        record = isPlain ? record : living(db, key, slot, nowMs, access);
        if (record == 0) {
            return miss(db, key, nowMs, access);
        }
        if (access == Access.READ || access == Access.WRITE) {
            long value = Memory.getLong(slot);
            int state = Index.state(value);
            int used = evictor.onHit(state, key.hash(), nowMs);
            if (used != state) {
                Index.setState(slot, value, used);
                if (access == Access.READ) {
                    keyspace.sharedUses().read(number(), db, key);
                }
            }
            if (keyspace.compression() != null) {
                compressed.used(db, key, record);
                offloaded.used(record);
            }
        }
        if (access == Access.READ || access == Access.INSPECT) {
            sampled.count(Figure.HITS, ++hits, db, key, 1);
            sampled.read(db, key.hash(), record, access == Access.READ, nowMs);
        }
        return record;
    }

    /** Returns the record in a slot, or 0 if its entry has ended. Removing expired fields may replace the record. */
    private long living(int db, Key key, long slot, long nowMs, Access access) {
        long record = Index.recordAt(slot);
        if (Record.isExpired(record, nowMs) || Record.hasMore(record) && keyspace.isDead(this, record)) {
            if (access != Access.OBSERVE) {
                expire(db, key, record, slot);
            }
            return 0;
        }
        WaitingPatterns patterns = keyspace.patterns();
        if (patterns != null
                && (access == Access.READ || access == Access.INSPECT || access == Access.LOOK)
                && patterns.outdates(this, db, key, nowMs)) {
            return 0;
        }
        if (Record.type(record) == Record.EXPIRING_HASH && fields.areDue(record, nowMs)) {
            boolean removes = access != Access.OBSERVE && keyspace.mayDelete();
            return removes ? fields.remove(db, record, nowMs) : fields.hasLiving(record, nowMs) ? record : 0;
        }
        return record;
    }

    /** Returns whether an entry, or any of its fields, has expired by a time. */
    public boolean hasExpiredPart(long record, long atMs) {
        return Record.isExpired(record, atMs)
                || Record.type(record) == Record.EXPIRING_HASH && fields.areDue(record, atMs);
    }

    /** Counts another node's read of a key for eviction, and a costly one for compression too. */
    void touch(int db, Key key, long nowMs, boolean isCostly) {
        long slot = observe(db, key);
        if (slot != 0) {
            long value = Memory.getLong(slot);
            Index.setState(slot, value, evictor.onHit(Index.state(value), key.hash(), nowMs));
            if (isCostly) {
                compressed.usedByReplica(key.hash(), Index.recordAt(slot));
            }
        }
    }

    /** Counts a look-up that found nothing, and returns 0. */
    private long miss(int db, Key key, long nowMs, Access access) {
        if (access == Access.READ || access == Access.INSPECT) {
            countMiss(db, key);
            reporter.missed(db, key);
            sampled.read(db, key.hash(), 0, access == Access.READ, nowMs);
        }
        return 0;
    }

    void countMiss(int db, Key key) {
        sampled.count(Figure.MISSES, ++misses, db, key, 1);
    }

    /** Takes back the miss of a command that will look again. */
    public void forgetMiss(int db, Key key) {
        sampled.count(Figure.MISSES, misses--, db, key, -1);
    }

    /** Takes back the hit of a command that cannot use the value. */
    void forgetHit(int db, Key key) {
        sampled.count(Figure.HITS, hits--, db, key, -1);
    }

    void countExpired(int db, long record) {
        sampled.count(Figure.EXPIRATIONS, ++stats.expired, db, record);
    }

    /** Counts a change of a key as its use, under the policies that count nothing else. */
    void noteChange(int db, Key key) {
        long slot = evictor.policy().countsOnlyChanges() ? observe(db, key) : 0;
        if (slot != 0) {
            long value = Memory.getLong(slot);
            Index.setState(slot, value, evictor.onChange(Index.state(value)));
        }
    }

    /** Returns a key's eviction state, or -1 if the key is absent. */
    public int evictionState(int db, Key key) {
        long slot = locate(db, key);
        return slot == 0 ? -1 : Index.state(Memory.getLong(slot));
    }

    /**
     * Replaces a key's eviction state, for entries that come with an access history (RESTORE, snapshots). Does nothing
     * if the key is absent.
     */
    public void evictionState(int db, Key key, int state) {
        long slot = locate(db, key);
        if (slot != 0) {
            Index.setState(slot, Memory.getLong(slot), state);
        }
    }

    private void expire(int db, Key key, long record, long slot) {
        if (tags.isDead(record)) {
            sampled.outdated(db, key.hash());
            reporter.endedByTag(db, key.hash(), key.address(), key.length());
        }
        SsdTier tier = keyspace.ssd();
        if (tier != null && tier.isLost(record)) {
            if (!keyspace.mustStay(db, record)) {
                evict(db, key.hash(), slot);
            }
        } else if (keyspace.mayDelete() && keyspace.transactions().reserving(key.slot()) == null) {
            countExpired(db, record);
            remove(db, key.hash(), slot, Cause.EXPIRED);
        }
    }

    /**
     * Reports the deletion of an expired key that stays in memory because expiry is suspended. Call this before a
     * change that relies on the key's absence. Otherwise a replay would apply the change to the old value.
     */
    void reportExpired(int db, Key key) {
        long record = keyspace.sink() == null ? 0 : findDeadOrAlive(db, key);
        if (record != 0) {
            reporter.delete(db, key.hash(), record, Cause.EXPIRED);
        }
    }

    // ---- writing

    /**
     * Stores a value and replaces what the key had.
     *
     * @param value address of the value's bytes; a collection must be packed ({@link PackedValue}); they must not lie
     *     in this key's own record. A string is not copied if it lies in a chunk that is {@linkplain Offers on offer},
     *     at {@link Record#valueOffset}
     * @param expireAtMs Unix milliseconds or {@link Record#NEVER}
     * @return the record
     */
    public long set(int db, Key key, int type, int encoding, long value, int valueLength, long expireAtMs, long nowMs) {
        return store(db, key, type, encoding, value, valueLength, expireAtMs, 0, nowMs);
    }

    /**
     * Stores a value like {@link #set}, with an {@link Extension}. If one of its tags was invalidated meanwhile, the
     * key is deleted.
     *
     * @param extension address of the extension's bytes, which must not lie in this key's own record; 0 for none
     */
    public void setExtended(
            int db,
            Key key,
            int type,
            int encoding,
            long value,
            int valueLength,
            long expireAtMs,
            long extension,
            long nowMs) {
        long checked = extensions.checked(extension);
        store(db, key, type, encoding, value, valueLength, expireAtMs, checked, nowMs);
        fields.stored(db, key, type, checked);
        extensions.deleteIfInvalidated(db, key, checked);
    }

    /** Stores the plain value of a SET like {@link #setExtended}. */
    public void set(int db, Key key, Change set, long extension, long nowMs) {
        setExtended(db, key, set.type, set.encoding, set.value, set.valueLength, set.expireAtMs, extension, nowMs);
    }

    private long store(
            int db,
            Key key,
            int type,
            int encoding,
            long value,
            int valueLength,
            long expireAtMs,
            long extension,
            long nowMs) {
        if (Record.isCollectionType(type) && !CollectionHead.staysPacked(Kind.of(type), value, valueLength)) {
            return largeWriter.set(db, key, type, encoding, value, valueLength, expireAtMs, extension, nowMs);
        }
        if (type == Record.SORTED_SET && ShortScores.wouldFit(value, valueLength)) {
            int length = valueLength - ShortScores.savedBytes(value);
            long record = place(db, key, type, encoding, length, expireAtMs, extension, nowMs);
            ShortScores.shorten(value, Record.valueAddress(record));
            reporter.set(db, key, record, value, valueLength);
            return record;
        }
        long offered = valueLength >= Loans.BYTES_MIN && type == Record.STRING
                ? offered(key, value, valueLength, extension)
                : 0;
        long record = place(db, key, type, encoding, valueLength, expireAtMs, extension, offered, nowMs);

        try {
            // Report before the value is copied: the journal's atomic operation would have to wait for those writes.
            reporter.set(db, key, record, value, valueLength);
        } finally {
            if (offered == 0) {
                Memory.copy(value, Record.valueAddress(record), valueLength);
            }
        }
        compressed.written(db, key.hash(), record);
        return record;
    }

    /** Returns the chunk that a large value lies in, if it is on offer and can be the value's record; otherwise 0. */
    private long offered(Key key, long value, int valueLength, long extension) {
        long offset = Record.valueOffset(key.length(), valueLength);
        long size = offset + valueLength;
        boolean hasRoom = size + Extension.length(extension) <= Heap.roundUp(size);
        return hasRoom && heap.isOffered(value - offset, size) ? value - offset : 0;
    }

    /**
     * Stores a copy of a collection like {@link #setExtended}. Nodes of a large collection are copied as a whole.
     *
     * @param value collection of another key or of none; the caller holds the lock of its partition
     */
    public void setCollection(
            int db, Key key, int type, int encoding, Collection value, long expireAtMs, long extension, long nowMs) {
        if (!value.isLarge()) {
            long base = value.space().base();
            int length = value.space().length();
            setExtended(db, key, type, encoding, base, length, expireAtMs, extension, nowMs);
            return;
        }
        long checked = extensions.checked(extension);
        largeWriter.copy(db, key, type, encoding, value, expireAtMs, checked, nowMs);
        fields.stored(db, key, type, checked);
        extensions.deleteIfInvalidated(db, key, checked);
    }

    /** Replaces the value of a key's record by a copy of a collection, and keeps its expiry time and extension. */
    public void replaceCollection(int db, Key key, long found, int encoding, Collection by, long nowMs) {
        long record = compressed.inflate(db, key, found); // makes writers wait until the room is won back
        long extension = Record.extension(record);
        try (NativeBuffer copy = extension == 0 ? null : NativeBuffer.copyOf(Extension.toArray(extension))) {
            long kept = copy == null ? 0 : copy.address(); // the record is about to be freed
            setCollection(db, key, by.kind().number(), encoding, by, Record.expireAtMs(record), kept, nowMs);
        }
    }

    /**
     * Creates the key's new record, or reuses the old one if its memory has the right size. The caller writes the
     * value's bytes.
     */
    long place(int db, Key key, int type, int encoding, int valueLength, long expireAtMs, long extension, long nowMs) {
        return place(db, key, type, encoding, valueLength, expireAtMs, extension, 0, nowMs);
    }

    /** @param offered the chunk that becomes the record, or 0 */
    private long place(
            int db,
            Key key,
            int type,
            int encoding,
            int valueLength,
            long expireAtMs,
            long extension,
            long offered,
            long nowMs) {
        tags.add(key, extension);
        long slot = locate(db, key);
        Index index = databases.indexForWriting(db);
        long size = Record.sizeFor(key.length(), valueLength, expireAtMs) + Extension.length(extension);
        boolean hasExpiry = expireAtMs != Record.NEVER;
        long record;
        boolean isReused = false;
        if (slot == 0) {
            record = offered == 0 ? heap.allocate(size, Heap.RECORDS) : heap.adopt(offered, Heap.RECORDS);
            Record.write(record, type, encoding, key.address(), key.length(), valueLength, expireAtMs);
            Record.extend(record, Record.layout(record), extension);
            KeyClass keyClass = classes.of(db, record);
            int state =
                    evictor.onInsert(db, key.hash(), Heap.roundUp(size), nowMs, classes.isVolatile(record, keyClass));
            try {
                index.insert(key.hash(), record, state, expireAtMs);
            } catch (RuntimeException | Error e) {
                heap.free(record, Heap.RECORDS);
                throw e;
            }
            classes.added(db, record, keyClass);
            if (hasExpiry) {
                stats.volatileKeys[db]++;
                crawler.noteExpiry(expireAtMs);
            }
            reporter.added(db, key);
        } else {
            long value = Memory.getLong(slot);
            long old = Index.record(value);
            boolean hadExpiry = Record.hasExpiry(old);
            boolean isExpired = Record.isExpired(old, nowMs);
            if (isExpired) {
                countExpired(db, old);
            }
            reporter.overwriting(isExpired);
            if (offered == 0
                    && !index.isOwed(value)
                    && !LargeCollections.isLarge(old)
                    && !Record.hasTrailer(old)
                    && !Record.isLent(old)
                    && (Record.size(Record.layout(old)) == size || Heap.roundUp(size) == heap.capacity(old))) {
                record = old;
                isReused = true;
                classes.removing(db, old);
                Record.write(record, type, encoding, key.address(), key.length(), valueLength, expireAtMs);
            } else {
                record = offered == 0 ? heap.allocate(size, Heap.RECORDS) : heap.adopt(offered, Heap.RECORDS);
                Record.write(record, type, encoding, key.address(), key.length(), valueLength, expireAtMs);
                classes.removing(db, old);
                compressed.changing(key.hash(), old);
                discardValue(old);
                index.replaceRecord(slot, record);
                value = Memory.getLong(slot);
            }
            int state = evictor.onHit(Index.state(value), key.hash(), nowMs);
            Record.extend(record, Record.layout(record), extension);
            KeyClass keyClass = classes.of(db, record);
            classes.added(db, record, keyClass);
            Index.setState(slot, value, Evictor.withVolatile(state, classes.isVolatile(record, keyClass)));
            if (hasExpiry) {
                index.noteExpiry(key.hash(), expireAtMs);
                crawler.noteExpiry(expireAtMs);
            }
            stats.volatileKeys[db] += (hasExpiry ? 1 : 0) - (hadExpiry ? 1 : 0);
        }
        if (type == Record.EXPIRING_HASH) {
            fields.noteExpiry(db, key.hash(), 0); // they are still to be written: the crawler will see
        }
        if (!isReused || classes.hasShifted(keyspace.memory().publishStep())) {
            memory.publish();
        }
        return record;
    }

    /**
     * Copies a record to new memory, with another expiry time and a value length that is not smaller. Additional bytes
     * of the value are undefined. An offloaded or compressed value stays so.
     *
     * @param room surplus bytes for later growth
     * @return the new record
     */
    long rewrite(int db, Key key, long record, int valueLength, long expireAtMs, int room) {
        if (Record.isOffloaded(record)) {
            return offloaded.rewrite(db, key.hash(), record, expireAtMs, room);
        }
        if (Record.isCompressed(record)) {
            return compressed.rewrite(db, key.hash(), record, expireAtMs, room);
        }
        long layout = Record.layout(record);
        long target = allocateLike(record, valueLength, expireAtMs, room);
        Memory.copy(Record.valueAddress(record, layout), Record.valueAddress(target), Record.valueLength(layout));
        replace(db, key.hash(), record, target);
        return target;
    }

    /** Returns a new record with the type, encoding and extension of another. The caller writes the value's bytes. */
    long allocateLike(long record, int valueLength, long expireAtMs, int room) {
        long old = Record.layout(record);
        long extension = Record.extension(record, old);
        long size = Record.sizeFor(Record.keyLength(old), valueLength, expireAtMs) + Extension.length(extension);
        long target = heap.allocate(size + room, Heap.RECORDS);
        int type = Record.type(record);
        int encoding = Record.encoding(record);
        long layout = Record.write(
                target, type, encoding, Record.keyAddress(record, old), Record.keyLength(old), valueLength, expireAtMs);
        Record.extend(target, layout, extension);
        return target;
    }

    /** Replaces the key's record by another one and frees the old one. */
    void replace(int db, long hash, long record, long by) {
        classes.replace(db, databases.indexForWriting(db).locateRecord(hash, record), by);
        memory.publish();
    }

    /**
     * Sets or removes a key's expiry time.
     *
     * @param record result of {@link #find}, not 0
     * @param expireAtMs Unix milliseconds or {@link Record#NEVER}
     * @return the record
     */
    public long setExpiry(int db, Key key, long record, long expireAtMs) {
        Index index = databases.indexForWriting(db);
        boolean had = Record.hasExpiry(record);
        boolean has = expireAtMs != Record.NEVER;
        long layout = Record.layout(record);
        boolean isExtended = had && has && expireAtMs >= Record.expireAtMs(record, layout);
        long target = record;
        KeyClass before = had == has ? null : classes.of(db, record);
        if (index.isOwed(key.hash(), record) || !Record.setExpiryInPlace(record, layout, expireAtMs)) {
            target = rewrite(db, key, record, Record.valueLength(layout), expireAtMs, 0);
        } else {
            classes.reclassify(db, record, before);
        }
        if (had != has) {
            stats.volatileKeys[db] += has ? 1 : -1;
            classes.mark(index.locateRecord(key.hash(), target), classes.of(db, target));
        }
        if (has) {
            index.noteExpiry(key.hash(), expireAtMs);
            crawler.noteExpiry(expireAtMs);
        }
        reporter.setExpiry(db, key, target, isExtended);
        return target;
    }

    /** Reports that a command deletes a missing key. Values that clients are loading for it are out of date now. */
    public void outdate(int db, Key key) {
        sampled.outdated(db, key.hash());
        reporter.deleted(db, key.hash(), key.address(), key.length());
        KeyListener to = listener();
        if (to != null) {
            to.outdated(db, key.hash(), key.address(), key.length());
        }
    }

    /**
     * Reports that a client has declared a key changed, although its command has had no effect. The sink gets an effect
     * that changes nothing.
     */
    public void declareChange(int db, Key key, long nowMs) {
        long record = find(db, key, nowMs, Access.OBSERVE);
        if (record == 0) {
            outdate(db, key);
        }
        reporter.unchanged(db, key, record);
    }

    /** Tells replicas if a key is missing, see {@link WaitingPatterns#wasMissing}. Other regions do not hear of it. */
    public void reportIfMissing(int db, Key key) {
        if (findDeadOrAlive(db, key) == 0) {
            reporter.missing(db, key);
        }
    }

    /**
     * Makes changes that another region has made already. Journal and listeners learn that.
     *
     * @param changes must not unlock the partition
     */
    public void follow(Runnable changes) {
        reporter.by(Cause.REGION);
        try {
            changes.run();
        } finally {
            reporter.by(Cause.COMMAND);
        }
    }

    /**
     * Stores a missing value that a client has loaded from its database. Relays do not tell it to other regions.
     *
     * @param store must not unlock the partition
     */
    public void load(Runnable store) {
        reporter.isLoad(true);
        try {
            store.run();
        } finally {
            reporter.isLoad(false);
        }
    }

    /** Deletes a key, even an expired one. Returns false if there was none. */
    public boolean delete(int db, Key key) {
        return delete(db, key, Cause.COMMAND);
    }

    /** Deletes a key whose value is out of date, as another region has changed it. Returns false if there was none. */
    public boolean forget(int db, Key key) {
        return delete(db, key, Cause.REGION);
    }

    /** Removes a key, if it exists, as an eviction does: that says nothing of its value. */
    public void drop(int db, Key key) {
        sampled.dropped(db, key.hash());

        long slot = observe(db, key);
        if (slot != 0) {
            remove(db, key.hash(), slot, Cause.EVICTED);
        }
    }

    private boolean delete(int db, Key key, Cause cause) {
        long slot = locate(db, key);
        if (slot != 0) {
            remove(db, key.hash(), slot, cause);
        }
        return slot != 0;
    }

    void evict(int db, long hash, long slot) {
        if (classes.keepsState() && classes.of(db, Index.recordAt(slot)) == KeyClass.SHORT_LIVED) {
            stats.evictedShortLived++;
        }
        sampled.count(Figure.EVICTIONS, ++stats.evicted, db, Index.recordAt(slot));
        remove(db, hash, slot, Cause.EVICTED);
    }

    /** Reports a key's removal, removes it from the index and frees its record. */
    private void remove(int db, long hash, long slot, Cause cause) {
        long record = Index.recordAt(slot);
        reporter.delete(db, hash, record, cause);
        discardValue(record);
        takeOut(db, hash, slot);
    }

    /** Gives up what belongs to the value of a record that leaves the index. */
    void discardValue(long record) {
        if (Record.hasTrailer(record)) {
            compressed.count(record, -1);
            offloaded.count(record, -1);
        } else {
            collections.discard(record);
        }
    }

    /** Removes a key without a report, and leaves the nodes of its value alone. */
    void removeUnreported(int db, Key key, long record) {
        takeOut(db, key.hash(), databases.indexForWriting(db).locateRecord(key.hash(), record));
    }

    /** Removes an entry from the index and frees its record, but not its nodes. */
    private void takeOut(int db, long hash, long slot) {
        Index index = databases.indexForWriting(db);
        long value = Memory.getLong(slot);
        stats.volatileKeys[db] -= Record.hasExpiry(Index.record(value)) ? 1 : 0;
        classes.removing(db, Index.record(value));
        index.remove(hash, slot);
        index.release(value);
        memory.publish();
    }

    // ---- whole databases

    /** Takes a database's index away, to be freed in slices by {@link #freeDiscarded}. */
    void discard(int db) {
        reporter.replacing(db, db);
        Index index = databases.remove(db);
        if (index != null) {
            stats.volatileKeys[db] = 0;
            classes.discarded(db, index);
            changes += index.size();
            discarded.add(index, databases.size(), memory.snapshotBytes());
            if (databases.size() == 0) {
                evictor.clear();
            }
            memory.publishNow();
        }
    }

    /**
     * Frees a slice of what {@link #discard} left, as far as no snapshot has yet to walk it, and of the nodes that
     * large collections gave up.
     *
     * @return whether there is more to free now
     */
    public boolean freeDiscarded(int segments) {
        boolean more = discarded.free(segments);
        more |= collections.nodes().freeSome(segments > Integer.MAX_VALUE / NODES ? segments : NODES * segments);
        memory.publish();
        return more;
    }

    /** Whether a flush has left memory to be freed. Needs no lock. */
    public boolean hasDiscarded() {
        return !discarded.isEmpty();
    }

    /** Keys of discarded databases that are still to be freed. */
    public long discardedKeys() {
        return discarded.keys();
    }

    void swap(int a, int b) {
        reporter.replacing(a, b);
        databases.swap(a, b);
        stats.swap(a, b);
        classes.largest.swap(a, b);
        crawler.restart();
        tags.databasesSwapped();
        compressed.databasesSwapped();
        reporter.replaced(a, b);
    }

    // ---- upkeep

    /**
     * Updates the eviction state of some entries, so that old time stamps do not wrap around. One round over all
     * entries takes a minute.
     *
     * @param segments maximum number of segments to visit
     * @return whether the round goes on
     */
    public boolean sweepAges(int segments, long nowMs) {
        sweeper.run(segments, nowMs);
        return sweeper.isInRound();
    }

    /** Returns whether any key may have expired by this time. Needs no lock. */
    public boolean hasExpiredKeys(long atMs) {
        return crawler.isDue(atMs);
    }

    /** Returns the part of a snapshot's cut that is not saved yet, or null. */
    @Nullable PartitionCut cut() {
        return cut;
    }

    void cut(@Nullable PartitionCut to) {
        PartitionCut before = cut;
        if (before != null) {
            collections.nodes().closeView(before.view());
            before.holdNodes(0);
            tags.endCut();
        }
        if (to != null) {
            tags.beginCut();
        }
        cut = to;
    }

    /** Checks the whole partition. Throws AssertionError at the first broken invariant. */
    public void check() {
        PartitionCheck.check(this);
    }
}
