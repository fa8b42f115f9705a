package dev.torc.store;

import dev.torc.store.compression.Codec;
import dev.torc.store.compression.Dictionaries;
import dev.torc.store.compression.Dictionary;
import dev.torc.store.compression.Feedback;
import dev.torc.store.compression.HotBudget;
import dev.torc.store.compression.HotValues;
import dev.torc.store.compression.Samples;
import dev.torc.store.compression.StoredForm;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Transparent compression of cold strings, hashes and JSON documents. A keyspace has no such object until its
 * {@link CompressionStarter} needs one.
 *
 * <h2>The usual path</h2>
 *
 * By default, compression is active only while the data would nearly fill the memory in plain form. A write then stores
 * the plain value and adds its key to a {@link CompressionQueue}. A background thread calls {@link #work}, which
 * compresses queued values, {@linkplain DictionaryUpkeep replaces dictionaries}, and recompresses what earlier ones
 * hold. A read decompresses into a buffer and leaves the record as it is, and so does a small edit of a hash
 * ({@link HashDraft}).
 *
 * <p>One rule keeps compression from costing more than it saves: a value stays plain while it is {@linkplain HotValues
 * hot}. Colder entries are evicted for it if need be, but hot values are compressed before a write is refused. A
 * replica cannot evict, so its primary applies the rule for it ({@link SharedUses}).
 *
 * <h2>When memory is short</h2>
 *
 * The data may fit only in compressed form, so whatever brings it in must not run ahead:
 *
 * <ul>
 *   <li>Threads that load or replicate do the compression themselves ({@link #makeRoomForLoad}).
 *   <li>Imports, and writes that would be refused, wait while there is a {@linkplain #hasBacklog backlog}.
 *   <li>Other writes wait if values that await compression have taken their room ({@link #delaysWrite}). A lasting
 *       overload evicts instead, because a cache must not stall.
 * </ul>
 *
 * A receiver trains its own dictionary, which may be slightly worse than the sender's. If the data still does not fit,
 * it is <em>squeezed</em>: recompressed at a stronger level until it does, together with hot and skipped values.
 *
 * <p>A receiver does all this even with the mode NO if the data has a {@link CompressionNote}. If that came from
 * another server, it then behaves as with AUTO until the mode is set.
 *
 * <p>Thread-safe. Methods that compress take partition locks, so their caller must hold none.
 */
public final class Compression {
    /** The values of the setting {@code compression}. */
    public enum Mode {
        NO,
        /** Compresses while the data would nearly fill the memory in plain form. */
        AUTO,
        YES,
        /** For tests: every value is compressed before the next command, even if it is hot or grows. */
        FORCED
    }

    /** What the server provides. */
    public interface Host {
        Host NONE = new Host() {};

        /** Asks for calls of {@link #work} and {@link #tick} from now on. */
        default void start(Compression compression) {}

        /** Reports that the data stays plain, because zstd cannot be loaded. */
        default void cannotLoad(LinkageError cause) {}

        /** Asks for {@link #work} immediately, regardless of the CPU budget. */
        default void hurry() {}

        /** Runs a long task beside {@link #work}. There is at most one at a time. */
        default void execute(Runnable task) {
            task.run();
        }

        /** Whether {@link #work} has kept within its CPU budget lately. */
        default boolean keepsUp() {
            return false;
        }

        default long wallMs() {
            return 0;
        }

        /** Returns the CPU time of the calling thread. */
        default long threadCpuNs() {
            return 0;
        }
    }

    /** The figures of INFO. */
    public record Stats(
            long keys, long plainBytes, long storedBytes, long reads, long incompressible, long trainings, long cpuNs) {
        public double ratio() {
            return storedBytes <= 0 ? 1 : (double) plainBytes / storedBytes;
        }
    }

    /** Imports and hot values leave {@code maxmemory} divided by this free, so that they cause no eviction. */
    static final int HEADROOM_SHARE = 64;

    /** A transaction or script cannot wait halfway. Beyond this excess, it compresses what it has edited itself. */
    static final long MAX_INFLATED_EXCESS_BYTES = 64 << 20;

    /** Values that are merely used often take at most {@code maxmemory} divided by this. */
    private static final int FREQUENT_SHARE = 16;

    /** Automatic compression goes on until the plain data has left {@code maxmemory} divided by this more room. */
    private static final int HYSTERESIS_SHARE = 10;

    private static final int TICKS_PER_DECAY = 10;

    final Feedback feedback = new Feedback();

    /** The queues that have work, plus the steps that are running. */
    final AtomicInteger unfinished = new AtomicInteger();

    /** About how many plain bytes all queues hold. */
    final AtomicLong pendingBytes = new AtomicLong();

    final Keyspace keyspace;
    final HotBudget frequent = new HotBudget(_ -> frequentLimitBytes());
    final HotBudget costly = new HotBudget(this::costlyLimitBytes);
    private final CompressionNote note;
    private final KeyspaceMemory memory;
    private final Host host;
    private final Dictionaries dictionaries;
    private final DictionaryUpkeep upkeep;

    /** How much values that are not hot have grown by decompression, since the compressor last caught up. */
    private final AtomicLong inflatedBytes = new AtomicLong();

    private final AtomicInteger nextPartition = new AtomicInteger();
    private final AtomicLong incompressible = new AtomicLong();
    private final AtomicLong trainings = new AtomicLong();
    private final AtomicLong cpuNs = new AtomicLong();
    private volatile Mode mode;

    /** Whether partitions have queues. */
    private volatile boolean isActive;

    private volatile boolean isSqueezeDue;
    private volatile boolean isSqueezing;
    private volatile boolean isEvicting;

    /** Whether the last step saved enough to be worth waiting for. */
    private volatile boolean isProductive = true;

    /** How much data is left unevicted while there is a backlog, even beyond {@code maxmemory}. */
    private volatile long toleratedBytes;

    // How far the two passes over all partitions have come; null once they are complete.
    private volatile @Nullable IndexCursor recompression;
    private volatile @Nullable IndexCursor squeeze;

    private long ticks;
    private volatile long evictedKeys;

    Compression(Keyspace keyspace, Host host, CompressionNote note, boolean isAutomatic) {
        this.mode = isAutomatic ? Mode.AUTO : Mode.NO;
        this.keyspace = keyspace;
        this.memory = keyspace.memory();
        this.host = host;
        this.note = note;
        dictionaries = new Dictionaries(memory::chargeDictionaries);
        dictionaries.give(dictionaries.take()); // fails now if zstd cannot be loaded
        upkeep = new DictionaryUpkeep(this, host);
        squeeze = newPass();
        evictedKeys = evictedKeys();
    }

    public Mode mode() {
        return mode;
    }

    /** Values that are compressed already stay so, whatever the mode. */
    public void mode(Mode to) {
        mode = to;
        note.setInherited(false);
        tolerateExcess();
        activate(isOn());
    }

    /** Whether new values are compressed, because of the mode or because the data needs it. */
    public boolean isOn() {
        if (mode == Mode.YES || mode == Mode.FORCED) {
            return true;
        }
        long margin = isActive ? memory.maxmemory() / HYSTERESIS_SHARE : 0;
        return isAutomatic() && !memory.hasPlentyOfRoom(savedBytes() + margin);
    }

    private boolean isAutomatic() {
        return mode == Mode.AUTO || note.isInherited();
    }

    /** Begins automatic compression, because memory is about to run out. The next tick may be too late. */
    void start() {
        if (!isActive && isAutomatic()) {
            activate(true);
        }
    }

    long savedBytes() {
        return keyspace.sum(partition -> partition.compressed().plainBytes - partition.compressed().storedBytes);
    }

    /** Records in the journal whether the data is compressed. Call it after {@link #work}. */
    public void updateNote() {
        note.update(mode != Mode.NO);
    }

    /** Makes this server compress whatever would not fit in plain form, as if it had loaded compressed data. */
    public void inherit() {
        note.setInherited(true);
    }

    /** Prepares for importing so many bytes from a server whose {@link CompressionNote} has this number. */
    public void expectImport(long noteNumber, long bytes) {
        if (noteNumber != 0 && !memory.hasPlentyOfRoom(bytes)) {
            if (noteNumber == CompressionNote.ON) {
                note.setInherited(true);
            }
            if (!isActive) {
                activate(true);
            }
        }
    }

    /** Threads that race here leave all partitions as the last of them has asked. */
    private void activate(boolean on) {
        if (on && !isActive && keyspace.size() > 0) {
            upkeep.requestFirst();
        }
        isActive = on;
        keyspace.forEachPartition(partition -> {
            CompressedValues values = partition.compressed();
            if (isActive) {
                if (values.queue == null) {
                    values.queue = new CompressionQueue(this, partition);
                    values.queue.addPendingBytes(partition.memory().usedBytes());
                }
                values.queue.requestScan();
            } else if (values.queue != null) {
                values.queue.close();
                values.queue = null;
            }
        });
        host.hurry(); // it may be asleep for a whole tick
    }

    public Dictionaries dictionaries() {
        return dictionaries;
    }

    public Stats stats() {
        return new Stats(
                keyspace.sum(partition -> partition.compressed().keys),
                keyspace.sum(partition -> partition.compressed().plainBytes),
                keyspace.sum(partition -> partition.compressed().storedBytes),
                keyspace.sum(partition -> partition.compressed().reads),
                incompressible.get(),
                trainings.get(),
                cpuNs.get());
    }

    // ---- which values are compressed

    public boolean isForced() {
        return mode == Mode.FORCED;
    }

    boolean takesLength(int length) {
        return length <= StoredForm.MAX_LENGTH && length >= (isForced() ? 0 : StoredForm.MIN_LENGTH);
    }

    boolean keeps(int plainLength, int storedLength) {
        return StoredForm.isWorthwhile(plainLength, storedLength) || isForced();
    }

    boolean mayGrowToFreeDictionaries() {
        return memory.hasPlentyOfRoom(0) || dictionaries.count() > DictionaryUpkeep.MAX_DICTIONARIES / 2;
    }

    /**
     * Costly values may take whatever eviction can free, as they would without compression. Those that are not proven
     * stop at half of the cache, because a scan with two commands per key looks the same. A replica's primary evicts
     * for it.
     */
    private long costlyLimitBytes(boolean isProven) {
        if (memory.maxmemory() == 0) {
            return Long.MAX_VALUE;
        }
        long free = memory.maxmemory() - memory.usedBytes();
        long room = costly.bytes() + free - headroom();
        if (!memory.canEvict() && !keyspace.isHeld(Keyspace.Hold.REPLICA)) {
            return room;
        }
        return isProven ? room + memory.evictableBytes() : Math.max(room, (free + memory.evictableBytes()) / 2);
    }

    /**
     * On a replica, frequently read values leave room for the longest costly one, for which its primary has evicted.
     */
    private long frequentLimitBytes() {
        long limit = memory.maxmemory();
        if (limit == 0) {
            return Long.MAX_VALUE;
        }
        long spare =
                keyspace.isHeld(Keyspace.Hold.REPLICA) ? Math.max(0, StoredForm.MAX_LENGTH - headroom()) : headroom();
        long room = frequent.bytes() + limit - memory.usedBytes() - spare;
        return memory.canEvict() ? limit / FREQUENT_SHARE : Math.min(room, limit / FREQUENT_SHARE);
    }

    void tried(int length, boolean hasShrunk) {
        boolean wasResting = feedback.isResting();
        feedback.tried(length, hasShrunk);
        if (!hasShrunk) {
            incompressible.incrementAndGet();
        } else if (wasResting && !feedback.isResting()) {
            forEachQueue(CompressionQueue::scanIfSkipped);
        }
    }

    // ---- background work

    /** Does a piece of work, and returns whether more should follow immediately. One thread calls this. */
    public boolean work(LongSupplier random) {
        if (isSqueezeDue) {
            startSqueeze();
        }
        boolean isRetiring = upkeep.retireSome();
        boolean isAwaited = isActive && isInflated() && memory.isShortOf(headroom());
        return !isAwaited && upkeep.train(isActive, random) || isActive && compressSome(random) || isRetiring;
    }

    private boolean compressSome(LongSupplier random) {
        // Once the data fits, evictions are routine, and would use up whatever more a squeeze gains.
        if (isSqueezing && (squeeze == null || !memory.isShortOf(isEvicting ? 0 : 2 * headroom()))) {
            isSqueezing = false;
        }
        if (toleratedBytes != 0 && keyspace.mayDelete()) {
            toleratedBytes = hasBacklog() ? Math.min(toleratedBytes, memory.usedBytes() + headroom()) : 0;
        }
        long inflated = inflatedBytes.get(); // read first, because commands may be decompressing more
        if (compressQueued(isSqueezing && recompression == null && !isInflated())) {
            return true;
        }
        if (unfinished.get() == (upkeep.isTraining() ? 1 : 0)) {
            repay(inflated);
        }
        if (upkeep.train(true, random)) {
            return true;
        }
        if (isStalled()) {
            return false;
        }
        if (recompression instanceof IndexCursor cursor) {
            recompression = advance(cursor, false);
            return true;
        }
        if (isSqueezing && squeeze instanceof IndexCursor cursor) {
            squeeze = advance(cursor, true);
            return true;
        }
        return false;
    }

    void inflated(long growthBytes) {
        inflatedBytes.addAndGet(growthBytes);
    }

    private void repay(long bytes) {
        inflatedBytes.accumulateAndGet(bytes, (owed, paid) -> Math.max(0, owed - paid));
    }

    /** Takes the result of a step that has tried so many plain bytes. */
    void stepped(long triedBytes, long savedBytes) {
        isProductive = savedBytes >= triedBytes / 4;
        if (isEvicting) {
            repay(savedBytes); // the queues of an overloaded cache never drain
        }
    }

    /** Whether the rest of the backlog has to wait for a training or a snapshot. */
    public boolean isStalled() {
        return upkeep.isTraining() || awaitsSnapshot();
    }

    /** Whether some of the backlog has to wait until a snapshot has saved the values that were compressed last. */
    private boolean awaitsSnapshot() {
        return unfinished.get() > 0
                && keyspace.sum(partition ->
                                partition.compressed().queue instanceof CompressionQueue queue && queue.isStalled()
                                        ? 1
                                        : 0)
                        > 0;
    }

    /** Runs once per second, on the thread that calls {@link #work}. */
    public void tick() {
        boolean decays = ++ticks % TICKS_PER_DECAY == 0;
        boolean isCrowded = frequent.takeCrowded();
        forEachQueue(queue -> queue.tick(decays, isCrowded));
        keyspace.forEachPartition(partition -> partition.compressed().releaseBuffer());
        dictionaries.freeUnused();
        long evicted = evictedKeys();
        isEvicting = evicted > evictedKeys;
        evictedKeys = evicted;
        upkeep.tick();
        if (!isActive && isOn()) {
            activate(true);
        } else if (isActive && !isOn() && !hasBacklog() && !keyspace.isHeld(Keyspace.Hold.LOADING)) {
            activate(false);
        }
    }

    /** Compresses all queued values on the calling thread. */
    public void drain() {
        while (compressQueued(false)) {
            Thread.onSpinWait();
        }
    }

    /** Runs one step in the next partition that has work. Returns false if none has. */
    private boolean compressQueued(boolean isStrong) {
        for (int i = 0, first = nextPartition.get(); i < keyspace.partitions() && unfinished.get() > 0; i++) {
            Partition partition = keyspace.partition((first + i) % keyspace.partitions());
            if (partition.compressed().queue instanceof CompressionQueue queue && queue.isReady()) {
                nextPartition.set(partition.number() + 1);
                withCodec((dictionary, codec) ->
                        partition.runLocked(new CompressionStep(this, partition, dictionary, codec, isStrong)::run));
                return true;
            }
        }
        return false;
    }

    private IndexCursor newPass() {
        return new IndexCursor(keyspace.partition(0), keyspace.databases());
    }

    /** Queues some values for recompression. Returns where the pass continues, or null at its end. */
    private @Nullable IndexCursor advance(IndexCursor cursor, boolean isStrong) {
        Partition partition = cursor.partition();
        LongPredicate isWanted = record -> CompressionStep.isImprovable(record, dictionaries.current(), isStrong);
        if (partition.callLocked(() ->
                partition.compressed().queue instanceof CompressionQueue queue && queue.refill(cursor, isWanted))) {
            return cursor;
        }
        return cursor.nextPartition(keyspace);
    }

    /** Called after each training, with no lock held. */
    void trained(boolean hasNewDictionary) {
        trainings.incrementAndGet();
        squeeze = newPass();
        if (hasNewDictionary) {
            recompression = newPass();
            forEachQueue(CompressionQueue::requestScan);
        }
    }

    /** Lends a codec and the current dictionary. Takes no partition lock. */
    void withCodec(BiConsumer<Dictionary, Codec> task) {
        long startNs = host.threadCpuNs();
        Codec codec = dictionaries.take();
        Dictionary dictionary = dictionaries.retainCurrent();
        unfinished.incrementAndGet();
        try {
            task.accept(dictionary, codec);
        } finally {
            unfinished.decrementAndGet();
            dictionary.release();
            dictionaries.give(codec);
            cpuNs.addAndGet(host.threadCpuNs() - startNs);
        }
    }

    private void forEachQueue(Consumer<CompressionQueue> action) {
        keyspace.forEachPartition(partition -> {
            if (partition.compressed().queue instanceof CompressionQueue queue) {
                action.accept(queue);
            }
        });
    }

    /** Notes that a base snapshot has brought the current dictionary, so that none needs to be trained soon. */
    public void dictionariesLoaded() {
        dictionaries.saved(dictionaries.trainingTimes());
        feedback.adopted((long) dictionaries.current().bytes().length * Samples.BYTES_PER_DICTIONARY_BYTE, 0.5);
    }

    /** Called with all partitions locked, after a flush has left no key. */
    void flushedAll() {
        dictionaries.forget();
        feedback.clear();
        isEvicting = false;
        evictedKeys = evictedKeys();
    }

    private long evictedKeys() {
        return keyspace.sum(partition -> partition.stats().evicted);
    }

    // ---- when memory is short

    /** Whether work is waiting that may free memory. */
    public boolean hasBacklog() {
        return isSqueezeDue
                || isActive
                        && (feedback.isTrainingDue() || unfinished.get() > 0 || isSqueezing || recompression != null);
    }

    /** Whether new work is rare and can wait for the next {@link #tick}, because it is off or hardly saves anything. */
    public boolean isQuiet() {
        return !isActive || feedback.isResting();
    }

    /** Lifts the CPU budget for a moment, because a client waits. */
    public void hurry() {
        host.hurry();
    }

    /**
     * Whether an import of so many bytes should wait for compression. It does not in a cache that is evicting anyway,
     * where other writers would take the room.
     */
    public boolean delaysImport(long bytes) {
        if (!isActive
                || isEvicting
                || !memory.isShortOf(bytes + (memory.evictionPolicy().evicts() ? headroom() : 0))) {
            return false;
        }
        if (!hasBacklog()) {
            requestSqueeze();
        }
        return hasBacklog();
    }

    public boolean hasHotValues() {
        return frequent.bytes() + costly.bytes() > 0;
    }

    /** Returns the plain size of the values that are hot or await compression. */
    long compressibleBytes() {
        return frequent.bytes() + costly.bytes() + pendingBytes.get();
    }

    /** Queues the hot values for compression, because there is no other way to get room. */
    public void recallHotValues() {
        if (hasHotValues()) {
            forEachQueue(CompressionQueue::addHot);
        }
    }

    private boolean isInflated() {
        return memory.maxmemory() != 0 && inflatedBytes.get() > headroom();
    }

    /** Whether a write of so many bytes should wait for compression instead of evicting. */
    public boolean delaysWrite(long bytes) {
        return holdsRoom() && memory.isShortOf(bytes + headroom());
    }

    /**
     * Whether values that await compression take a notable part of the memory. Those that commands have decompressed
     * always count, but new ones only while the compressor is quick to win their room back.
     */
    private boolean holdsRoom() {
        if (!isActive || unfinished.get() == 0) {
            return false;
        }
        return isInflated() && !(isEvicting && awaitsSnapshot())
                || pendingBytes.get() > headroom() && isProductive && host.keepsUp() && !awaitsSnapshot();
    }

    /**
     * Compresses on the calling thread while a load or a replica's data exceeds the limit. A replica of a full cache is
     * often slightly above it, which matters only once it is promoted.
     */
    void makeRoomForLoad() {
        if (isForced()) {
            drain();
        }
        long excess = keyspace.isHeld(Keyspace.Hold.LOADING) ? 0 : headroom();
        if (keyspace.mayDelete() || !memory.isShortOf(-excess)) {
            return;
        }
        if (!isActive) {
            activate(true);
        }
        compressDownTo(excess);
        if (hasHotValues() && memory.isShortOf(-2 * excess)) {
            recallHotValues();
            compressDownTo(excess);
        }
        toleratedBytes = memory.usedBytes() + headroom();
        if (memory.isShortOf(-excess) && !feedback.isResting()) {
            requestSqueeze();
        }
    }

    /** Trying all values of an incompressible cache would hold up its load, so a small excess is left for later. */
    private void compressDownTo(long excess) {
        while (memory.isShortOf(-excess)
                && (isProductive || memory.isShortOf(-4 * headroom()))
                && compressQueued(false)) {
            Thread.onSpinWait();
        }
    }

    /** Called before a restarted or promoted server may evict. Takes no lock. */
    void loadEnded() {
        if ((isActive || note.isPresent()) && memory.isShortOf(headroom() / 4)) {
            tolerateExcess();
            isSqueezeDue = true;
            host.hurry();
        }
    }

    /** A squeeze runs at most once for each training, because another one would gain little. */
    private void requestSqueeze() {
        if (!isSqueezing && squeeze != null) {
            isSqueezeDue = true;
        }
    }

    private void startSqueeze() {
        if (!isActive) {
            activate(true);
        }
        forEachQueue(CompressionQueue::addHotAndSkipped);
        if (squeeze == null) {
            squeeze = newPass();
        }
        isSqueezing = true;
        isSqueezeDue = false;
    }

    /** Lets compression, rather than eviction, deal with the data that is there now. */
    void tolerateExcess() {
        toleratedBytes = memory.usedBytesNow() + Math.max(headroom(), memory.usedBytes() / HEADROOM_SHARE);
    }

    /** Like {@link #tolerateExcess}, for memory that compression itself is about to take. */
    void tolerateGrowth(long bytes) {
        long tolerated = Math.min(memory.usedBytes(), Math.max(memory.maxmemory(), toleratedBytes));
        toleratedBytes = Math.max(toleratedBytes, tolerated + bytes + headroom());
    }

    /** Whether data beyond the limit should be left to compression. A command still evicts as much as it adds. */
    boolean willRemoveExcess() {
        return (memory.usedBytes() <= toleratedBytes && hasBacklog() || holdsRoom())
                && memory.mayFitCompressed(memory.maxmemory());
    }

    private long headroom() {
        return memory.maxmemory() / HEADROOM_SHARE;
    }
}
