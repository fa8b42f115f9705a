package dev.torc.server.session;

import dev.torc.protocol.reply.Output;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The queue of a session's output that must not be sent yet. Each hold keeps back the output from some offset on, and
 * holds leave the queue in order.
 *
 * <ul>
 *   <li>A <b>turn</b> waits in {@link HeldReplies} for the journal or for replicas. The session <i>runs ahead</i>: it
 *       keeps executing requests, so that each waits for one round trip, and not for those of earlier turns too.
 *   <li>A <b>message</b> waits for a {@link CommitFence}. The session stops executing once a reply follows it.
 *   <li><b>All output</b> waits for an event, such as the primary's count of misses, and the session stops executing.
 * </ul>
 */
final class HeldOutput {
    private static final int TURNS_MAX = 256;

    /** The barrier that also keeps back earlier output that is not sent yet. */
    private static final long ALL = -1;

    final class Hold extends HeldReplies.Turn {
        /** The offset from which output is kept back. It never decreases along the queue. */
        private long barrier;

        /** Where the turn's replies begin. */
        private long turnOffset;

        /** How many commands the earlier output answers; -1 unless this is a turn that ran ahead. */
        private long answersBefore;

        private boolean isTurn;
        private boolean stopsExecution;
        private boolean isReleased;

        @Override
        void release() {
            isReleased = true;
            stopsExecution(false);
            while (holds.peek() instanceof Hold first && first.isReleased) {
                spare = holds.remove();
                first.forget();
            }
            session.wakeIfOpen();
        }

        /** Replaces the replies of this turn and all later output by an error. */
        @Override
        void endUncertain() {
            if (holds.contains(this)) {
                Hold dropped;
                do {
                    dropped = holds.removeLast();
                    dropped.forget();
                } while (!dropped.equals(this));
                session.endUncertain(turnOffset);
                session.wakeIfOpen();
            }
        }

        private void stopsExecution(boolean stops) {
            stoppers += Boolean.compare(stops, stopsExecution);
            stopsExecution = stops;
        }

        private void forget() {
            stopsExecution(false);
            turns -= isTurn ? 1 : 0;
            if (equals(lastMessage)) {
                lastMessage = null;
            }
        }

        @Override
        Session session() {
            return session;
        }
    }

    private final Session session;
    private final Output output;
    private final ArrayDeque<Hold> holds = new ArrayDeque<>(1);

    private int turns;
    private int stoppers;

    private @Nullable Hold lastMessage;
    private @Nullable CompletableFuture<Boolean> lastRound;

    /** Reused, so that a client that awaits each reply allocates nothing. */
    private @Nullable Hold spare;

    HeldOutput(Session session) {
        this.session = session;
        this.output = session.output;
    }

    /** Holds a turn's replies until the caller releases the result. */
    Hold addTurn(long offset, long answersBefore) {
        boolean ranAhead = turns++ > 0;
        Hold hold = add(ranAhead ? offset : ALL);
        hold.isTurn = true;
        hold.turnOffset = offset;
        hold.answersBefore = ranAhead ? answersBefore : -1;
        return hold;
    }

    /** Holds the message that is written next until a round of the {@link CommitFence} has passed. */
    @SuppressWarnings("ReferenceEquality") // the messages of one round share its future
    void addMessage(CompletableFuture<Boolean> round) {
        if (lastMessage == null || lastRound != round) {
            lastMessage = add(output.mark());
            lastRound = round;
            var _ = round.thenAccept(session::closeUnlessCommitted).thenRun(lastMessage::release);
        }
    }

    /** Holds all output until an event, which may happen on any thread. */
    void addAllUntil(CompletableFuture<?> event) {
        Hold hold = add(ALL);
        hold.stopsExecution(true);
        var _ = event.thenRun(() -> session.onLoop(hold::release));
    }

    private Hold add(long barrier) {
        if (holds.peekLast() instanceof Hold last && last.barrier > barrier) {
            holds.forEach(earlier -> earlier.barrier = Math.min(earlier.barrier, barrier));
        }
        Hold hold = spare == null ? new Hold() : spare;
        spare = null;
        hold.barrier = barrier;
        hold.answersBefore = -1;
        hold.isTurn = false;
        hold.isReleased = false;
        holds.add(hold);
        return hold;
    }

    /** Notes that the output ends with a reply. */
    void replied() {
        if (lastMessage instanceof Hold message && !message.isReleased) {
            message.stopsExecution(true);
        }
    }

    boolean isEmpty() {
        return holds.isEmpty();
    }

    boolean hasTurns() {
        return turns > 0;
    }

    boolean hasReplies() {
        return turns > 0 || stoppers > 0;
    }

    /** Whether the session may execute another turn behind what is held. */
    boolean hasRoom() {
        return stoppers == 0 && (turns == 0 || turns < TURNS_MAX && output.pendingBytes() < Session.TURN_REPLY_BYTES);
    }

    /** Returns the length of the output's next piece that may be sent. The queue must not be empty. */
    int releasedLength() {
        long barrier = holds.getFirst().barrier;
        return barrier == ALL ? 0 : output.pieceLengthBefore(barrier);
    }

    /** Returns how many commands the sent output answers, if it ends at a turn that ran ahead; otherwise -1. */
    long sentAnswers() {
        return holds.peek() instanceof Hold first
                        && output.sentBytes() == first.turnOffset
                        && output.pieceLengthBefore(first.turnOffset) == 0
                ? first.answersBefore
                : -1;
    }
}
