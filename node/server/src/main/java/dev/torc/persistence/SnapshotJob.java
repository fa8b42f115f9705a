package dev.torc.persistence;

import dev.torc.snapshot.Snapshot;
import dev.torc.snapshot.Snapshot.Written;
import dev.torc.storage.Storage;
import dev.torc.store.Keyspace;
import dev.torc.text.Progress;
import java.io.IOException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Writes one snapshot to a file on the calling thread: serialise, write, sync. Event loops make the cut
 * ({@link SnapshotCut}) and copy the records ({@link CopySlices}). On a large machine, {@link EncoderThreads}
 * serialise. When {@link #run} returns, the file is on the disk under a temporary name, which the caller changes.
 */
final class SnapshotJob {
    /** Thrown when a snapshot was cancelled before it was complete. */
    static final class CancelledException extends IOException {
        CancelledException() {
            super("cancelled");
        }
    }

    private static final long SECOND_NS = 1_000_000_000;

    private final Keyspace keyspace;
    private final Snapshot.Options options;
    private final @Nullable Runnable callLoop;
    private final Speed speed;
    private final Means means;
    private final EncoderThreads serialisers;
    private final Runnable onRoom;
    private final Throttle throttle = new Throttle();
    private volatile boolean cancelled;
    private volatile @Nullable SnapshotCut<Snapshot> cutting;
    private volatile @Nullable Snapshot underWay;
    private volatile @Nullable CopySlices slices;

    private long pacedBytes;
    private long pacedKeys;

    /**
     * Limits of speed, which may change meanwhile.
     *
     * @param maxRate bytes a second at most, 0 for no limit
     * @param keyNs how long to wait after each key
     */
    record Speed(LongSupplier maxRate, LongSupplier keyNs) {
        static final Speed FULL = new Speed(() -> 0, () -> 0);
    }

    /**
     * What a job gets from its server.
     *
     * @param serialisers number of {@link EncoderThreads}
     * @param isDirect whether the file bypasses the page cache
     * @param log gets the progress of a long snapshot
     */
    record Means(int serialisers, boolean isDirect, LongSupplier wallMs, Logger log) {}

    /**
     * @param callLoop has an event loop call {@link #copySlice} until there is nothing to do; null if loops take no
     *     part
     * @param onRoom called repeatedly while the snapshot's buffer has room, so that waiting commands go on
     */
    SnapshotJob(
            Keyspace keyspace,
            Snapshot.Options options,
            @Nullable Runnable callLoop,
            Speed speed,
            Means means,
            Runnable onRoom) {
        this.keyspace = keyspace;
        this.options = options;
        this.callLoop = callLoop;
        this.speed = speed;
        this.means = means;
        this.serialisers = new EncoderThreads(means.serialisers);
        this.onRoom = onRoom;
    }

    /** Returns the snapshot from its cut on, or null. */
    @Nullable Snapshot underWay() {
        return underWay;
    }

    /** Makes {@link #run} fail soon; from any thread. */
    void cancel() {
        cancelled = true;
    }

    /** @throws CancelledException if the snapshot was cancelled */
    void requireWanted() throws CancelledException {
        if (cancelled) {
            throw new CancelledException();
        }
    }

    /**
     * Makes the cut or copies a slice, on an event loop between turns. Returns whether there may be more to do at once.
     */
    boolean copySlice() {
        CopySlices copying = slices;
        if (copying != null) {
            boolean copied = copying.copyOne();
            if (copied) {
                serialisers.wake();
            }
            return copied;
        }
        SnapshotCut<Snapshot> cut = cutting;
        return callLoop != null && cut != null && cut.cutIfFirst();
    }

    /**
     * Writes the snapshot.
     *
     * @param name the file's name; an existing file is replaced
     * @param atCut called while all partitions are locked, on any thread
     * @return the file's bytes
     */
    long run(Storage storage, String name, long nowMs, Runnable atCut) throws IOException {
        requireWanted();
        if (storage.list().contains(name)) {
            storage.delete(name);
        }
        try (SnapshotFile file = new SnapshotFile(storage, name, keyspace.pages(), means.isDirect)) {
            SnapshotCut<Snapshot> cut = new SnapshotCut<>(() -> cut(nowMs, atCut));
            cutting = cut;
            Snapshot snapshot = cut.await(callLoop);
            CopySlices copying = new CopySlices(snapshot, callCopiers(), onRoom);
            slices = copying;
            boolean complete = false;
            try {
                write(snapshot, copying, file);
                complete = true;
            } finally {
                slices = null;
                if (!complete) {
                    snapshot.cancel();
                }
            }
            if (snapshot.keysLeftOut() > 0) {
                means.log.warn(
                        "{} lacks keys whose values are damaged or still arriving: {}", name, snapshot.keysLeftOut());
            }
            return file.finish();
        } catch (IOException | RuntimeException | Error e) {
            deleteQuietly(storage, name);
            throw e;
        }
    }

    private Snapshot cut(long nowMs, Runnable atCut) {
        keyspace.lockAll();
        try {
            atCut.run();
            Snapshot snapshot = Snapshot.begin(keyspace, options, nowMs);
            underWay = snapshot;
            return snapshot;
        } finally {
            keyspace.unlockAll();
        }
    }

    private static void deleteQuietly(Storage storage, String name) {
        try {
            storage.delete(name);
        } catch (IOException e) {
            // The next snapshot replaces the file.
        }
    }

    /** Calls one loop, or as many as it takes to keep the serialisers busy. */
    private @Nullable Runnable callCopiers() {
        Runnable call = callLoop;
        return call == null
                ? null
                : () -> {
                    for (int i = 0; i <= means.serialisers / 2; i++) {
                        call.run();
                    }
                };
    }

    private void write(Snapshot snapshot, CopySlices copying, SnapshotFile file) throws IOException {
        Progress keys = new Progress(snapshot.keysAtCut(), means.wallMs);
        Consumer<String> tell = _ -> means.log.info(
                "Saving: {} %, {} MB so far, {} s left",
                (int) keys.percent(), snapshot.bytesWritten() >> 20, keys.secondsLeft());
        try (serialisers) {
            serialisers.start(snapshot, copying);
            Written written;
            do {
                boolean onlyWrites = means.serialisers > 0 && snapshot.isWritable();
                boolean serialised = !onlyWrites && snapshot.serialise();
                copying.wish();
                pace(snapshot);
                requireWanted();
                serialisers.requireIntact();
                written = snapshot.write(file);
                if (written == Written.SOME) {
                    serialisers.wake();
                    keys.reached(snapshot.keysSaved(), tell);
                } else if (!serialised && written == Written.NOTHING_YET) {
                    copying.await();
                }
                copying.letWrite();
            } while (written != Written.ALL);
        }
    }

    /** Waits as long as the limits of speed ask for what was done since the last call. */
    private void pace(Snapshot snapshot) {
        long bytes = snapshot.bytesWritten() - pacedBytes;
        long keys = snapshot.keysSaved() - pacedKeys;
        pacedBytes += bytes;
        pacedKeys += keys;
        long rate = speed.maxRate.getAsLong();
        long keyNs = speed.keyNs.getAsLong();
        long ns = keys * keyNs + (rate == 0 ? 0 : (long) ((double) bytes / rate * SECOND_NS));
        throttle.await(ns, () -> cancelled || speed.maxRate.getAsLong() != rate || speed.keyNs.getAsLong() != keyNs);
    }
}
