package dev.torc.proxy.client;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.protocol.reply.Bytes;
import dev.torc.protocol.reply.ErrorKind;
import dev.torc.protocol.reply.Errors;
import dev.torc.proxy.client.TransactionParts.Part;
import dev.torc.proxy.link.LinkTable;
import dev.torc.proxy.link.NodeLink;
import dev.torc.proxy.link.PassingError;
import dev.torc.proxy.link.Request;
import dev.torc.proxy.resp.Answer;
import dev.torc.proxy.resp.Encoder;
import dev.torc.proxy.resp.Resp;
import dev.torc.proxy.topology.Shard;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Coordinates one EXEC whose keys span slots, by the two-phase commit that {@link dev.torc.commands.feature.crossshard}
 * describes. The shards finish by themselves whatever is abandoned here, so a failure only decides what the client is
 * told:
 *
 * <pre>
 *   step      a temporary refusal                   a lost connection
 *   ticket    try again                             try again
 *   prepare   abort, and try again                  abort, and try again
 *   decide    abort, and try again                  UNCERTAIN
 *   commit    repeat at the shard's primary         the same; UNCERTAIN if the part's replies are gone
 * </pre>
 *
 * <p>Watched keys stay watched between attempts. The client gets a null reply only if one has changed, or its
 * connection or slot was lost. Each part has a connection of its own, so no postponed command can delay its commit.
 */
final class CrossShardTransaction {
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long PAUSE_MAX_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** After this time, a shard aborts a part by itself. */
    private static final long ABORT_NS = TimeUnit.SECONDS.toNanos(2);

    private static final long ABORT_POLL_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final String ABORTED = Errors.execAborted("");

    private final Client client;
    private final ClientLoop loop;
    private final ClientRequest exec;
    private final Encoder queued;
    private final @Nullable Watches watches;
    private final int linkKind;
    private final LinkTable links;
    private final Runnable afterReply;
    private int attempts;

    /**
     * Takes over the commands and the watching connections.
     *
     * @param exec stands for the EXEC in the client's queue, or for the transaction's only command
     */
    CrossShardTransaction(
            Client client, ClientRequest exec, Encoder queued, @Nullable Watches watches, Runnable afterReply) {
        this.client = client;
        this.loop = client.loop();
        this.exec = exec;
        this.queued = queued;
        this.watches = watches;
        this.linkKind = client.linkKind();
        this.links = client.links();
        this.afterReply = afterReply;
    }

    void start() {
        if (watches != null && watches.awaitsLinks() && isPatient()) {
            loop.later(ABORT_POLL_NS, this::start);
        } else if (watches != null && !watches.areIntact(loop.placement())) {
            answerNull();
        } else {
            attempts++;
            new Attempt().begin();
        }
    }

    private boolean isPatient() {
        return loop.nowNs() - exec.arrivedNs
                < TimeUnit.MILLISECONDS.toNanos(loop.settings().patienceMs());
    }

    private void tryAgain(String error) {
        loop.suspectTopology();
        if (isPatient() && !client.isEnding()) {
            loop.stats().repeated++;
            loop.later(Math.min(PAUSE_MAX_NS, (attempts - 1) * PAUSE_NS), this::start);
        } else {
            loop.stats().notExecuted++;
            fail(error);
        }
    }

    private void answerNull() {
        answer(new Answer(client.state().resp3).nullArray().bytes());
    }

    private void answer(byte[] reply) {
        release();
        client.queue().conclude(exec, reply);
    }

    private void fail(String error) {
        release();
        client.queue().conclude(exec, error);
    }

    private void giveUp(String why) {
        release();
        client.queue().failed(exec, Request.Fate.UNKNOWN, why);
    }

    private void release() {
        queued.clear();
        if (watches != null) {
            watches.close();
        }
    }

    /** One try, under one ID and one placement. */
    private final class Attempt {
        private final TransactionParts plan =
                new TransactionParts(client, queued, watches == null ? Set.of() : watches.groups());
        private final List<Part> parts = plan.inOrder();
        private final List<Part> participants = parts.subList(0, Math.max(0, parts.size() - 1));
        private String id = "alone";
        private int unfinished;
        private boolean isDeciding;
        private boolean hasLostReplies;
        private boolean mayHaveParts;

        void begin() {
            String problem = plan.problem();
            for (int i = 0; i < parts.size() && problem == null; i++) {
                problem = connect(parts.get(i));
            }
            if (problem != null) {
                refused(problem);
            } else if (participants.isEmpty()) {
                decide();
            } else {
                obtainTicket(Objects.requireNonNull(parts.getLast().link));
            }
        }

        private @Nullable String connect(Part part) {
            NodeLink watching = watches == null ? null : watches.take(part.shard.primary());
            part.isWatching = watching != null;
            part.link = watching != null ? watching : links.take(part.shard.primary(), linkKind);
            return part.link == null ? "TRYAGAIN " + links.problem(part.shard.primary()) : null;
        }

        private void obtainTicket(NodeLink link) {
            if (attempts == 1 && link.ticket() instanceof String ticket) { // a migration ends all connections' tickets
                prepareUnder(ticket);
                return;
            }
            String ticket = UUID.randomUUID().toString();
            Part decider = parts.getLast();
            send(decider, encoder(), 0, step("TICKET", ticket, decider), this::lostUndecided, (reply, length) -> {
                if (isAccepted(reply, length)) {
                    link.ticket(ticket);
                    prepareUnder(ticket);
                }
            });
        }

        private void prepareUnder(String ticket) {
            id = ticket + "." + loop.nextTransaction();
            prepare(0);
        }

        private void prepare(int index) {
            if (index == participants.size()) {
                decide();
                return;
            }
            Part part = parts.get(index);
            part.mayBePrepared = true;
            endMulti("PREPARE", part, List.of(parts.getLast()), this::lostUndecided, (reply, length) -> {
                part.mayBePrepared = Memory.getByte(reply) == '+';
                if (isAccepted(reply, length)) {
                    prepare(index + 1);
                }
            });
        }

        private void decide() {
            Part decider = parts.getLast();
            isDeciding = true;
            endMulti("DECIDE", decider, participants, this::lostDecision, (reply, length) -> {
                if (!isAccepted(reply, length)) {
                    return;
                }
                if (Memory.getByte(reply) != '*') { // another attempt would get the same
                    abandon("a node answered a transaction with something other than its replies");
                    return;
                }
                keepReplies(decider, reply, length);
                unfinished = parts.size();
                participants.forEach(part -> finish(part, true, exec.arrivedNs));
                finished();
            });
        }

        private void endMulti(String name, Part part, List<Part> others, Loss onLoss, Reply onReply) {
            List<String> words = step(name, id, part);
            words.add(Integer.toString(plan.requiredShards()));
            others.forEach(other -> words.add(Integer.toString(other.slot)));
            send(part, part.commands, part.count + 1, words, onLoss, onReply);
        }

        /** Returns false after ending the attempt, if a step was refused or a watched key has changed. */
        private boolean isAccepted(long reply, int length) {
            int type = Memory.getByte(reply);
            if (type == '-') {
                refused(Memory.toLatin1(reply + 1, length - 3));
                return false;
            }
            if (type == '_' || type == '*' && Memory.getByte(reply + 1) == '-') {
                abort();
                answer(Memory.toArray(reply, length));
                return false;
            }
            return true;
        }

        private void refused(String error) {
            String cause = error.startsWith(ABORTED) ? error.substring(ABORTED.length()) : error;
            ErrorKind kind = ErrorKind.of(cause);
            boolean isUnsupported = cause.matches("ERR unknown (command 'TORC'|subcommand).*"); // not a current Torc
            boolean hasNotRun = error.startsWith(ABORTED)
                    || error.startsWith("CROSSSLOT")
                    || isUnsupported
                    || kind.outcome() == ErrorKind.Outcome.NOT_EXECUTED;
            if (isDeciding && !hasNotRun) {
                lostDecision(Request.Fate.UNKNOWN, cause);
                return;
            }
            abort();
            if (kind.isHiddenByProxy()) {
                tryAgain(new PassingError(cause, null, false).forClient());
            } else if (isUnsupported) {
                fail(KeyGroups.crossSlotInMulti(loop.placement()));
            } else {
                fail(cause.startsWith("CROSSSLOT") || !exec.isExec ? cause : ABORTED + cause.replaceFirst("^ERR ", ""));
            }
        }

        private void lostUndecided(Request.Fate fate, String why) {
            abort();
            tryAgain("ERR not executed: " + why);
        }

        private void lostDecision(Request.Fate fate, String why) {
            if (fate == Request.Fate.NOT_EXECUTED || exec.readOnly) {
                lostUndecided(fate, why);
            } else {
                abandon(why);
            }
        }

        /** Leaves the outcome to the shards. */
        private void abandon(String why) {
            parts.forEach(this::disconnect);
            plan.release();
            giveUp(why);
        }

        /** Frees the keys of the prepared parts. Other connections may be inside MULTI. */
        private void abort() {
            for (Part part : parts) {
                if (part.mayBePrepared) {
                    finish(part, false, loop.nowNs());
                } else if (part.isWatching) {
                    keepWatching(part);
                } else {
                    disconnect(part);
                }
            }
            plan.release();
        }

        private void finish(Part part, boolean commits, long sinceNs) {
            if ((part.link == null || !part.link.isUsable())
                    && loop.placement().isCluster()
                    && loop.placement().shard(part.slot) instanceof Shard shard) {
                endWatch(part);
                part.link = links.take(shard.primary(), linkKind);
            }
            List<String> words = step("FINISH", id, part);
            words.add(commits ? "COMMIT" : "ABORT");
            send(part, encoder(), 0, words, (_, _) -> finishLater(part, commits, sinceNs), (reply, length) -> {
                if (Memory.getByte(reply) == '-') {
                    finishLater(part, commits, sinceNs);
                } else if (commits) {
                    keepReplies(part, reply, length);
                    finished();
                } else if (part.isWatching) {
                    keepWatching(part);
                } else {
                    giveBack(part);
                }
            });
        }

        private void finishLater(Part part, boolean commits, long sinceNs) {
            disconnect(part);
            loop.suspectTopology();
            if (commits ? isPatient() : loop.nowNs() - sinceNs < ABORT_NS) {
                loop.later(PAUSE_NS, () -> finish(part, commits, sinceNs));
            } else if (commits) {
                hasLostReplies = true;
                mayHaveParts = true;
                finished();
            }
        }

        private void keepReplies(Part part, long reply, int length) {
            hasLostReplies |= Memory.getByte(reply) != '*' || !part.replies.append(reply, length);
            if (!exec.readOnly) {
                client.writes().acknowledged(Objects.requireNonNull(part.link));
            }
            giveBack(part);
        }

        private void finished() {
            if (--unfinished > 0) {
                return;
            }
            if (!participants.isEmpty() && !mayHaveParts) {
                forgetDecision();
            }
            Bytes reply = new Bytes(loop.memory().pool());
            boolean hasReply = !hasLostReplies && plan.writeReply(reply);
            plan.release();
            if (hasReply) {
                release();
                long start = exec.isExec ? reply.first() : Resp.firstElement(reply.first());
                client.queue().conclude(exec, start, (int) (reply.first() + reply.length() - start));
                afterReply.run();
            } else if (exec.readOnly) {
                tryAgain("ERR not executed: a shard's replies were lost");
            } else {
                giveUp("the transaction has committed, but a shard's replies were lost");
            }
            reply.release();
        }

        /** If this does not arrive, the decider asks the participants. */
        private void forgetDecision() {
            Part decider = parts.getLast();
            List<String> words = step("FINISH", id, decider);
            words.add("COMMIT");
            var _ = encode(encoder(), words).sendTo(links.shared(decider.shard.primary(), linkKind), new Request(), 0);
        }

        private void keepWatching(Part part) {
            Objects.requireNonNull(watches).putBack(Objects.requireNonNull(part.link));
            part.isWatching = false;
            part.link = null;
        }

        private void endWatch(Part part) {
            if (part.isWatching) {
                Objects.requireNonNull(watches).breakOff();
                part.isWatching = false;
            }
        }

        private void giveBack(Part part) {
            endWatch(part);
            Objects.requireNonNull(part.link).giveBack();
            part.link = null;
        }

        private void disconnect(Part part) {
            endWatch(part);
            if (part.link != null) {
                part.link.close();
                part.link = null;
            }
        }
    }

    // ---- requests

    /** Takes a reply, whose bytes are valid during the call. */
    private interface Reply {
        void take(long address, int length);
    }

    private interface Loss {
        void take(Request.Fate fate, String why);
    }

    private static List<String> step(String name, String id, Part part) {
        return new ArrayList<>(List.of("TORC", name, id, Integer.toString(part.slot)));
    }

    private Encoder encoder() {
        return new Encoder(loop.memory().pool());
    }

    private static Encoder encode(Encoder to, List<String> words) {
        to.command(words.size());
        words.forEach(to::word);
        return to;
    }

    /** Sends a step after some encoded commands. If the node refuses one of those, its error is the reply. */
    private static void send(Part part, Encoder before, int count, List<String> words, Loss onLoss, Reply onReply) {
        Request request = new Request() {
            private byte @Nullable [] firstError;

            @Override
            protected void passed(long address, int length) {
                if (firstError == null && Memory.getByte(address) == '-') {
                    firstError = Answer.error(ABORTED + Memory.toLatin1(address + 1, length - 3));
                }
            }

            @Override
            protected void replied(long address, int length) {
                release();
                if (firstError == null || Memory.getByte(address) != '-') {
                    onReply.take(address, length);
                    return;
                }
                try (NativeBuffer error = NativeBuffer.copyOf(firstError)) {
                    onReply.take(error.address(), firstError.length);
                }
            }

            @Override
            protected void failed(Fate fate, String why) {
                release();
                onLoss.take(fate, why);
            }
        };
        if (!encode(before, words).sendTo(part.link, request, count)) {
            boolean isConnected = part.link != null && part.link.isUsable();
            onLoss.take(
                    Request.Fate.NOT_EXECUTED,
                    isConnected ? LinkTable.NO_MEMORY : part.shard.primary() + " cannot be reached");
        }
    }
}
