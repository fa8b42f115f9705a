package dev.torc.persistence;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.WriteLog;
import dev.torc.journal.Journal;
import dev.torc.snapshot.Snapshot;
import org.jspecify.annotations.Nullable;

/**
 * One event loop's view of journal and snapshot: room for a command's changes, groups, when replies may go, and the
 * loop's part in saving.
 */
public final class LoopLog implements WriteLog {
    private final LiveJournal live;
    private final SnapshotMaker maker;
    private final Backpressure backpressure;
    private final ServerState server;

    /** Where the newest change ends that a reply of this turn tells of. */
    private long seen = Long.MIN_VALUE;

    /** Where the newest change ends that must survive once this turn's replies are sent. */
    private long promised = Long.MIN_VALUE;

    /** The sink of the open group, or null. Under a group without keys, which holds no lock, the sink may change. */
    private @Nullable JournalSink grouping;

    LoopLog(LiveJournal live, SnapshotMaker maker, Backpressure backpressure, ServerState server) {
        this.server = server;
        this.live = live;
        this.maker = maker;
        this.backpressure = backpressure;
    }

    @Override
    public boolean hasRoomFor(long bytes) {
        if (backpressure.holdsWrites()) {
            return false;
        }
        JournalSink sink = live.sink();
        if (sink != null && !hasRoomFor(sink.journal(), bytes)) {
            return false;
        }
        Snapshot snapshot = maker.underWay();
        return snapshot == null || snapshot.hasRoom();
    }

    @Override
    public boolean isOff() {
        return live.sink() == null && maker.underWay() == null && !backpressure.holdsWrites();
    }

    /** Whether commands may fill the ring so far. They leave a quarter free for deletions by eviction and expiry. */
    private static boolean hasRoomFor(Journal journal, long bytes) {
        return journal.hasRoomFor(bytes) && journal.roomBytes() >= journal.ringBytes() / 4;
    }

    /**
     * Copies a slice of the snapshot under way, between the connections' turns. Returns whether there may be more to
     * copy at once.
     */
    public boolean copySlice() {
        return maker.copySlice();
    }

    @Override
    public boolean isComplete() {
        return backpressure.isComplete();
    }

    /**
     * Whether changes go to the journal. They do not on a replica, whose data only its primary may change. Asked with a
     * partition locked.
     */
    public boolean isOn() {
        return live.sink() != null;
    }

    @Override
    public void beginGroup() {
        grouping = live.sink();
        if (grouping != null) {
            grouping.beginGroup();
        }
    }

    @Override
    public void endGroup() {
        JournalSink sink = grouping;
        grouping = null;
        if (sink != null) {
            wroteUpTo(sink.endGroup());
        }
    }

    @Override
    public void wrote(long hash) {
        JournalSink sink = live.sink();
        if (sink != null) {
            wroteUpTo(sink.lastLastingChange(hash));
        }
    }

    @Override
    public void wroteUpTo(long position) {
        promised = Math.max(promised, position);
    }

    @Override
    public void wroteAfterAll() {
        wroteUpTo(endOfAll());
    }

    /** Begins a client's turn, and returns the {@link #replyPosition}. */
    public long beginTurn() {
        promised = Long.MIN_VALUE;
        return replyPosition();
    }

    /** Returns where the changes end that this turn's writes promise to their client, or {@link Long#MIN_VALUE}. */
    public long promised() {
        return promised == Long.MIN_VALUE ? promised : Math.min(promised, endOfAll());
    }

    /** Whether the changes before a position survive this process, or there are no files to survive in. */
    public boolean isWritten(long position) {
        JournalSink sink = live.sink();
        return sink == null || live.directory() == null || sink.journal().writtenPosition() >= position;
    }

    /** Requests that the changes before a position are {@linkplain #isWritten written} now. */
    public void writeSoon(long position) {
        JournalSink sink = live.sink();
        if (sink != null) {
            sink.journal().writeSoon(position);
        }
    }

    @Override
    public long endPosition() {
        JournalSink sink = live.sink();
        return sink == null ? 0 : sink.endPosition();
    }

    /** Returns where this loop's changes end, if replies wait for the disk or for replicas; otherwise a constant. */
    public long replyPosition() {
        JournalSink sink = live.sink();
        if (sink == null || !live.isAlways() && !server.replication().gate().isOn()) {
            return Long.MIN_VALUE;
        }
        return sink.endSinceResume();
    }

    /** Returns where the changes of all threads end; {@link Long#MIN_VALUE} if they go to no journal. */
    public long endOfAll() {
        JournalSink sink = live.sink();
        return sink == null ? Long.MIN_VALUE : sink.journal().endPosition();
    }

    /** Whether changes before a position are as safe as the settings ask, so that replies may tell of them. */
    public boolean mayTellOf(long position) {
        return isSynced(position) && server.replication().gate().isOpen(position);
    }

    /** Whether this server's disk has the changes before a position, as far as replies wait for that. */
    public boolean isSynced(long position) {
        JournalSink sink = live.sink();
        return sink == null || !live.isAlways() || sink.journal().syncedPosition() >= position;
    }

    @Override
    public boolean guardsReads() {
        return server.replication().gate().guardsReads();
    }

    @Override
    public boolean hasReadLeases() {
        return server.replication().gate().hasReadLeases();
    }

    @Override
    public void saw(long hash) {
        JournalSink sink = live.sink();
        if (sink != null) {
            seen = Math.max(seen, sink.lastChange(hash));
        }
    }

    @Override
    public boolean hasSeenUnsafe() {
        return !server.replication().gate().isSafe(seen);
    }

    @Override
    public void sawAll() {
        seen = Math.max(seen, endOfAll());
    }

    /**
     * Returns where the newest unsafe change ends that commands have read since the last call, or
     * {@link Long#MIN_VALUE}.
     */
    public long takeUnsafeSeen() {
        long last = seen;
        if (last == Long.MIN_VALUE) {
            return last;
        }
        seen = Long.MIN_VALUE;
        return server.replication().gate().isSafe(last) ? Long.MIN_VALUE : last;
    }

    /** Returns how long replies wait for replicas at most; less than 0 if this server is no primary any more. */
    public long replyTimeoutNs() {
        return server.replication().gate().timeoutNs();
    }

    /** Whether the disk has refused writes for so long that replies wait no more for {@link #mayTellOf}. */
    public boolean isGivenUp() {
        return backpressure.repliesGivenUp();
    }
}
