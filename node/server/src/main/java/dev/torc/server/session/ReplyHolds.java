package dev.torc.server.session;

import dev.torc.protocol.reply.Deferral;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * The turns of one session whose replies wait in {@link HeldReplies}, oldest first. There are several only while the
 * session <i>runs ahead</i>: it keeps executing requests, so that each of them waits for one round trip to the
 * replicas, and not for those of earlier turns too.
 */
final class ReplyHolds {
    private static final int TURNS_MAX = 256;

    /** Turns with {@link DeferredReplies} keep no output, and a limit would delay all clients of a proxy. */
    private static final int DEFERRED_TURNS_MAX = 1 << 14;

    private static final byte[] CONFIRMED = {Deferral.CONFIRMED};
    private static final byte[] UNCERTAIN = {Deferral.UNCERTAIN};

    /** Holds back the output from a turn's first reply on. */
    final class Hold {
        private long outputOffset;
        private long position;
        private long sinceNs;

        /** How many commands the earlier output answers; -1 unless this turn ran ahead. */
        private long answersBefore;

        private boolean isReleased;

        /** How many replies of this turn were sent ahead of their verdict; 0 if the output is held. */
        private int deferred;

        private byte[] verdict = CONFIRMED;

        /** Returns the journal position that must be safe. */
        long position() {
            return position;
        }

        long sinceNs() {
            return sinceNs;
        }

        void release() {
            isReleased = true;
            while (holds.peek() instanceof Hold first && first.isReleased) {
                spare = holds.remove();
                for (int i = 0; i < first.deferred; i++) {
                    session.output.write(first.verdict, 0, 1);
                }
            }
            session.holdsChanged(deferred == 0 && !holds.isEmpty());
        }

        /** Closes the connection, because it is unknown whether the changes will reach the disk. */
        void giveUp() {
            holds.clear();
            session.breakOff("the disk of the journal does not take its writes");
            session.holdsChanged(false);
        }

        /** Replaces the replies of this turn and of all later ones by an error. Deferred replies fail alone. */
        void endUncertain() {
            if (deferred > 0) {
                verdict = UNCERTAIN;
                release();
            } else if (holds.contains(this)) {
                Hold dropped;
                do {
                    dropped = holds.removeLast();
                } while (!dropped.equals(this));
                session.endUncertain(outputOffset);
                session.holdsChanged(!holds.isEmpty());
            }
        }
    }

    private final Session session;
    private final ArrayDeque<Hold> holds = new ArrayDeque<>(1);

    /** Reused, so that a client that awaits each reply allocates nothing. */
    private @Nullable Hold spare;

    ReplyHolds(Session session) {
        this.session = session;
    }

    Hold add(long outputOffset, long answersBefore, long position, long nowNs) {
        Hold hold = spare == null ? new Hold() : spare;
        spare = null;
        hold.outputOffset = outputOffset;
        hold.answersBefore = holds.isEmpty() ? -1 : answersBefore;
        hold.position = position;
        hold.sinceNs = nowNs;
        hold.isReleased = false;
        holds.add(hold);
        return hold;
    }

    /** Adds a turn that has flagged some replies. A session's holds are either all deferred, or none is. */
    Hold addDeferred(int replies, long position, long nowNs) {
        Hold hold = add(0, 0, position, nowNs);
        hold.deferred = replies;
        hold.verdict = CONFIRMED;
        return hold;
    }

    boolean hasRoomForDeferred() {
        return holds.size() < DEFERRED_TURNS_MAX;
    }

    boolean hasRoom() {
        return holds.size() < TURNS_MAX && session.output.pendingBytes() < Session.TURN_REPLY_BYTES;
    }

    /** Returns the length of the output's next piece that may be sent while a turn is held. */
    int releasedLength() {
        Hold first = holds.getFirst();
        return first.answersBefore < 0 ? 0 : session.output.pieceLengthBefore(first.outputOffset);
    }

    /** Returns how many commands the sent output answers, if it ends at a turn that ran ahead; otherwise -1. */
    long sentAnswers() {
        Hold first = holds.getFirst();
        return session.output.sentBytes() == first.outputOffset && releasedLength() == 0 ? first.answersBefore : -1;
    }
}
