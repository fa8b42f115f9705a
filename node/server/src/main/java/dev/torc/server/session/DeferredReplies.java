package dev.torc.server.session;

import dev.torc.protocol.reply.Deferral;
import dev.torc.server.session.HeldReplies.Need;
import org.jspecify.annotations.Nullable;

/**
 * Flags the replies of a shared connection that are not safe yet, instead of holding back its output. See
 * {@link Deferral}. The flagged replies of one turn share a hold, whose end sends their verdicts.
 */
final class DeferredReplies {
    private final Session session;
    private final ReplyHolds holds;

    private @Nullable Need need;
    private long position = Long.MIN_VALUE;
    private int flagged;

    /** Whether a command that must wait has no reply yet, because it is postponed. The next reply waits for it. */
    private boolean isFlagDue;

    DeferredReplies(Session session) {
        this.session = session;
        this.holds = new ReplyHolds(session);
    }

    /**
     * Flags a command's reply if it must wait.
     *
     * @param mark where the reply begins in the output
     * @param elsewhere see {@link Session#takeNeed}
     */
    void commandEnded(long mark, long elsewhere) {
        if (session.takeNeed(elsewhere) instanceof Need own) {
            need = need == null ? own : need.and(own);
            position = Math.max(position, session.neededPosition);
            isFlagDue = true;
        }
        if (isFlagDue && session.output.flagAsDeferred(mark)) {
            isFlagDue = false;
            flagged++;
        }
    }

    void turnEnded() {
        if (flagged > 0 && need instanceof Need all) {
            LoopContext context = session.context;
            context.held.add(holds.addDeferred(flagged, position, context.server.nanoTime()), all);
            flagged = 0;
            if (!isFlagDue) {
                need = null;
                position = Long.MIN_VALUE;
            }
        }
    }

    boolean hasRoom() {
        return holds.hasRoomForDeferred();
    }
}
