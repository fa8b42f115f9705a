package dev.torc.journal;

import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import dev.torc.storage.Storage;
import dev.torc.storage.StorageFile;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes the ring's frames to disk on one thread, and reports the synced position.
 *
 * <pre>
 * state      what happens                              next
 * RUNNING    a write or a sync fails                   REFUSING
 * REFUSING   the retry writes and syncs everything     RUNNING
 * it fails                                  REFUSING, retried later
 * </pre>
 *
 * <p><b>A failed write</b> leaves part of a frame. The file is cut after the last complete frame, and writing continues
 * there. After <b>a failed sync</b> it is unknown which pages are on the disk, and the system may have dropped them. So
 * the file is given up, and everything that was not synced is written again, from the ring to another file.
 *
 * <p><b>Syncs</b> run on another thread, so that replies which wait for a write do not wait for the disk too. At most
 * one is under way, and it ends before its file is closed or repaired.
 *
 * <p><b>Epochs.</b> A file's header contains the epochs up to its first frame. So each epoch begins a new file, whose
 * header is synced before any frame is written. The file is created at once, even if no frame follows.
 */
@SuppressWarnings("NonAtomicVolatileUpdate") // one thread changes the figures, others read them
final class DiskWriter implements FrameKeeper {
    private static final int BUFFER = 1 << 20;
    private static final long WRITE_MAX = 4 << 20;
    private static final long SECOND_NS = 1_000_000_000;
    private static final long RETRY_NS = 200_000_000;

    /** A sync of the frames before a position, which end at an offset of the file. */
    private record Sync(long position, long fileBytes, CompletableFuture<?> done) {}

    private final PageHeap pages;
    private final Ring ring;
    private final LargeFrames large;
    private final Storage storage;
    private final Segments segments;
    private final JournalSettings settings;
    private final Supplier<EpochTable> epochs;
    private final LongConsumer onSynced;
    private final Executor syncer;
    private final Runnable wake;
    private final long header;
    private final long buffer;

    /**
     * Position of the first frame that this writer has written to files. Earlier frames may be in files of an earlier
     * writer.
     */
    private final long start;

    private @Nullable StorageFile file;
    private LogSegment segment = new LogSegment(0, 0);
    private long fileBytes;
    private long syncedFileBytes;
    private boolean cutNeeded;
    private boolean fileGivenUp;
    private @Nullable Sync syncing;

    /** The epochs in the headers on the disk. */
    private volatile EpochTable headed;

    /** The table that {@link #nextEpochAt} comes from. */
    private EpochTable looked = EpochTable.EMPTY;

    /** Position at which an epoch begins, so that a new file must begin there. */
    private long nextEpochAt = Long.MAX_VALUE;

    private volatile long written;
    private volatile long synced;
    private volatile FsyncPolicy policy;
    private volatile String refusal = "";
    private volatile long releasable;

    /** Frames before this position must be synced soon, whatever the policy, because somebody waits for them. */
    private volatile long wanted;

    /** Frames before this position must be written immediately, because replies wait for them. */
    private final AtomicLong awaited = new AtomicLong();

    private volatile long failures;
    private volatile long bytesWritten;
    private long retryAtNs;
    private long unsyncedSinceNs;

    DiskWriter(
            Ring ring,
            LargeFrames large,
            Storage storage,
            Segments segments,
            JournalSettings settings,
            PageHeap pages,
            long start,
            EpochTable headed,
            Supplier<EpochTable> epochs,
            LongConsumer onSynced,
            Executor syncer,
            Runnable wake) {
        this.pages = pages;
        this.ring = ring;
        this.large = large;
        this.storage = storage;
        this.segments = segments;
        this.settings = settings;
        this.headed = headed;
        this.epochs = epochs;
        this.onSynced = onSynced;
        this.syncer = syncer;
        this.wake = wake;
        policy = settings.fsync();
        header = pages.allocate(1);
        buffer = pages.allocateBytes(BUFFER);
        this.start = start;
        written = start;
        synced = start;
    }

    @Override
    public long written() {
        return written;
    }

    @Override
    public long synced() {
        return synced;
    }

    @Override
    public String refusal() {
        return refusal;
    }

    long failures() {
        return failures;
    }

    long bytesWritten() {
        return bytesWritten;
    }

    /** Returns whether somebody waits for each frame, so that frames must not gather. */
    boolean isAlways() {
        return policy == FsyncPolicy.ALWAYS;
    }

    void policy(FsyncPolicy next) {
        policy = next;
    }

    /** Requests a sync of everything before a position, whatever the policy. */
    synchronized void wanted(long position) {
        wanted = Math.max(wanted, position);
    }

    /** Requests that everything before a position is handed to the kernel without a pause. */
    void awaited(long position) {
        awaited.accumulateAndGet(position, Math::max);
    }

    boolean isAwaited() {
        return written < Math.min(awaited.get(), ring.claimed());
    }

    /** Notes that a snapshot contains everything before a position. */
    void releasable(long position) {
        releasable = position;
    }

    /** Returns whether the epochs that begin before a position are on the disk. */
    boolean hasEpochsBefore(long position) {
        EpochTable now = epochs.get().before(position);
        EpochTable known = headed.before(position);
        return now.firstNotIn(known) == Long.MAX_VALUE && !now.isDeniedBy(known);
    }

    @Override
    public boolean runOnce(long nowNs) {
        boolean refusing = !refusal.isEmpty();
        if (refusing && nowNs - retryAtNs < 0) {
            return false;
        }
        try {
            boolean worked = endSyncIfDone();
            repair();
            long before = written;
            worked |= writeAll(nowNs);
            if (written > before && awaited.get() > before) {
                onSynced.accept(synced);
            }
            if (written > synced && (refusing || isAlways())) {
                sync();
                worked = true;
            } else if (written > synced && syncing == null && syncIsDue(nowNs)) {
                beginSync(syncer, nowNs);
                worked = true;
            }
            refusal = "";
            ring.prepare();
            segments.release(Math.min(releasable, synced), settings.retainedBytes());
            return worked;
        } catch (IOException e) {
            failures++;
            refusal = String.valueOf(e.getMessage());
            retryAtNs = nowNs + RETRY_NS;
            return true;
        }
    }

    @Override
    public long nextDueNs() {
        if (!refusal.isEmpty()) {
            return retryAtNs;
        }
        if (written == synced || syncing != null) {
            return Long.MAX_VALUE;
        }
        if (synced < wanted || large.isRoomAwaited()) {
            return unsyncedSinceNs;
        }
        return policy == FsyncPolicy.EVERYSEC ? unsyncedSinceNs + SECOND_NS : Long.MAX_VALUE;
    }

    @Override
    public void flush() throws IOException {
        repair();
        writeAll(unsyncedSinceNs);
        if (written > synced) {
            sync();
        }
    }

    private boolean syncIsDue(long nowNs) {
        return policy == FsyncPolicy.EVERYSEC && nowNs - unsyncedSinceNs >= SECOND_NS
                || synced < wanted
                || large.isRoomAwaited()
                || written - synced >= ring.size() / 4;
    }

    private boolean writeAll(long nowNs) throws IOException {
        long start = written;
        long end = ring.publish();
        findNextEpoch();
        while (written < end || written >= nextEpochAt) {
            if (written == synced) {
                unsyncedSinceNs = nowNs;
            }
            StorageFile target = openSegment();
            if (written == end) {
                break; // this was the requested file
            }
            target.usePageCache(isAwaited());
            long run = ring.run(written, Math.min(end, nextEpochAt), WRITE_MAX);
            if (run > 0) {
                write(target, ring.address(written), run);
                written += run;
            } else {
                long reference = ring.address(written);
                long bytes = Frame.padded(Frame.length(Memory.getLong(reference)));
                write(target, Ring.largeFrame(reference), bytes);
                large.taken(written, reference);
                written += Frame.LARGE_SPAN;
            }
            endSyncIfDone();
            if (syncing == null && written - synced >= ring.size() / 4) {
                beginSync(syncer, nowNs);
            }
        }
        return written > start;
    }

    /**
     * Looks for an epoch that needs a new file. Called after frames are published, because an epoch is in the table
     * before its first frame is published.
     */
    private void findNextEpoch() {
        EpochTable now = epochs.get();
        if (!now.equals(looked)) {
            looked = now;
            // A replica drops an epoch that it has begun itself and that has no frames.
            nextEpochAt = now.isDeniedBy(headed) ? written : now.firstNotIn(headed);
        }
    }

    private void write(StorageFile target, long address, long length) throws IOException {
        cutNeeded = true;
        target.appendAll(address, length);
        cutNeeded = false;
        fileBytes += length;
        bytesWritten += length;
        segments.size(segment, fileBytes);
    }

    /**
     * Returns the file for the next frames. Opens a new one if there is none or it is full. All frames before a new
     * file are synced first.
     */
    private StorageFile openSegment() throws IOException {
        StorageFile current = file;
        if (current != null && fileBytes - LogSegment.HEADER < settings.segmentBytes() && written < nextEpochAt) {
            return current;
        }
        if (current != null) {
            if (written > synced) {
                sync();
            }
            file = null;
            current.close();
        }
        LogSegment next = segments.next(written);
        if (storage.list().contains(next.name())) {
            storage.delete(next.name()); // a failed attempt may have left this file
        }
        StorageFile created =
                isAlways() ? storage.create(next.name()) : storage.createDirect(next.name(), buffer, BUFFER);
        segments.size(next, 0);
        segment = next;
        file = created;
        fileBytes = 0;
        syncedFileBytes = 0;
        fileGivenUp = true;
        EpochTable begun = looked.before(written + 1);
        next.writeHeader(header, begun, new Checksum(header, LogSegment.HEADER));
        write(created, header, LogSegment.HEADER);
        created.sync();
        storage.syncDirectory();
        fileGivenUp = false;
        syncedFileBytes = fileBytes;
        headed = begun;
        nextEpochAt = looked.firstNotIn(begun);
        segments.deleteReplaced(next);
        return created;
    }

    /** Syncs all written frames on this thread. */
    private void sync() throws IOException {
        endSync();
        if (written > synced) {
            beginSync(Runnable::run, unsyncedSinceNs);
        }
    }

    private void beginSync(Executor executor, long nowNs) throws IOException {
        StorageFile current = Objects.requireNonNull(file);
        CompletableFuture<?> done = new CompletableFuture<>();
        executor.execute(() -> sync(current, done));
        syncing = new Sync(written, fileBytes, done);
        unsyncedSinceNs = nowNs;
        if (!endSyncIfDone()) {
            var _ = done.whenComplete((_, _) -> wake.run());
        }
    }

    private static void sync(StorageFile file, CompletableFuture<?> done) {
        try {
            file.sync();
            done.complete(null);
        } catch (IOException | RuntimeException | Error e) {
            done.completeExceptionally(e);
        }
    }

    private boolean endSyncIfDone() throws IOException {
        boolean isDone = syncing != null && syncing.done.isDone();
        if (isDone) {
            endSync();
        }
        return isDone;
    }

    /** Waits for the sync that is under way, if there is one, and reports its position. */
    private void endSync() throws IOException {
        Sync ended = syncing;
        if (ended == null) {
            return;
        }
        syncing = null;
        try {
            ended.done.join();
        } catch (CompletionException e) {
            fileGivenUp = true;
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        }
        syncedFileBytes = ended.fileBytes;
        synced = ended.position;
        ring.synced(synced);
        long oldest = ring.oldest();
        large.settle(synced, oldest, oldest < start ? settings.largeKeptMax() : 0, Long.MAX_VALUE);
        onSynced.accept(synced);
    }

    /** Removes what the last failure has left. */
    private void repair() throws IOException {
        StorageFile current = file;
        if (current == null) {
            return;
        }
        if (fileGivenUp) {
            file = null;
            fileGivenUp = false;
            cutNeeded = false;
            written = synced;
            try {
                giveUp(current);
            } finally {
                current.close();
            }
        } else if (cutNeeded) {
            endSync();
            current.truncate(fileBytes);
            cutNeeded = false;
        }
    }

    /**
     * Cuts off the frames that are written again. This is not required, because they do not count: the next file begins
     * before them.
     */
    private void giveUp(StorageFile current) throws IOException {
        if (syncedFileBytes > LogSegment.HEADER) {
            current.truncate(syncedFileBytes);
            segments.size(segment, syncedFileBytes);
        } else {
            storage.delete(segment.name());
            segments.remove(segment);
            headed = EpochTable.EMPTY; // its header may have been the only one with the last epochs
            nextEpochAt = looked.firstNotIn(headed);
        }
    }

    @Override
    public void close() throws IOException {
        try {
            if (syncing != null) {
                syncing.done.handle((_, _) -> true).join();
            }
            if (file != null) {
                file.close();
            }
        } finally {
            pages.free(header, 1);
            pages.free(buffer, PageHeap.pages(BUFFER));
        }
    }
}
