package dev.torc.persistence;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.Persistence.Progress;
import dev.torc.commands.call.spec.RedisVersion;
import dev.torc.settings.PersistenceSettings;
import dev.torc.snapshot.Snapshot;
import dev.torc.storage.Storage;
import dev.torc.store.Keyspace;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Makes what {@link Saves} asks for: the snapshot {@code dbfilename}, one for a client, or a base for the journal.
 * Knows the one under way, and the facts of the last one for {@code save} points and LASTSAVE.
 *
 * <p><b>Threads.</b> There is no lock. One thread at a time calls {@link #make}, holding no partition and not
 * {@link Saves}' lock: {@code torc-save}, the caller of SAVE and SHUTDOWN, or {@code torc-sync} for SYNC. It takes all
 * partitions for the cut, then one at a time. All else reads and writes volatile fields and must not lock, because
 * {@link Saves} calls it with its lock held.
 */
final class SnapshotMaker {
    private final ServerState server;
    private final Keyspace keyspace;
    private final PersistenceSettings settings;
    private final DataDirectory data;
    private final JournalBase base;
    private final NewestFiles newest;
    private final Backpressure backpressure;

    /** Calls for each of the event loops; they take turns. */
    private final List<Runnable> loops = new CopyOnWriteArrayList<>();

    private final AtomicInteger nextLoop = new AtomicInteger();

    /**
     * Whether the announced job was cancelled, which may not exist yet. A canceller writes this and then looks for the
     * job; the maker stores the job and then reads this.
     */
    private volatile boolean cancelled;

    private volatile @Nullable SnapshotJob job;
    private volatile long lastSaveMs;
    private volatile DataDirectory.@Nullable SnapshotPlace latest;
    private volatile long changesAtSave;

    SnapshotMaker(
            ServerState server, DataDirectory data, JournalBase base, NewestFiles newest, Backpressure backpressure) {
        this.server = server;
        this.keyspace = server.keyspace();
        this.settings = server.settings().persistence;
        this.data = data;
        this.base = base;
        this.newest = newest;
        this.backpressure = backpressure;
        this.lastSaveMs = server.wallMs();
    }

    // ---- making

    /**
     * Makes a snapshot on the calling thread; fails if it was cancelled.
     *
     * @param byLoops whether event loops cut and copy, which run meanwhile
     */
    void make(Saves.Kind kind, boolean byLoops) throws IOException {
        SnapshotJob made = newJob(
                kind == Saves.Kind.REWRITE,
                byLoops ? this::callLoop : null,
                new SnapshotJob.Speed(
                        settings.snapshotRate::longValue, () -> Throttle.keyNs(settings.saveKeyDelay.longValue())),
                backpressure::releaseWaiting);
        job = made;
        if (cancelled) {
            made.cancel(); // cancelled before the job was stored here
        }
        try {
            switch (kind) {
                case SNAPSHOT -> makeSnapshot(made);
                case REWRITE -> base.rewrite(made);
                case TRANSFER -> makeTransfer(made);
                case LOADING -> throw new IllegalArgumentException("nothing to make while data is loaded");
            }
        } finally {
            job = null;
            backpressure.releaseWaiting();
        }
    }

    /** Whether the journal's directory exists. Asked before a client is told that a rewrite begins. */
    boolean canRewrite() {
        return base.canRewrite();
    }

    /** Creates the job for the base that a start writes. It is not slowed down. */
    SnapshotJob newFirstBase() {
        return newJob(true, null, SnapshotJob.Speed.FULL, () -> {});
    }

    private SnapshotJob newJob(boolean isBase, @Nullable Runnable callLoop, SnapshotJob.Speed speed, Runnable onRoom) {
        Map<String, String> aux = new LinkedHashMap<>();
        aux.put("redis-ver", RedisVersion.TEXT);
        aux.put("redis-bits", "64");
        aux.put("ctime", Long.toString(server.wallMs() / 1000));
        aux.put("used-mem", Long.toString(keyspace.memory().usedBytesNow()));
        aux.put("aof-base", "0");
        Snapshot.Options options = isBase
                ? new Snapshot.Options(true, settings.rdbCompression.isOn(), true, Map.of(JournalLoad.EXACT, "1"))
                : new Snapshot.Options(settings.rdbCompression.isOn(), settings.rdbChecksum.isOn(), aux);
        return new SnapshotJob(keyspace, options, callLoop, speed, means(callLoop != null), onRoom);
    }

    private SnapshotJob.Means means(boolean inBackground) {
        long dataBytes = keyspace.memory().usedBytesNow();
        long machineBytes = server.process().machineMemoryBytes();
        boolean exceedsPageCache = machineBytes > 0 && dataBytes > machineBytes / 2;
        int serialisers = EncoderThreads.countFor(server.process().eventLoops(), inBackground, dataBytes);
        return new SnapshotJob.Means(serialisers, exceedsPageCache, server::wallMs, server.log());
    }

    private void makeSnapshot(SnapshotJob made) throws IOException {
        long startMs = server.wallMs();
        String unfinished = data.unfinishedName();
        DataDirectory.SnapshotPlace place = data.snapshotPlace();
        long[] changes = new long[1];
        try (Storage snapshots = data.open(place)) {
            long bytes = made.run(snapshots, unfinished, startMs, () -> changes[0] = keyspace.changes());
            newest.installDump(snapshots, unfinished, place.name());
            changesAtSave = changes[0];
            lastSaveMs = server.wallMs();
            latest = place;
            server.log().info("{} saved: {} bytes in {} ms", place.name(), bytes, lastSaveMs - startMs);
        }
    }

    private void makeTransfer(SnapshotJob made) throws IOException {
        try (Storage snapshots = data.openSnapshots()) {
            made.run(snapshots, data.transferName(), server.wallMs(), () -> {});
        }
    }

    /** Announces a job, which may be cancelled from now on. */
    void announce() {
        cancelled = false;
    }

    /** Makes the announced or running job fail soon. */
    void cancel() {
        cancelled = true;
        SnapshotJob current = job;
        if (current != null) {
            current.cancel();
        }
    }

    // ---- the event loops' part

    /** Adds a task that has one more event loop call {@link #copySlice} until there is nothing to do. */
    void addLoop(Runnable caller) {
        loops.add(caller);
    }

    private void callLoop() {
        int count = loops.size();
        if (count > 0) {
            loops.get(Math.floorMod(nextLoop.incrementAndGet(), count)).run();
        }
    }

    /** Does a slice of the current job's work, see {@link SnapshotJob#copySlice}. On an event loop, between turns. */
    boolean copySlice() {
        SnapshotJob current = job;
        return current != null && current.copySlice();
    }

    // ---- the one that is under way

    /** Returns the current snapshot from its cut on, or null. */
    @Nullable Snapshot underWay() {
        SnapshotJob current = job;
        return current == null ? null : current.underWay();
    }

    Progress progress() {
        Snapshot current = underWay();
        return current == null
                ? new Progress(0, 0, 0)
                : new Progress(current.keysSaved(), current.keysAtCut(), current.bufferBytesMax());
    }

    // ---- the last one

    /** Counts the data in memory as saved, because it was just loaded from files. */
    void loaded() {
        changesAtSave = keyspace.changes();
    }

    long changesSinceSave() {
        return Math.max(0, keyspace.changes() - changesAtSave);
    }

    long lastSaveMs() {
        return lastSaveMs;
    }

    /** Returns where the newest snapshot of this server lies, or null if it has taken none. */
    DataDirectory.@Nullable SnapshotPlace latest() {
        return latest;
    }
}
