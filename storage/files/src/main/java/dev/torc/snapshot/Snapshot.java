package dev.torc.snapshot;

import dev.torc.memory.MemoryRange;
import dev.torc.snapshot.rdb.RdbWriter;
import dev.torc.store.Cut;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.SsdTier;
import dev.torc.store.notes.Notes;
import dev.torc.store.ssd.OffloadedStringReader;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Saves the data of a keyspace as it is at the moment of {@link #begin}, while commands go on. The result is an RDB
 * file or an {@link EntryFile}.
 *
 * <p><b>Steps.</b> Call {@link #begin} with all partitions locked: this moment is the cut. Then any threads call
 * {@link #copy}, which copies a slice of the records under their partition's lock. Any threads call {@link #serialise},
 * which encodes, compresses and sums the copies. One thread calls {@link #write} until the file is complete.
 * {@link #cancel} ends a snapshot early, also after a failure.
 *
 * <p><b>Memory.</b> Copies and encoded bytes use a fixed number of blocks. When all are in use, the walk pauses and
 * {@code copy} does nothing. A command that changes a record ahead of the walk neither waits nor copies: the snapshot
 * takes over the old record ({@link Cut}) and saves it first. To keep these old records few, call {@link #hasRoom}
 * before commands that write, and delay them while it returns false. Values too long for a block are written from where
 * they lie in memory.
 */
public final class Snapshot {
    /** Total size in bytes of all blocks, those for copies included. */
    static final long BUFFER_BYTES = 16 << 20;

    /**
     * Commands that write should wait once the old records exceed this many bytes. The limit is higher if the
     * snapshot's whole extra memory stays below a twentieth of the data.
     */
    static final long RETIRED_BYTES = 32 << 20;

    private static final int DATA_PER_EXTRA = 20;

    /** Writers check the limit before they write, so they may exceed it by about this many bytes. */
    private static final long EXTRA_SLACK = 4 << 20;

    /** Once old records exceed the limit divided by this, the partition that holds most of them is copied first. */
    private static final int RETIRED_FIRST = 8;

    /**
     * Waiting writers go on once old records are below the limit by at least the limit divided by this. Waking them one
     * by one would cost more than their writes.
     */
    private static final int RETIRED_LET_IN = 32;

    /** {@link #copyIfFree} tries to lock at most this many partitions. */
    private static final int LOCK_TRIES = 4;

    /**
     * Maximum number of {@link Copies}, each of one block. A thread needs some milliseconds to serialise them all, so
     * it need not wait for the walk.
     */
    private static final int COPIES_MAX = 16;

    /**
     * Options of the file.
     *
     * @param asEntries whether it is an {@link EntryFile}, which always has checksums
     * @param compress {@code rdbcompression}
     * @param checksum {@code rdbchecksum}
     * @param aux fields about the file, in order: {@code redis-ver}, {@code ctime} …
     */
    public record Options(boolean asEntries, boolean compress, boolean checksum, Map<String, String> aux) {
        /** Creates the options of an RDB file. */
        public Options(boolean compress, boolean checksum, Map<String, String> aux) {
            this(false, compress, checksum, aux);
        }
    }

    /** Result of {@link #write}. */
    public enum Written {
        /** A block was written, and more may be ready. */
        SOME,
        /** Nothing can be written until more records are serialised. */
        NOTHING_YET,
        /** The file is complete. */
        ALL
    }

    private final Keyspace keyspace;
    private final Options options;
    private final long cutMs;
    private final long keysAtCut;
    private final long retiredMax;
    private final BlockQueue blocks;
    private final SnapshotCompression compression;
    private final Encoder file;

    /** Finishes the first and the last blocks, on the thread that writes the file. */
    private final BlockFinisher finisher;

    private final Cut cut;

    /** The SSD that keeps its values until the snapshot ends, or null. */
    private final @Nullable SsdTier tier;

    /** Whether {@link #tier} may drop values again. */
    private boolean released;

    private final AtomicLong saved = new AtomicLong();
    private final LongAdder leftOut = new LongAdder();
    private final AtomicLong bytesWritten = new AtomicLong();

    /**
     * Numbers of partitions that are not fully copied and that no thread is copying now. This object's lock guards all
     * fields from here to {@link #unfinished}.
     */
    private final ArrayDeque<Integer> waiting = new ArrayDeque<>();

    private final ArrayDeque<Copies> unused = new ArrayDeque<>();
    private final ArrayDeque<Copies> copied = new ArrayDeque<>();
    private final ArrayDeque<BlockWriter> idle = new ArrayDeque<>();
    private int copies;
    private int copying;
    private int serialising;
    private boolean closed;

    /** Number of partitions that are not fully copied. */
    private int unfinished;

    private volatile boolean walkComplete;
    private volatile boolean writesWait;
    private volatile @Nullable Throwable failure;

    private Snapshot(Keyspace keyspace, Options options, long nowMs) {
        this.keyspace = keyspace;
        this.options = options;
        this.cutMs = nowMs;
        this.keysAtCut = keyspace.size() + keyspace.size(keyspace.hidden());
        this.retiredMax =
                Math.max(RETIRED_BYTES, keyspace.memory().usedBytes() / DATA_PER_EXTRA - BUFFER_BYTES - EXTRA_SLACK);
        this.blocks = new BlockQueue(keyspace.pages(), (int) (BUFFER_BYTES / Block.BYTES));
        this.compression = new SnapshotCompression(keyspace, options.asEntries);
        this.file = options.asEntries
                ? new EntryEncoder(keyspace, options, compression)
                : new FileEncoder(keyspace.pages(), keyspace.ssd(), options, leftOut);
        this.finisher = new BlockFinisher(keyspace.pages(), options);
        this.cut = new Cut(keyspace);
        this.tier = keyspace.ssd();
        if (tier != null) {
            tier.hold(); // the values stay readable until the snapshot ends
        }
        this.unfinished = keyspace.partitions();
        for (int p = 0; p < unfinished; p++) {
            waiting.add(p);
        }
    }

    /**
     * Begins a snapshot of the current data. The caller holds the locks of all partitions.
     *
     * @throws IllegalStateException if another snapshot is under way
     */
    public static Snapshot begin(Keyspace keyspace, Options options, long nowMs) {
        Snapshot snapshot = new Snapshot(keyspace, options, nowMs);
        if (!options.asEntries) {
            snapshot.writeHead();
        }
        return snapshot;
    }

    private void writeHead() {
        try {
            Block head = Objects.requireNonNull(blocks.take());
            RdbWriter rdb = new RdbWriter(false).to(head.address, head.room());
            rdb.header();
            options.aux.forEach(rdb::aux);
            compression.facts().forEach(rdb::aux);
            rdb.aux(RdbLoader.HAS_ORIGINS, "1");
            for (int db = 0; db < keyspace.databases(); db++) {
                if (keyspace.size(db) > 0) {
                    rdb.selectDb(db);
                    rdb.resizeDb(keyspace.size(db), keyspace.volatileKeys(db));
                }
            }
            head.used = (int) (rdb.position() - head.address);
            for (Notes.Note note : keyspace.invalidations().notesOfSnapshot()) {
                if (head.room() < note.text().length() + 2 * RdbWriter.ITEM_ROOM) {
                    blocks.seal(head);
                    head = blocks.takeRegardless();
                }
                rdb.to(head.address + head.used, head.room()).note(note);
                head.used = (int) (rdb.position() - head.address);
            }
            blocks.seal(head);
        } catch (RuntimeException e) {
            failure = e; // no cleanup here, as the caller holds all locks: cancel undoes the cut
        }
    }

    // ---- the walk

    /**
     * Copies a slice of records for {@link #serialise}. Any thread may call this while it holds no partition's lock.
     * One partition is locked meanwhile, for about a microsecond a record.
     *
     * @param budget approximate number of bytes of records to copy
     * @return number of bytes copied, or -1 if nothing can be copied now: all records are copied, no memory for copies
     *     is free, or other threads work on the rest
     */
    public long copy(long budget) {
        return copy(budget, true);
    }

    /** Copies a slice like {@link #copy}, but skips partitions that are locked instead of waiting for them. */
    public long copyIfFree(long budget) {
        return copy(budget, false);
    }

    private long copy(long budget, boolean waits) {
        Copies to;
        int number = -1;
        synchronized (this) {
            if (!closed && failure() == null && !unused.isEmpty()) {
                number = waits ? nextPartition() : nextFreePartition();
            }
            if (number < 0) {
                return -1;
            }
            to = unused.pop();
            copying++;
        }
        if (waits) {
            keyspace.partition(number).lock();
        }
        return copy(number, budget, to);
    }

    /**
     * Returns the partition to copy next, or -1. Partitions take turns, unless old records use much memory: then the
     * one that holds most of them comes first.
     */
    private int nextPartition() {
        if (cut.heldBytes() < retiredMax / RETIRED_FIRST) {
            Integer next = waiting.poll();
            return next == null ? -1 : next;
        }
        int fullest = -1;
        for (int each : waiting) {
            if (fullest < 0 || cut.heldBytes(each) > cut.heldBytes(fullest)) {
                fullest = each;
            }
        }
        waiting.removeFirstOccurrence(fullest);
        return fullest;
    }

    /** Locks the next partition that is free and returns its number, or -1 if there is none. */
    private int nextFreePartition() {
        for (int i = 0; i < LOCK_TRIES; i++) {
            int number = nextPartition();
            if (number < 0 || keyspace.partition(number).tryLock()) {
                return number;
            }
            waiting.addLast(number);
        }
        return -1;
    }

    /** Copies from a locked partition and unlocks it. */
    private long copy(int number, long budget, Copies to) {
        Cut.Step outcome = Cut.Step.MORE;
        long bytes = 0;
        try {
            outcome = cut.step(number, budget, to);
            Cut.Large large = cut.large(number);
            if (large != null) {
                to.append(large);
            }
            bytes = to.bytes();
        } catch (RuntimeException | Error e) {
            failure = e;
        } finally {
            keyspace.partition(number).unlock();
        }
        finishCopy(number, to, outcome);
        return bytes;
    }

    private synchronized void finishCopy(int number, Copies to, Cut.Step outcome) {
        copying--;
        switch (outcome) {
            case MORE ->
                waiting.addLast(
                        number); // to the end of the queue: partition locks are not fair, so others get a chance
            case LARGE -> {} // this partition continues when the large entry is written
            case DONE -> unfinished--;
        }
        copied.addLast(to);
        notifyAll(); // cancel may wait for this
    }

    /** Allocates memory for one more {@link Copies}, up to the maximum. */
    void makeCopies() {
        synchronized (this) {
            if (closed || walkComplete || failure() != null || copies == COPIES_MAX) {
                return;
            }
            copies++;
            copying++; // stops cancel from freeing the memory
        }
        Copies made = null;
        try {
            Block memory = blocks.take();
            if (memory != null) {
                // Touches the pages here: page faults would prolong the time under a partition's lock.
                new MemoryRange().set(memory.address, Block.BYTES).clear();
                made = new Copies(memory, cutMs);
            }
        } catch (RuntimeException e) {
            failure = e;
        }
        finishMaking(made);
    }

    private synchronized void finishMaking(@Nullable Copies made) {
        copying--;
        if (made == null) {
            copies--;
        } else {
            unused.push(made);
        }
        endIfComplete();
        notifyAll();
    }

    /**
     * Serialises one slice of copies. Any thread may call this while it holds no partition's lock. No thread may be in
     * this method when {@link #cancel} is called.
     *
     * @return false if no copies are left or the buffer is full
     */
    public boolean serialise() {
        makeCopies();
        Copies from;
        BlockWriter writer;
        synchronized (this) {
            if (closed || failure() != null || copied.isEmpty()) {
                return false;
            }
            from = copied.pop();
            writer = idle.isEmpty()
                    ? new BlockWriter(keyspace.pages(), blocks, options, compression, ssdReader(), leftOut)
                    : idle.pop();
            serialising++;
        }
        boolean all = false;
        long before = writer.saved();
        try {
            all = writer.serialise(from);
        } catch (RuntimeException | Error e) {
            failure = e;
        }
        boolean any = all || writer.saved() > before;
        saved.addAndGet(writer.saved() - before);
        finishSerialising(from, writer, all);
        return any;
    }

    private @Nullable OffloadedStringReader ssdReader() {
        return tier == null ? null : new OffloadedStringReader(tier);
    }

    /** Returns whether copies wait for {@link #serialise}. */
    public synchronized boolean hasCopies() {
        return !copied.isEmpty();
    }

    /** Returns whether {@link #write} has something to do. */
    public boolean isWritable() {
        return walkComplete || blocks.hasFull() || failure() != null;
    }

    /** Returns whether records are left to copy and at least half of the memory for copies is free. */
    public synchronized boolean wantsCopies() {
        return !waiting.isEmpty() && 2 * unused.size() >= copies;
    }

    private synchronized void finishSerialising(Copies from, BlockWriter writer, boolean all) {
        serialising--;
        idle.push(writer);
        if (all) {
            from.clear();
            unused.push(from);
        } else {
            copied.addFirst(from);
        }
        endIfComplete();
    }

    private void endIfComplete() {
        if (unfinished == 0 && copying == 0 && serialising == 0 && copied.isEmpty()) {
            idle.forEach(BlockWriter::handOver);
            walkComplete = true;
        }
    }

    // ---- the file

    /**
     * Writes the next block to the sink, if one is ready. One thread calls this, and it holds no partition's lock.
     *
     * @throws IOException if the sink failed or memory ran out; the caller must {@link #cancel} then
     */
    public Written write(SnapshotSink sink) throws IOException {
        boolean complete = walkComplete;
        Throwable failed = failure();
        if (failed != null) {
            throw new IOException("snapshot failed: " + failed, failed);
        }
        SnapshotSink counting = (address, length) -> {
            sink.write(address, length);
            bytesWritten.addAndGet(length);
        };
        Block block = blocks.poll();
        if (block != null) {
            finisher.finish(block);
            file.write(block, counting);
            finish(block);
            return Written.SOME;
        }
        if (!complete) {
            return Written.NOTHING_YET;
        }
        file.end(Objects.requireNonNull(blocks.take()), counting);
        close();
        return Written.ALL;
    }

    private void finish(Block block) {
        Cut.Large large = block.large;
        blocks.release(block);
        if (large != null) {
            Partition partition = large.partition();
            partition.runLocked(() -> cut.settle(partition.number()));
            synchronized (this) {
                waiting.addLast(partition.number());
            }
        }
    }

    private void close() {
        synchronized (this) {
            closed = true;
        }
        blocks.close();
        file.close();
        compression.close();
        finisher.close();
        while (!idle.isEmpty()) {
            idle.pop().close();
        }
        if (tier != null && !released) {
            released = true;
            tier.release();
        }
    }

    /**
     * Ends the snapshot early. Locks one partition after the other, and waits for threads that are in {@link #copy}. No
     * thread may be in another method.
     */
    public void cancel() {
        awaitCopying();
        cut.abandon();
        close();
    }

    private synchronized void awaitCopying() {
        closed = true;
        boolean interrupted = false;
        while (copying > 0) {
            try {
                wait();
            } catch (InterruptedException e) {
                interrupted = true; // keep waiting: these threads still use memory that is freed next
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private @Nullable Throwable failure() {
        Throwable failed = failure;
        return failed == null ? cut.failure() : failed;
    }

    // ---- progress

    /**
     * Returns whether commands may write now. It is false while the old records that commands left to the snapshot use
     * too much memory; commands that write should then wait for a moment.
     */
    public boolean hasRoom() {
        boolean room = cut.heldBytes() < (writesWait ? retiredMax - retiredMax / RETIRED_LET_IN : retiredMax);
        if (writesWait == room) {
            writesWait = !room;
        }
        return room || failure() != null;
    }

    /** Returns whether all records are serialised. Some blocks may still have to be written. */
    boolean isWalkComplete() {
        return walkComplete;
    }

    /** Returns the number of keys at the cut. It includes keys that had expired but were not freed yet. */
    public long keysAtCut() {
        return keysAtCut;
    }

    /** Returns the number of keys serialised so far. */
    public long keysSaved() {
        return saved.get();
    }

    /** Returns how many of {@link #keysSaved} an RDB file lacks, because their opaque values are not sound. */
    public long keysLeftOut() {
        return leftOut.sum();
    }

    /** Returns how many of {@link #keysSaved} were saved early, because a command changed or removed them. */
    long keysSavedEarly() {
        return cut.retiredSaved();
    }

    public long bytesWritten() {
        return bytesWritten.get();
    }

    /** Returns the snapshot's peak memory in bytes: its blocks and the old records that it held. */
    public long bufferBytesMax() {
        return blocks.bytesMax() + cut.heldBytesMax();
    }
}
