package dev.torc.server.session;

import dev.torc.protocol.reply.Deferral;
import dev.torc.server.session.HeldReplies.Need;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Flags the replies of a shared connection that are not safe yet, instead of holding back its output. See
 * {@link Deferral}. The flagged replies of one turn share a verdict.
 */
final class DeferredReplies {
    /** Generous, because these turns keep no output, and the limit delays all clients of a proxy. */
    private static final int TURNS_MAX = 1 << 14;

    private static final byte[] CONFIRMED = {Deferral.CONFIRMED};
    private static final byte[] UNCERTAIN = {Deferral.UNCERTAIN};
    private static final byte[] AWAITS_SHARDS = {Deferral.AWAITS_SHARDS};

    private final class Verdict extends HeldReplies.Turn {
        private int replies;
        private byte @Nullable [] bytes;

        /** Null unless the only reply is that of a script which has passed an invalidation on. */
        private @Nullable CompletableFuture<Boolean> shards;

        @Override
        Session session() {
            return session;
        }

        @Override
        void release() {
            decide(shards == null ? CONFIRMED : AWAITS_SHARDS);
        }

        @Override
        void endUncertain() {
            decide(UNCERTAIN);
        }

        private void decide(byte[] outcome) {
            bytes = outcome;
            while (verdicts.peek() instanceof Verdict first && first.bytes instanceof byte[] decided) {
                spare = verdicts.remove();
                for (int i = 0; i < first.replies; i++) {
                    session.output.write(decided, 0, 1);
                }
                if (first.shards instanceof CompletableFuture<Boolean> confirmed
                        && decided[0] == Deferral.AWAITS_SHARDS) {
                    awaitingShards.add(confirmed);
                    var _ = confirmed.thenRunAsync(DeferredReplies.this::tellOfShards, session::onLoop);
                }
            }
            session.wakeIfOpen();
        }
    }

    private final Session session;
    private final ArrayDeque<Verdict> verdicts = new ArrayDeque<>();
    private final ArrayDeque<CompletableFuture<Boolean>> awaitingShards = new ArrayDeque<>();
    private @Nullable Verdict spare;

    private @Nullable Need need;
    private long position = Long.MIN_VALUE;
    private int flagged;

    /** Whether a command that must wait has no reply yet, because it is postponed. The next reply waits for it. */
    private boolean isFlagDue;

    DeferredReplies(Session session) {
        this.session = session;
    }

    /**
     * Flags a command's reply if it must wait.
     *
     * @param mark where the reply begins in the output
     * @param elsewhere see {@link TurnNeeds#take}
     */
    void commandEnded(long mark, long elsewhere) {
        CompletableFuture<Boolean> shards = session.context.scriptInvalidations.take();
        if (shards != null) {
            turnEnded(); // the script gets a verdict of its own
            need = need == null ? Need.COMMIT : need;
            isFlagDue = true;
        }
        TurnNeeds needs = session.context.needs;
        if (needs.take(session, elsewhere) instanceof Need own) {
            need = need == null ? own : need.and(own);
            position = Math.max(position, needs.position());
            isFlagDue = true;
        }
        if (isFlagDue && session.output.flagAsDeferred(mark)) {
            isFlagDue = false;
            flagged++;
        }
        if (shards != null) {
            awaitVerdict(shards);
        }
    }

    void turnEnded() {
        awaitVerdict(null);
    }

    private void awaitVerdict(@Nullable CompletableFuture<Boolean> shards) {
        if (flagged > 0 && need instanceof Need all) {
            Verdict verdict = spare == null ? new Verdict() : spare;
            spare = null;
            verdict.replies = flagged;
            verdict.bytes = null;
            verdict.shards = shards;
            verdicts.add(verdict);
            session.context.held.add(verdict, all, position);
            flagged = 0;
            if (!isFlagDue) {
                need = null;
                position = Long.MIN_VALUE;
            }
        }
    }

    private void tellOfShards() {
        while (!session.broken && awaitingShards.peek() instanceof CompletableFuture<Boolean> first && first.isDone()) {
            byte verdict = awaitingShards.remove().join() ? Deferral.SHARDS_CONFIRMED : Deferral.SHARDS_UNCERTAIN;
            session.output.write(new byte[] {verdict}, 0, 1);
        }
        session.wakeIfOpen();
    }

    boolean hasRoom() {
        return verdicts.size() + awaitingShards.size() < TURNS_MAX;
    }
}
