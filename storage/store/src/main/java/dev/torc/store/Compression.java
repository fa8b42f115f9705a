package dev.torc.store;

import dev.torc.store.compression.Codec;
import dev.torc.store.compression.Dictionaries;
import dev.torc.store.compression.Dictionary;
import dev.torc.store.compression.Feedback;
import dev.torc.store.compression.HotBudget;
import dev.torc.store.compression.HotValues;
import dev.torc.store.compression.Samples;
import dev.torc.store.compression.StoredForm;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Transparent compression of cold strings, hashes and JSON documents. A keyspace has no such object until compression
 * is first used.
 *
 * <h2>The usual path</h2>
 *
 * A write stores the plain value and adds its key to a {@link CompressionQueue}. A background thread calls
 * {@link #work}, which compresses queued values unless they are {@linkplain HotValues hot}, trains dictionaries, and
 * recompresses what earlier dictionaries hold. A read decompresses into a buffer and leaves the record as it is. Values
 * that are accessed in parts stay plain while there is room ({@link Inflation}). Without room, a small edit leaves a
 * hash compressed ({@link HashDraft}).
 *
 * <h2>When memory is short</h2>
 *
 * The data may fit only in compressed form, so whatever brings it in must not run ahead:
 *
 * <ul>
 *   <li>Threads that load or replicate do the compression themselves ({@link #makeRoomForLoad}).
 *   <li>Imports, and writes that would be refused, wait while there is a {@linkplain #hasBacklog backlog}.
 *   <li>Writes wait if decompressed values have taken their room ({@link #delaysWrite}).
 *   <li>Other writes evict as usual, because a cache must not stall.
 * </ul>
 *
 * A receiver trains its own dictionary, which may be slightly worse than the sender's. If the data still does not fit,
 * it is <em>squeezed</em>: recompressed at a stronger level until it does, together with hot and skipped values.
 *
 * <p>A receiver does all this even with the mode NO if the data has a {@link CompressionNote}. Until the mode is set,
 * it then compresses whenever the data would not fit in plain form.
 *
 * <p>Thread-safe. Methods that compress take partition locks, so their caller must hold none.
 */
public final class Compression {
    /** The values of the setting {@code compression}. */
    public enum Mode {
        NO,
        YES,
        /** For tests: every value is compressed before the next command, even if it is hot or grows. */
        FORCED
    }

    /** What the server provides. */
    public interface Host {
        Host NONE = new Host() {};

        /** Asks for calls of {@link #work} and {@link #tick} from now on. */
        default void start(Compression compression) {}

        /** Asks for {@link #work} immediately, regardless of the CPU budget. */
        default void hurry() {}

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

    private static final int MAX_DICTIONARIES = 16;
    private static final int TICKS_PER_DECAY = 10;

    final Feedback feedback = new Feedback();

    /** The queues that have work, plus the steps that are running. */
    final AtomicInteger unfinished = new AtomicInteger();

    /** Whether values have become plain because they are hot, since {@link #recallHotValues}. */
    volatile boolean hasInflatedHot;

    final Keyspace keyspace;
    final Inflation inflation;
    final HotBudget hotBudget;
    private final CompressionNote note;
    private final KeyspaceMemory memory;
    private final Host host;
    private final Dictionaries dictionaries;
    private final AtomicInteger nextPartition = new AtomicInteger();
    private final AtomicLong incompressible = new AtomicLong();
    private final AtomicLong trainings = new AtomicLong();
    private final AtomicLong cpuNs = new AtomicLong();
    private volatile Mode mode = Mode.NO;

    /** Whether partitions have queues. With the mode NO they do only while the data would not fit otherwise. */
    private volatile boolean isActive;

    private volatile boolean isSqueezeDue;
    private volatile boolean isSqueezing;
    private volatile boolean isEvicting;

    /** How much data is left unevicted while there is a backlog, even beyond {@code maxmemory}. */
    private volatile long toleratedBytes;

    // How far the two passes over all partitions have come; null once they are complete.
    private volatile @Nullable IndexCursor recompression;
    private volatile @Nullable IndexCursor squeeze;

    private long ticks;
    private volatile long evictedKeys;

    Compression(Keyspace keyspace, Host host) {
        this.keyspace = keyspace;
        this.memory = keyspace.memory();
        this.host = host;
        this.inflation = new Inflation(keyspace);
        this.hotBudget = new HotBudget(memory::maxmemory);
        this.note = keyspace.compressionNote();
        dictionaries = new Dictionaries(memory::chargeDictionaries);
        dictionaries.give(dictionaries.take()); // fails now if zstd cannot be loaded
        squeeze = newPass();
        evictedKeys = evictedKeys();
    }

    public Mode mode() {
        return mode;
    }

    /** Strings that are compressed already stay so, whatever the mode. */
    public void mode(Mode to) {
        mode = to;
        note.setInherited(false);
        tolerateExcess();
        activate(to != Mode.NO);
    }

    /** Whether new values are compressed, because of the mode or because inherited data needs it. */
    public boolean isOn() {
        return mode != Mode.NO || note.isInherited() && !memory.hasPlentyOfRoom(savedBytes());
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

    private void activate(boolean on) {
        isActive = on;
        keyspace.forEachPartition(partition -> {
            CompressionQueue queue = partition.compressed().queue;
            if (isActive || mode != Mode.NO) {
                isActive = true;
                partition.compressed().queue = queue == null ? new CompressionQueue(this, partition) : queue;
                partition.compressed().queue.requestScan();
            } else if (queue != null) {
                queue.close();
                partition.compressed().queue = null;
            }
        });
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
        return memory.hasPlentyOfRoom(0) || dictionaries.count() > MAX_DICTIONARIES / 2;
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
        if (!isActive) {
            return false;
        }
        if (inflation.isScanUrgent()) {
            scanForDeferred();
        }
        if (isSqueezing && (squeeze == null || !memory.isShortOf(2 * headroom()))) {
            isSqueezing = false;
        }
        if (toleratedBytes != 0 && keyspace.mayDelete()) {
            toleratedBytes = hasBacklog() ? Math.min(toleratedBytes, memory.usedBytes() + headroom()) : 0;
        }
        if (isInflated() && memory.isShortOf(headroom())) { // writers are waiting, so training comes later
            if (compressQueued(false)) {
                return true;
            }
            queuesDrained();
        }
        if (feedback.isTrainingDue()) {
            withCodec((dictionary, codec) -> train(dictionary, codec, random));
            return true;
        }
        if (compressQueued(isSqueezing && recompression == null)) {
            return true;
        }
        queuesDrained();
        if (awaitsSnapshot()) {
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

    private void queuesDrained() {
        long bytes = inflation.bytes(); // read first, because commands may be decompressing more
        if (unfinished.get() == 0) {
            inflation.repay(bytes);
        }
    }

    /** The queues of an overloaded cache never drain, so there any saving makes up for decompressed values. */
    void reclaimed(long bytes) {
        if (isEvicting) {
            inflation.repay(bytes);
        }
    }

    /** Whether some of the backlog has to wait until a snapshot has saved the values that were compressed last. */
    public boolean awaitsSnapshot() {
        return unfinished.get() > 0
                && keyspace.sum(partition ->
                                partition.compressed().queue instanceof CompressionQueue queue && queue.isStalled()
                                        ? 1
                                        : 0)
                        > 0;
    }

    private void scanForDeferred() {
        unfinished.incrementAndGet(); // the backlog must not seem empty in between
        try {
            inflation.scanRequested();
            forEachQueue(CompressionQueue::requestScan);
        } finally {
            unfinished.decrementAndGet();
        }
    }

    /** Runs once per second, on the thread that calls {@link #work}. */
    public void tick() {
        boolean isCrowded = hotBudget.takeCrowded();
        boolean decays = ++ticks % TICKS_PER_DECAY == 0 || isCrowded;
        forEachQueue(queue -> queue.tick(decays));
        keyspace.forEachPartition(partition -> partition.compressed().releaseBuffer());
        dictionaries.freeUnused();
        long evicted = evictedKeys();
        isEvicting = evicted > evictedKeys;
        evictedKeys = evicted;
        if (inflation.tick(hasBacklog())) {
            scanForDeferred();
        }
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
        int next = partition.number() + 1;
        return next < keyspace.partitions() ? new IndexCursor(keyspace.partition(next), keyspace.databases()) : null;
    }

    private void train(Dictionary current, Codec codec, LongSupplier random) {
        int flushes = keyspace.flushes();
        squeeze = newPass();
        try (DictionaryTraining training = new DictionaryTraining(keyspace, codec)) {
            Optional<DictionaryTraining.Result> better =
                    dictionaries.count() < MAX_DICTIONARIES ? training.run(current, random) : Optional.empty();
            trainings.incrementAndGet();
            synchronized (dictionaries) {
                if (better.isEmpty() || keyspace.flushes() != flushes) {
                    feedback.rejected(keyspace.flushes() == flushes ? training.sampleBytes() : 0);
                    return;
                }
                // The dictionary takes its memory before it saves any.
                toleratedBytes = Math.max(
                        toleratedBytes,
                        Math.min(memory.usedBytes(), Math.max(memory.maxmemory(), toleratedBytes))
                                + Dictionary.memoryBytes(better.get().dictionary().length)
                                + headroom());
                dictionaries.add(better.get().dictionary()).release();
                feedback.adopted(training.sampleBytes(), better.get().misfitShare());
            }
        }
        recompression = newPass();
        forEachQueue(CompressionQueue::requestScan);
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
                        && (inflation.isScanUrgent()
                                || feedback.isTrainingDue()
                                || unfinished.get() > 0
                                || isSqueezing
                                || recompression != null);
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
        if (!isActive && note.isInherited() && !memory.hasPlentyOfRoom(bytes)) {
            activate(true); // the next tick may be too late
        }
        if (!isActive
                || isEvicting
                || !memory.isShortOf(bytes + (memory.evictionPolicy().evicts() ? headroom() : 0))) {
            return false;
        }
        inflation.recall();
        if (!hasBacklog()) {
            requestSqueeze();
        }
        return hasBacklog();
    }

    /** Queues hot values for compression if a write needs their room, in a cache that has held all its keys. */
    public void recallHotValues(long bytes) {
        if (hasInflatedHot && evictedKeys == 0 && memory.isShortOf(bytes + headroom() / 4) && evictedKeys() == 0) {
            forEachQueue(CompressionQueue::addHotAndSkipped);
            inflation.add(2 * headroom()); // makes writers wait, however few the values are
            hasInflatedHot = false;
        }
    }

    /** Whether so much was decompressed that {@link #delaysWrite} may apply. */
    public boolean isInflated() {
        return isActive && memory.maxmemory() != 0 && inflation.bytes() > headroom();
    }

    /**
     * Whether a write to an {@linkplain #isInflated inflated} cache should wait for compression instead of evicting.
     */
    public boolean delaysWrite(long bytes) {
        if (!memory.isShortOf(bytes + headroom())) {
            return false;
        }
        inflation.recall();
        return hasPlainBacklog() && !(isEvicting && awaitsSnapshot());
    }

    /** Compresses on the calling thread while a load or a replica's data exceeds the limit. */
    void makeRoomForLoad() {
        if (isForced()) {
            drain();
        }
        boolean mustFit = isActive || note.isPresent() || keyspace.isHeld(Keyspace.Hold.LOADING);
        if (keyspace.mayDelete() || !memory.isShortOf(mustFit ? 0 : -headroom())) {
            return;
        }
        if (!isActive) {
            activate(true);
        }
        if (inflation.isScanUrgent()) {
            scanForDeferred();
        }
        while (memory.isShortOf(0) && compressQueued(false)) {
            Thread.onSpinWait();
        }
        toleratedBytes = memory.usedBytes() + headroom();
        if (memory.isShortOf(0) && !feedback.isResting()) {
            requestSqueeze();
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

    /** Whether data beyond the limit should be left to compression. A command still evicts as much as it adds. */
    boolean willRemoveExcess() {
        return memory.usedBytes() <= toleratedBytes && hasBacklog() || isInflated() && hasPlainBacklog();
    }

    /** Like {@link #hasBacklog}, but without training and recompression that have yet to start. */
    private boolean hasPlainBacklog() {
        return inflation.isScanUrgent() || unfinished.get() > 0;
    }

    private long headroom() {
        return memory.maxmemory() / HEADROOM_SHARE;
    }
}
