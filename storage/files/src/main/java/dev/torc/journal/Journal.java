package dev.torc.journal;

import dev.torc.memory.PageHeap;
import dev.torc.storage.Storage;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;

/**
 * The log of all changes. Frames go to a ring in memory, and from there to files if the log has any.
 *
 * <p><b>Positions.</b> Each frame has a position, and positions only grow, also over restarts. A position stands for
 * everything before it: if it is synced, all earlier frames are on the disk. A replica's log has the positions of its
 * primary ({@link ReplicaAppender}). The {@link #epochs} tell up to which position two logs are the same.
 *
 * <p><b>Threads.</b> Each event loop appends through its own {@link Appender} and holds the locks of the keys that it
 * changes. So the journal has the same order as the changes. A loop that asks {@link #hasRoomFor} before it locks never
 * waits for the disk. One thread of the server calls {@link #runOnce}, which writes, syncs, reports progress to
 * {@code onSynced} and deletes old files. Any thread may read.
 *
 * <p><b>Start.</b> {@link JournalScan#run} reads the files from the snapshot's position and hands out the changes.
 * {@link #open} takes the result, cuts a torn tail and continues in a new file. A log {@link #inMemory} has no files.
 * It can get some later, and lose them again ({@link #attach}, {@link #detach}).
 *
 * <p><b>Disk failures.</b> While the disk fails, {@link #refusal} returns the reason and the server refuses writes.
 * Appended frames stay in the ring, and the journal tries again by itself.
 */
public final class Journal implements AutoCloseable {
    /** Pause before the next look at a frame that an appender has claimed but not written yet. */
    private static final long COMMIT_WAIT_NS = 20_000;

    private final JournalSettings settings;
    private final PageHeap pages = new PageHeap(PageHeap.RANGE);
    private final Ring ring;
    private final LargeFrames large;
    private final List<JournalReader> readers = new CopyOnWriteArrayList<>();
    private final GatherPause pause = new GatherPause();
    private final Runnable wake;
    private final LongConsumer onSynced;
    private final long headroom;
    private final long start;

    private volatile Segments segments;
    private volatile FrameKeeper keeper;
    private volatile FsyncPolicy policy;
    private volatile EpochTable epochs;
    private volatile Executor syncer = Runnable::run;

    /** The word in the ring that each replica's appender takes over, or 0. Guarded by this object's monitor. */
    private long replicaWord;

    private volatile boolean closed;

    /** Whether the journal's thread or a reader waits for the next append. Each append reads this flag. */
    private volatile boolean awaited;

    /** Whether the journal's thread waits. */
    private volatile boolean sleeping;

    private Journal(JournalSettings settings, long start, EpochTable epochs, Runnable wake, LongConsumer onSynced) {
        this.settings = settings;
        this.wake = wake;
        this.onSynced = onSynced;
        this.start = start;
        this.epochs = epochs;
        policy = settings.fsync();
        headroom = (long) settings.appenders() * Frame.INLINE_MAX;
        ring = new Ring(pages, settings.ringBytes(), start);
        large = new LargeFrames(pages, settings.largeBytesMax(), start);
        segments = Segments.NONE;
        keeper = new RingKeeper(ring, large, settings.largeKeptMax(), start, this::leastRead, onSynced);
    }

    /**
     * Creates a log without files. It keeps the frames that fit into memory.
     *
     * @param start position of the first frame, a multiple of 8
     * @param epochs epochs that began before {@code start}; later ones are ignored
     * @param wake called when the thread of {@link #runOnce} waits and has something to do; by any thread
     * @param onSynced called by that thread with each new position up to which it has taken frames over
     */
    public static Journal inMemory(
            JournalSettings settings, long start, EpochTable epochs, Runnable wake, LongConsumer onSynced) {
        return new Journal(settings, start, epochs.before(start), wake, onSynced);
    }

    /**
     * Opens a log with files, and continues where a scan of them ended.
     *
     * @param storage must contain no other files with names like the journal's
     * @param check result of the scan; if the scan has read no file, the journal ignores existing files
     * @param wake called when the thread of {@link #runOnce} waits and has something to do; by any thread
     * @param onSynced called by that thread with the synced position, after each sync and each {@link #writeSoon}
     */
    public static Journal open(
            Storage storage, JournalSettings settings, JournalCheck check, Runnable wake, LongConsumer onSynced)
            throws IOException {
        List<LogSegment> files = Segments.repair(storage, check);
        long start = Math.max(check.endPosition(), check.startPosition());
        Journal journal = new Journal(settings, start, check.epochs(), wake, onSynced);
        journal.writeTo(storage, files, files.isEmpty() ? EpochTable.EMPTY : check.epochs());
        return journal;
    }

    // ---- with files and without

    /**
     * Writes frames to files from now on. Must not be called while a thread is in {@link #runOnce}.
     *
     * @param storage must contain no journal files that begin at {@link #writtenPosition} or later; earlier ones are
     *     ignored
     */
    public void attach(Storage storage) throws IOException {
        writeTo(storage, List.of(), EpochTable.EMPTY);
    }

    private void writeTo(Storage storage, List<LogSegment> files, EpochTable headed) throws IOException {
        segments = new Segments(storage, files);
        DiskWriter disk = new DiskWriter(
                ring,
                large,
                storage,
                segments,
                settings,
                pages,
                keeper.written(),
                headed,
                this::epochs,
                onSynced,
                task -> syncer.execute(task),
                wake);
        disk.policy(policy);
        keeper = disk;
    }

    /**
     * Closes the files and continues in memory only. Call {@link #flush} before, and do not call this while a thread is
     * in {@link #runOnce}.
     */
    public void detach() throws IOException {
        FrameKeeper ended = keeper;
        keeper = new RingKeeper(ring, large, settings.largeKeptMax(), ended.written(), this::leastRead, onSynced);
        segments = Segments.NONE;
        ended.close();
    }

    // ---- epochs

    /** Returns the epochs of this log and the position at which each begins. */
    public EpochTable epochs() {
        return epochs;
    }

    /**
     * Begins an epoch with the next frame. The caller makes sure that nobody appends meanwhile: it locks all
     * partitions, or the server has no clients yet.
     */
    public void beginEpoch(Epoch epoch) {
        epochs = epochs.begin(epoch, endPosition());
        wake.run();
    }

    /** Replaces the epochs of a replica's log by those of its primary. */
    void adoptEpochs(EpochTable next) {
        epochs = next;
        wake.run();
    }

    /**
     * Returns whether the files have all epochs that begin before a position. A snapshot of that position may only
     * count afterwards. Otherwise a restart would assign frames to a wrong epoch. Without files the result is true.
     */
    public boolean hasEpochsBefore(long position) {
        return !(keeper instanceof DiskWriter disk) || disk.hasEpochsBefore(position);
    }

    // ---- appending

    /** Returns an appender for one thread, or for several threads that share it under a lock. */
    public Appender appender() {
        return new Appender(this, ring, large, start);
    }

    /**
     * Returns whether a command may be executed now that appends one frame (a change or a group of changes) of up to
     * {@code bytes} bytes. Ask before taking locks, because an append without room waits with the locks held. Room for
     * one frame of each other appender is left over.
     *
     * <p>While the disk fails and the ring is full, this returns false. Reads must not delete expired keys then.
     */
    public boolean hasRoomFor(long bytes) {
        boolean has = roomBytes() >= 0
                && (bytes <= Frame.INLINE_MAX - Frame.HEADER - Frame.TRAILER || large.hasRoomFor(bytes));
        if (!has) {
            appended();
        }
        return has;
    }

    /**
     * Returns how many bytes may be appended now, beyond one frame for each appender. The result may be negative.
     * Expiry and eviction, which delete thousands of keys, ask between slices.
     */
    public long roomBytes() {
        return ring.limit() - ring.claimed() - headroom;
    }

    /**
     * Returns an appender for frames from a replica's primary. Afterwards nobody may use an {@link #appender} or an
     * earlier result of this method.
     *
     * @param databases number of databases in the keyspace
     */
    public synchronized ReplicaAppender replicaAppender(int databases) {
        if (replicaWord == 0) {
            replicaWord = ring.addAppender();
        }
        return new ReplicaAppender(this, ring, large, replicaWord, databases);
    }

    /** Called after each append. Wakes the journal's thread and readers if they wait. */
    void appended() {
        if (awaited) {
            awaited = false;
            wakeAll();
        }
    }

    /**
     * Wakes the journal's thread and the readers that wait. None is missed: they first note that they wait, then set
     * {@link #awaited}, which was cleared before this call.
     */
    private void wakeAll() {
        if (sleeping) {
            sleeping = false;
            wake.run();
        }
        readers.forEach(JournalReader::wake);
    }

    /**
     * Asks {@link #appended} to wake those who wait. Afterwards the caller must check again whether something was
     * claimed. Either it sees the claim, or the appender sees the flag.
     */
    void awaitAppend() {
        awaited = true;
    }

    // ---- the journal's thread

    /**
     * Sets who syncs files while {@link #runOnce} continues to write. By default, {@code runOnce} syncs them itself.
     */
    public void syncOn(Executor executor) {
        syncer = executor;
    }

    /**
     * Writes, syncs and retries, as far as something is due.
     *
     * @param nowNs monotonic time
     * @return nanoseconds until the next call, or {@link Long#MAX_VALUE} for no limit; a wake-up ends the wait earlier
     */
    public long runOnce(long nowNs) {
        FrameKeeper current = keeper;
        sleeping = false;
        long before = bytesWritten();
        boolean worked = current.runOnce(nowNs);
        if (!current.refusal().isEmpty()) {
            return Math.max(1, current.nextDueNs() - nowNs);
        }
        if (current instanceof DiskWriter disk && disk.isAwaited()) {
            return worked ? 0 : COMMIT_WAIT_NS;
        }
        if (worked && current instanceof DiskWriter disk) {
            return disk.isAlways() ? 0 : pause.after(disk.bytesWritten() - before);
        }
        if (worked) {
            return GatherPause.MIN_NS;
        }
        // Appenders claim a frame, then read the flag. This thread sets the flag, then reads the claims. So at least
        // one of them notices the other.
        sleeping = true;
        awaitAppend();
        if (ring.claimed() != current.written()) {
            sleeping = false;
            return COMMIT_WAIT_NS;
        }
        long due = current.nextDueNs();
        return due == Long.MAX_VALUE ? due : Math.max(1, due - nowNs);
    }

    /**
     * Writes and syncs all published frames before an orderly end. Call this on the thread of {@link #runOnce}, or
     * after that thread has ended.
     */
    public void flush() throws IOException {
        keeper.flush();
    }

    // ---- readers

    /**
     * Opens a reader that starts at a position.
     *
     * @throws PositionGoneException if the log no longer has the position, or does not have it yet
     */
    public synchronized JournalReader reader(long position) throws PositionGoneException {
        if (closed) { // the memory may be freed
            throw new JournalClosedException();
        }
        long inMemory = Math.max(ring.oldest(), large.freedBefore());
        boolean gone = position < inMemory && position < segments.oldest();
        if (gone || position > ring.claimed()) {
            throw new PositionGoneException(position, oldestPosition());
        }
        JournalReader reader = new JournalReader(this, ring, large, pages, position);
        readers.add(reader);
        return reader;
    }

    /**
     * Returns {@link #endPosition} to a thread that has no reader open, so that the journal's memory may be freed.
     *
     * @throws PositionGoneException if the journal is closed
     */
    public synchronized long endIfOpen() throws PositionGoneException {
        if (closed) {
            throw new JournalClosedException();
        }
        return endPosition();
    }

    /** Returns the position of the reader that is furthest behind, or {@link Long#MAX_VALUE} if there is none. */
    private long leastRead() {
        long least = Long.MAX_VALUE;
        for (JournalReader reader : readers) {
            least = Math.min(least, reader.reached());
        }
        return least;
    }

    /** Called when a reader is closed. */
    synchronized void forget(JournalReader reader) {
        readers.remove(reader);
        if (closed && readers.isEmpty()) {
            pages.close();
        }
    }

    /** Called after a reader has copied a large frame. The journal's thread may now be able to free its memory. */
    void largeFrameRead() {
        if (keeper instanceof RingKeeper) {
            wake.run();
        }
    }

    Segments segments() {
        return segments;
    }

    boolean isClosed() {
        return closed;
    }

    /**
     * Returns the bytes of all frames before a position, plus a constant. The difference of two results tells how many
     * bytes a reader is behind. Positions do not tell that, because a frame over 32 KiB takes only 64 of them.
     */
    public long bytesAt(long position) {
        return ring.bytesAt(position);
    }

    // ---- files

    /** Allows the deletion of files that only have frames before a position, because a snapshot contains them. */
    public void releaseBefore(long position) {
        if (keeper instanceof DiskWriter disk) {
            disk.releasable(position);
        }
    }

    /**
     * Requests a sync of all frames before a position, whatever {@code appendfsync} says. {@link #syncedPosition} tells
     * when it is done.
     */
    public void syncSoon(long position) {
        if (keeper instanceof DiskWriter disk) {
            disk.wanted(position);
            wake.run();
        }
    }

    /**
     * Requests that all frames before a position are handed to the kernel now, so that they survive this process.
     * {@link #writtenPosition} tells when it is done.
     */
    public void writeSoon(long position) {
        if (keeper instanceof DiskWriter disk) {
            disk.awaited(position);
            wake.run();
        }
    }

    /** Changes {@code appendfsync}. */
    public void fsync(FsyncPolicy next) {
        policy = next;
        if (keeper instanceof DiskWriter disk) {
            disk.policy(next);
        }
    }

    /** Returns why the server must refuse writes, or an empty string if it need not. */
    public String refusal() {
        return keeper.refusal();
    }

    long failures() {
        return keeper instanceof DiskWriter disk ? disk.failures() : 0;
    }

    /** Returns the position that the next frame will have. */
    public long endPosition() {
        return ring.claimed();
    }

    /**
     * Returns the position before which all frames were written to files, but perhaps not synced. Without files it is
     * the position before which all frames are published.
     */
    public long writtenPosition() {
        return keeper.written();
    }

    /** Returns the position before which all frames are synced, or published if there are no files. */
    public long syncedPosition() {
        return keeper.synced();
    }

    /** Returns the first position at which a reader may start. */
    public long oldestPosition() {
        long inMemory = Math.max(ring.oldestFrame(), large.freedBefore());
        return Math.min(inMemory, segments.oldest());
    }

    /** Returns the size in bytes of all files. */
    public long fileBytes() {
        return segments.bytes();
    }

    /** Returns how many bytes were written to files since the journal was opened. */
    public long bytesWritten() {
        return keeper instanceof DiskWriter disk ? disk.bytesWritten() : 0;
    }

    /** Returns the size of the ring, for planning with {@link #roomBytes}. */
    public long ringBytes() {
        return ring.size();
    }

    /**
     * Closes the journal without a {@link #flush}. Afterwards nobody may use it or its appenders. Waiting readers are
     * woken, and the memory is freed when the last reader is closed.
     */
    @Override
    public synchronized void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        try {
            keeper.close();
        } finally {
            if (readers.isEmpty()) {
                pages.close();
            }
            readers.forEach(JournalReader::wake);
        }
    }
}
