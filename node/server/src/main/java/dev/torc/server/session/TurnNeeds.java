package dev.torc.server.session;

import dev.torc.commands.call.TurnWrites;
import dev.torc.persistence.LoopLog;
import dev.torc.server.session.HeldReplies.Need;
import org.jspecify.annotations.Nullable;

/**
 * Decides what the running turn's replies must wait for, so that the changes that they acknowledge or show are safe.
 * One per event loop.
 */
final class TurnNeeds {
    private static final long NONE = Long.MIN_VALUE;

    private final LoopLog log;
    private final TurnWrites writes;
    private final HeldReplies held;

    /** The log's reply position before the commands that {@link #take} looks at next. */
    private long positionBefore;

    private long position;

    TurnNeeds(LoopLog log, TurnWrites writes, HeldReplies held) {
        this.log = log;
        this.writes = writes;
        this.held = held;
    }

    void beginTurn() {
        positionBefore = log.beginTurn();
    }

    /**
     * Returns what the replies since the last call must wait for, or null if they may go.
     *
     * @param elsewhere where the changes of a blocked command end that was served in an earlier turn, possibly of this
     *     same loop; otherwise {@link Long#MIN_VALUE}
     */
    @Nullable Need take(Session session, long elsewhere) {
        long after = Math.max(log.replyPosition(), elsewhere);
        boolean wroteUnsafe = (after > positionBefore || elsewhere > NONE) && !log.mayTellOf(after);
        // Other loops and expiry also move the position, but a read acknowledges neither.
        boolean onlyReads = session.client.takeOnlyReads() && elsewhere == NONE;
        long gated = wroteUnsafe && (!onlyReads || log.hasReadLeases()) ? after : NONE;
        if (writes.excludesFills()) {
            log.wroteAfterAll();
        }
        long promised = log.promised();
        long confirmed = writes.end(session.client)
                ? log.endOfAll()
                : promised > NONE && writes.confirmsAllButFills() ? promised : NONE;
        long unconfirmed = held.ifUnconfirmed(confirmed);
        long unwritten = promised > NONE && !log.isWritten(promised) ? promised : NONE;
        position = Math.max(Math.max(log.takeUnsafeSeen(), gated), Math.max(unconfirmed, unwritten));
        beginTurn();
        // Any command may evict. A replica that was held for that would wait for its own acknowledgement, and a
        // session link must have its reply when this turn ends.
        if (position == NONE || session.broken || session.client.replica() || session.isSuperseded) {
            return null;
        }
        if (unconfirmed > NONE) {
            return Need.SUCCESSORS;
        }
        if (unwritten > NONE) {
            return Need.JOURNAL;
        }
        return (gated == NONE || onlyReads) && log.hasReadLeases() ? Need.COMMIT : Need.GATE;
    }

    /** Returns the journal position that belongs to the last result of {@link #take}. */
    long position() {
        return position;
    }
}
