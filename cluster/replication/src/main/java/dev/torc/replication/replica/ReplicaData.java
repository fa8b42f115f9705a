package dev.torc.replication.replica;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.Replication;
import dev.torc.journal.EpochTable;
import dev.torc.journal.FrameBatch;
import dev.torc.journal.FrameCheck;
import dev.torc.journal.Journal;
import dev.torc.journal.PositionGoneException;
import dev.torc.journal.ReplicaAppender;
import dev.torc.links.FollowRequest;
import dev.torc.links.Inbox;
import dev.torc.links.LinkException;
import dev.torc.links.Start;
import dev.torc.persistence.ReplicationJournal;
import dev.torc.storage.FileNames;
import dev.torc.store.Keyspace;
import dev.torc.store.notes.Notes;
import dev.torc.text.Plural;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The part of its primary's data that a replica has. It survives broken links.
 *
 * <table>
 * <caption>States</caption>
 * <tr><th>from</th><th>when</th><th>to</th></tr>
 * <tr><td>journaled</td><td>the primary lacks some of the data, or a group of changes was applied in
 * part</td><td>foreign</td></tr>
 * <tr><td>journaled, foreign</td><td>a full copy begins</td><td>partial</td></tr>
 * <tr><td>partial</td><td>the copy is complete</td><td>journaled</td></tr>
 * </table>
 *
 * <p><b>Threads.</b> The link's thread changes this object. Any thread may read the figures and call {@link #endBulk}.
 */
final class ReplicaData {
    enum State {
        /** The journal says what is here, and a primary can continue from its end. */
        JOURNALED,
        /** Some of the data is not the primary's, so everything has to be copied. */
        FOREIGN,
        /** The keyspace has a part of a full copy. */
        PARTIAL
    }

    private static final long ROOM_WAIT_NS = 100_000;

    private final ServerState server;
    private final Keyspace keyspace;
    private final ReplicationJournal log;
    private final GroupApplier applier;
    private final LeaseTracker leases;
    private final FrameBatch.OneByOne oneByOne = this::applyOneByOne;
    private final Runnable append = () -> Objects.requireNonNull(this.appender).append();
    private final BooleanSupplier isStopped;
    private final FrameCheck check;
    private final AtomicLong divergedWrites = new AtomicLong();
    private volatile State state;

    /** The unfinished copy, or null if there is none or it must begin again. */
    private volatile @Nullable PartialCopy copy;

    private volatile long applied;
    private @Nullable ReplicaAppender appender;

    /** Whether this server once had all of the primary's data. */
    private boolean wasComplete;

    private @Nullable Start acceptedStart;

    /** Whether the keyspace was told to expect many keys. */
    private boolean isBulk;

    /**
     * @param isPartial whether the keyspace has an unfinished copy that another link began
     * @param isStopped asked while the journal has no room
     */
    ReplicaData(
            ServerState server,
            ReplicationJournal log,
            LeaseTracker leases,
            boolean isPartial,
            BooleanSupplier isStopped) {
        this.leases = leases;
        this.isStopped = isStopped;
        this.server = server;
        this.keyspace = server.keyspace();
        this.log = log;
        this.applier = new GroupApplier(keyspace);
        this.check = new FrameCheck(keyspace.databases());
        this.state = isPartial ? State.PARTIAL : State.JOURNALED;
    }

    private void enter(State next) {
        state = next;
        if (next != State.PARTIAL) {
            copy = null;
        }
    }

    /** Returns whether a full copy is unfinished. */
    boolean isPartial() {
        return state == State.PARTIAL;
    }

    /** Returns how far the unfinished copy is. */
    Replication.Copy shownCopy() {
        PartialCopy now = copy;
        return now == null ? Replication.Copy.NONE : now.shown();
    }

    /** Returns the position before which all of the primary's changes are applied. */
    long applied() {
        return applied;
    }

    /** Returns the position before which the changes are on this server's disk, or -1 during a full copy. */
    long synced() {
        Journal journal = state == State.PARTIAL ? null : log.journal();
        return journal == null ? -1 : Math.min(applied, journal.syncedPosition());
    }

    /** Returns the position up to which this server would load its primary's data after a crash, or -1. */
    long durable() {
        return state == State.JOURNALED ? Math.min(applied, log.durablePosition()) : -1;
    }

    /** Returns the number of changes that only this server had. They were saved to files. */
    long divergedWrites() {
        return divergedWrites.get();
    }

    // ---- how to go on

    /** Called when a copy or a group of changes may have been applied in part. */
    void fail() {
        if (state == State.PARTIAL) {
            copy = null;
        } else {
            enter(State.FOREIGN);
        }
    }

    /** Makes the next link replace this server's data, even if the primary has none. */
    void requireFullSync() {
        fail();
        wasComplete = false;
    }

    /** Deletes what an unfinished copy has stored, so that it is never served. Complete data stays. */
    void abandonCopy() {
        if (isPartial()) {
            settleCopy();
            copy = null;
            empty();
            endBulk();
        }
    }

    /** Returns the position from which the primary is asked to continue. */
    long position() {
        PartialCopy partial = copy;
        Journal journal = journal();
        return journal != null ? journal.endPosition() : partial != null ? partial.position : 0;
    }

    EpochTable epochs() {
        Journal journal = journal();
        return journal == null ? EpochTable.EMPTY : journal.epochs();
    }

    FollowRequest.Copy restOfCopy() {
        PartialCopy partial = copy;
        return partial == null ? FollowRequest.Copy.NONE : partial.rest();
    }

    private @Nullable Journal journal() {
        return state == State.JOURNALED ? log.journal() : null;
    }

    /** Follows the instructions in the primary's first message. */
    void begin(Start start, String primary) throws IOException, PositionGoneException {
        settleCopy();
        switch (start.mode()) {
            case CONTINUE -> goOn(start, primary);
            case RESUME -> {
                required(copy, "the rest of a copy that nobody began");
                server.log().info("Resuming the full sync from primary {}", primary);
            }
            case COPY, SPREAD_COPY -> {
                if (start.keys() == 0 && wasComplete && hasKeys() && !wasEmptiedOnPurpose(start)) {
                    throw new IOException(
                            "it has lost its data, and this server keeps what it has. Repeat REPLICAOF to discard"
                                    + " it, or use REPLICAOF NO ONE to continue from here");
                }
                copyFrom(start, primary);
            }
        }
        acceptedStart = start;
    }

    /** A primary has lost nothing if it kept running, or if its history continues this server's. */
    private boolean wasEmptiedOnPurpose(Start start) {
        long end = position();
        return (acceptedStart != null && acceptedStart.isFromSameTermAs(start))
                || (start.position() > end
                        && EpochTable.commonPosition(epochs(), end, start.epochs(), start.position()) == end);
    }

    private static <T> T required(@Nullable T there, String complaint) throws LinkException {
        if (there == null) {
            throw new LinkException(complaint + " (expected: a start first)");
        }
        return there;
    }

    private boolean hasKeys() {
        for (int db = 0; db < keyspace.databases(); db++) {
            if (keyspace.size(db) > 0) {
                return true;
            }
        }
        return false;
    }

    private void goOn(Start start, String primary) throws IOException {
        required(journal(), "a journal's rest for a server without one");
        ReplicaAppender next = log.follow();
        long mine = next.end();
        if (start.position() > mine) {
            throw new LinkException("position " + start.position() + " (expected: at most " + mine + ")");
        }
        if (start.position() < mine) {
            enter(State.FOREIGN); // the copy first saves the changes that only this server has
            throw new IOException("it lacks some of this server's writes, so a full sync is needed");
        }
        next.epochs(start.epochs());
        follow(next);
        server.log().info("Following primary {} from position {}", primary, start.position());
    }

    private void follow(ReplicaAppender next) {
        appender = next;
        applied = next.end();
        wasComplete = true;
        enter(State.JOURNALED);
    }

    // ---- a full copy

    private void copyFrom(Start start, String primary) throws IOException {
        Journal journal = log.journal();
        if (journal != null && state != State.PARTIAL) {
            long common = EpochTable.commonPosition(
                    journal.epochs(), journal.endPosition(), start.epochs(), start.position());
            if (common != EpochTable.GONE && common < journal.endPosition()) {
                // A former primary copies everything. If it fetched only the keys of its own late writes, their values
                // would be newer than the position from which the journal goes on.
                saveDiverged(journal, common);
            }
        }
        server.log().info("Copying {} from primary {}", Plural.of(start.keys(), "key"), primary);
        log.beginCopy();
        appender = null;
        enter(State.PARTIAL);
        copy = new PartialCopy(keyspace, start, server::wallMs);
        empty();
        beginBulk();
    }

    private void saveDiverged(Journal journal, long from) throws IOException {
        Path folder = FileNames.path(server.settings().persistence.directory.value());
        DivergedWrites.Saved saved = DivergedWrites.save(keyspace, journal, from, folder, server.wallMs());
        String message = saved.hasAllKeys()
                ? "Too many changes to list were only here, as this server was primary before; all keys ({}) are in {} now"
                : "{} only here, as this server was primary before; see {}";
        server.log()
                .warn(
                        message,
                        saved.hasAllKeys() ? saved.count() : Plural.of(saved.count(), "change was", "changes were"),
                        saved.file());
        divergedWrites.addAndGet(saved.count());
        for (Path deleted : DivergedWrites.deleteOldest(saved.file())) {
            server.log().warn("Deleted {}: only the newest {} such files are kept", deleted, DivergedWrites.FILES_MAX);
        }
    }

    private void empty() {
        keyspace.runAllLocked(() -> {
            keyspace.clear();
            for (Notes.Note old : keyspace.notes().all()) {
                keyspace.note(old.db(), old.text(), 0);
            }
        });
    }

    private synchronized void beginBulk() {
        keyspace.bulkLoad().begin();
        isBulk = true;
    }

    /** Tells the keyspace that no more keys arrive in bulk. */
    void endBulk() {
        endBulk(Runnable::run);
    }

    private synchronized void endBulk(Executor executor) {
        if (isBulk) {
            isBulk = false;
            keyspace.bulkLoad().end(executor);
        }
    }

    /** Stores a slice. It may wait for {@link #settleCopy}, and so may the frames behind it. */
    void slice(Inbox message, LaneThreads workers) throws IOException {
        PartialCopy partial = required(copy, "a slice without a copy");
        partial.use(message, workers);
        partial.slice(message.body(), message.length(), server.wallMs(), this::tell);
    }

    private void tell(Replication.Copy progress) {
        server.log()
                .info(
                        "Copying from the primary: {}%, {} MB so far, {} s left",
                        (int) progress.percent(), progress.readBytes() >> 20, progress.secondsLeft());
    }

    /** Waits until the keyspace has all of a copy that has arrived. */
    void settleCopy() {
        PartialCopy partial = copy;
        if (partial != null) {
            partial.settle();
        }
    }

    /** Called when the full copy is complete. */
    void copied(String primary, LaneThreads workers) throws IOException {
        PartialCopy partial = required(copy, "the end of a copy that nobody began");
        partial.settle();
        ReplicaAppender next = log.endCopy(partial.position, partial.epochs);
        next.epochs(partial.epochs);
        endBulk(partial.isSpread() ? workers : Runnable::run);
        server.log()
                .info(
                        "Copied {}; following primary {} from position {}",
                        Plural.of(partial.target.keys(), "key"),
                        primary,
                        partial.position);
        server.keyspace().memory().excessWarning().ifPresent(server.log()::warn);
        follow(next);
    }

    // ---- changes

    /** Applies the changes of a message with frames. Some may wait for {@link #finishFrames}. */
    void frames(Inbox message, CatchUp catchUp) throws IOException {
        long at = message.body();
        long end = at + message.length();
        long nowMs = server.wallMs();
        PartialCopy partial = copy;
        if (partial != null) {
            while (at < end) {
                long bytes = check.frame(at, end - at, partial.position);
                partial.target.frame(at, nowMs);
                partial.position += FrameCheck.span(at);
                at += bytes;
            }
            return;
        }
        ReplicaAppender to = required(appender, "frames");
        catchUp.receive(message, to, nowMs, oneByOne);
        applied = to.end();
    }

    /** Applies all changes that have been received. */
    void finishFrames(CatchUp catchUp) throws IOException {
        ReplicaAppender to = appender;
        if (to != null && catchUp.hasFrames()) {
            catchUp.finish(to, server.wallMs(), oneByOne);
            applied = to.end();
        }
    }

    private void applyOneByOne(long frames, long length) throws IOException {
        ReplicaAppender to = required(appender, "frames");
        long at = frames;
        long end = frames + length;
        long nowMs = server.wallMs();
        while (at < end) {
            long bytes = to.check(at, end - at);
            while (!to.hasRoom()) {
                if (isStopped.getAsBoolean()) {
                    return;
                }
                LockSupport.parkNanos(this, ROOM_WAIT_NS);
            }
            leases.mark(at, to.end() + FrameCheck.span(at));
            applier.apply(at, append, nowMs);
            at += bytes;
        }
    }
}
