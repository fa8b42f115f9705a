package dev.torc.proxy.client;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.feature.hosting.HostedSessions;
import dev.torc.commands.feature.hosting.Replay;
import dev.torc.proxy.link.PendingRequests;
import dev.torc.proxy.link.SessionReplay;
import dev.torc.proxy.link.SessionUser;
import dev.torc.proxy.link.Term;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.server.hosting.Modes;
import dev.torc.server.hosting.Resumption;
import dev.torc.server.hosting.SessionHost;
import dev.torc.server.hosting.SessionOptions;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one client's session at the only primary, wherever that is. {@link dev.torc.server.hosting} has the protocol.
 *
 * <pre>
 * state      event                           next state
 * DETACHED   a link to the primary is free   REPLAYING, or ATTACHED if there is nothing to replay
 *            there is no single primary      CLOSED; the client shares connections from now on
 *            the proxy's patience ends       CLOSED, with errors
 * REPLAYING  the replay is answered          ATTACHED
 * any other  the session departs or is lost  DETACHED
 *            the node ends the session       CLOSED
 * </pre>
 *
 * <p>A node's reports only change fields. The session acts on them in its client's turn, in {@link #work}.
 */
final class MovingSession implements SessionUser {
    private static final byte[] NO_REPLAY = {};
    private static final long MS = 1_000_000;
    private static final long CHECK_NS = 50 * MS;

    /** The least time that a former primary gets to acknowledge a recall. */
    private static final long GRACE_NS = 500 * MS;

    /** Buffers shrink as the proxy's memory fills, so that slow readers leave room for the others. */
    private static final int READERS_AT_FULL_SIZE = 1_024;

    private static final int BUFFER_BYTES_MIN = 16 << 10;

    private enum State {
        DETACHED,
        REPLAYING,
        ATTACHED,
        CLOSED
    }

    /** One session at one node. */
    private static final class Stay {
        final NodeAddress node;
        final SessionHost host;
        final LongConsumer answers;

        @Nullable SessionReplay replay;

        /** The term of the writes that the node acknowledges in this session. */
        Term term;

        long answered;
        int modes;
        boolean isRecalled;

        /** Whether the client has output since the last progress, which may be part of a reply. */
        boolean isMidReply;

        /** When the node counts as lost, if it is recalled. */
        long deadlineNs;

        Stay(NodeAddress node, SessionHost host, LongConsumer answers, Term term) {
            this.term = term;
            this.node = node;
            this.host = host;
            this.answers = answers;
        }
    }

    private static final long UNANSWERED_NS = 500 * MS;

    private final ClientLoop loop;
    private final SessionRoutes routes;
    private final SessionClient client;
    private final PendingRequests pending;

    private State state = State.DETACHED;
    private @Nullable Stay stay;

    /** The session that has departed. It stays open until its successor is ready, because others wait for that. */
    private @Nullable SessionHost predecessor;

    private byte[] replay = NO_REPLAY;
    private byte @Nullable [] resolvedRequest;
    private long id;
    private int modes;
    private long writeEpoch;
    private long writePosition;

    private boolean isNew = true;
    private long detachedNs;
    private long recalledNs;
    private long blockedNs;
    private boolean isDue = true;
    private boolean hasTimer;

    MovingSession(ClientLoop loop, SessionClient client) {
        this.loop = loop;
        this.routes = loop.sessions();
        this.client = client;
        this.pending = new PendingRequests(loop.memory().pool());
        this.detachedNs = loop.nowNs();
        routes.sessions.add(this);
    }

    PendingRequests pending() {
        return pending;
    }

    /** Whether the session is in any of some {@link Modes}. */
    boolean is(int someModes) {
        return (modes & someModes) != 0;
    }

    /** Whether the proxy may write a reply of its own, or change the user. */
    boolean isIdle() {
        return pending.isEmpty() && (stay == null || state == State.ATTACHED && !stay.isMidReply);
    }

    void loginChanged() {
        if (stay != null) {
            stay.host.logIn(client.state().login());
        }
    }

    // ---- turns

    boolean hasWork() {
        return isDue
                || stay instanceof Stay at && (at.host.hasWork() || unsentBytes(at) > 0 && at.host.acceptsRequests());
    }

    private int unsentBytes(Stay at) {
        return at.isRecalled ? 0 : at.replay != null ? at.replay.unsent.length() : pending.unsentBytes();
    }

    void work() {
        if (isDue) {
            isDue = false;
            if (state == State.DETACHED) {
                attach();
            }
            if (stay instanceof Stay at) {
                supervise(at);
            }
        }
        if (stay instanceof Stay at) {
            if (at.replay instanceof SessionReplay replaying) {
                replaying.unsent.drop(at.host.offer(replaying.unsent.first(), unsentBytes(at)));
            } else {
                pending.sent(at.host.offer(pending.unsentAddress(), unsentBytes(at)));
            }
            at.host.flush();
        }
    }

    @Override
    public void wake() {
        client.wake();
    }

    @Override
    public void retry() {
        isDue = state != State.CLOSED;
        client.wake();
    }

    private void retryLater() {
        if (!hasTimer) {
            hasTimer = true;
            loop.later(CHECK_NS, () -> {
                hasTimer = false;
                retry();
            });
        }
    }

    // ---- arriving

    private void attach() {
        if (isNew && loop.nowNs() - detachedNs > GRACE_NS && routes.former() instanceof NodeAddress unreachable) {
            routes.vacated(unreachable);
        }
        NodeAddress node = isNew && routes.former() != null ? routes.former() : routes.home();
        if (node == null) {
            shareConnections();
        } else if (routes.open(node, client.connection(), client.opening(id), this) instanceof SessionHost host) {
            stay = new Stay(
                    node, host, routes.links.answersOf(node), loop.links().term(node));
            stay.replay =
                    replay.length == 0 ? null : new SessionReplay(loop.memory().pool(), replay);
            state = State.REPLAYING;
        } else if (isOutOfPatience()) {
            giveUp(node + " cannot be reached");
        } else {
            retryLater();
        }
    }

    private boolean isOutOfPatience() {
        long patienceNs = loop.settings().patienceMs() * MS;
        return loop.nowNs() - detachedNs >= patienceNs
                && (is(Modes.IRRECOVERABLE)
                        || !pending.isEmpty() && loop.nowNs() - pending.firstArrivalNs() >= patienceNs);
    }

    private void supervise(Stay at) {
        if (!at.isRecalled && !routes.isHome(at.node)) {
            if (mayFinishWatch(at)) {
                retryLater();
                return;
            }
            recall(at);
        }
        if (at.isRecalled && wantsOutput() && loop.nowNs() - at.deadlineNs >= 0) {
            at.host.abort();
            lost();
        } else if (at.isRecalled) {
            if (!wantsOutput()) {
                heard(at); // the node is not to blame
            }
            retryLater();
        } else if (state == State.REPLAYING && (at.replay == null || at.answered == at.replay.commands)) {
            resume(at);
        }
    }

    /**
     * When the shard is split, an open watch or an unanswered WATCH gets time to reach its EXEC. That ends when the
     * node leaves a request unanswered, because it serves only sessions whose EXEC can still succeed.
     */
    private boolean mayFinishWatch(Stay at) {
        return state == State.ATTACHED
                && (pending.isEmpty() || loop.nowNs() - pending.firstArrivalNs() < UNANSWERED_NS)
                && (is(Modes.WATCHING) || pending.isAnySent() && !is(Modes.BLOCKED))
                && routes.hasJustBeenSplit(at.node);
    }

    private void resume(Stay at) {
        // An error in a transaction only aborts it.
        if (at.replay != null
                && at.replay.error() instanceof String error
                && (is(Modes.IRRECOVERABLE) || (at.modes & Modes.IN_MULTI) == 0)) {
            giveUp("its session cannot be restored: " + error);
            return;
        }
        if (is(Modes.SUBSCRIBED) && loop.nowNs() - recalledNs > SessionHost.BARRIER_NS) {
            giveUp("its subscriptions took so long to move that it may have missed messages");
            return;
        }
        if (!isNew || id != 0) { // a new client has an id if it has passed through the former primary
            long waitedMs = is(Modes.BLOCKED) ? (loop.nowNs() - blockedNs) / MS : 0;
            at.host.resume(new Resumption(pending.doubtful(), waitedMs, is(Modes.WATCHING), writeEpoch, writePosition));
        }
        at.replay = null;
        replay = NO_REPLAY;
        isNew = false;
        state = State.ATTACHED;
        closePredecessor();
        client.sessionAdvanced();
    }

    // ---- what the node reports

    @Override
    public Expectation expectation() {
        if (state != State.ATTACHED || !pending.isEmpty() && !is(Modes.BLOCKED)) {
            return Expectation.REPLY;
        }
        return is(Modes.BLOCKED | Modes.IRRECOVERABLE) ? Expectation.EVENT : Expectation.NOTHING;
    }

    @Override
    public boolean wantsOutput() {
        int unread = client.outputLength();
        return unread < BUFFER_BYTES_MIN
                || unread < Math.min(BUFFER_BYTES, loop.memory().free() / READERS_AT_FULL_SIZE);
    }

    @Override
    public void output(long address, int length) {
        Stay at = heard(stay);
        if (at.replay != null && at.answered < at.replay.commands) {
            at.replay.scan(address, length);
        } else {
            at.isMidReply = true;
            client.relay(address, length);
        }
    }

    @Override
    public void progress(long answered, int newModes, long epoch, long position) {
        Stay at = heard(stay);
        at.isMidReply = false;
        at.modes = newModes;
        if (state == State.REPLAYING) {
            at.answered = answered;
            isDue = true;
            return;
        }
        if (answered > at.answered || !is(Modes.BLOCKED)) {
            blockedNs = loop.nowNs();
            resolvedRequest = null;
        }
        long nowNs = System.nanoTime(); // a node in this process answers within the turn
        for (; at.answered < answered; at.answered++) {
            long ns = nowNs - pending.firstArrivalNs();
            pending.removeFirst();
            at.answers.accept(ns);
            client.countAnswer(ns);
        }
        modes = newModes;
        isDue |= !routes.isHome(at.node); // it may have finished a watch
        if (epoch != writeEpoch || position != writePosition) {
            writeEpoch = epoch;
            writePosition = position;
            client.writes().acknowledgedInSession(position == 0 ? null : termOf(at));
        }
        client.sessionAdvanced();
    }

    /** A term also ends when another connection to its node breaks, although the node remains the primary. */
    private Term termOf(Stay at) {
        if (at.term.isLost() && routes.isHome(at.node)) {
            at.term = loop.links().term(at.node);
        }
        return at.term;
    }

    @Override
    public void changed(SessionOptions options) {
        id = options.id();
        client.state().options(options);
    }

    @Override
    public void resolved(byte[] request) {
        resolvedRequest = request;
    }

    private Stay heard(@Nullable Stay from) {
        Stay at = Objects.requireNonNull(from);
        if (at.isRecalled) {
            at.deadlineNs = loop.nowNs() + SessionHost.BARRIER_NS + answerNs();
        }
        return at;
    }

    private long answerNs() {
        return loop.settings().nodes().answerMs() * MS;
    }

    // ---- leaving

    /**
     * Only a recalled node can time out, so a slow command never does. A node that has already owed a reply for as long
     * as a failover takes gets little more time, and so does one with which nothing would be lost.
     */
    private void recall(Stay at) {
        long waitNs = is(Modes.IRRECOVERABLE | Modes.IN_MULTI | Modes.BLOCKED)
                ? answerNs() / 2
                : pending.isAnySent() ? answerNs() / 2 - (loop.nowNs() - pending.firstArrivalNs()) : 0;
        at.deadlineNs = loop.nowNs() + Math.max(GRACE_NS, waitNs);
        recalledNs = state == State.ATTACHED ? loop.nowNs() : recalledNs;
        at.isRecalled = true;
        at.host.recall();
    }

    @Override
    public void departed(byte[] commands) {
        Stay at = heard(stay);
        replay = state == State.ATTACHED ? commands : replay;
        closePredecessor();
        predecessor = at.host;
        if (!is(Modes.SUBSCRIBED)) {
            routes.vacated(at.node);
        }
        detach(at, false);
    }

    @Override
    public void lost() {
        Stay at = heard(stay);
        boolean wasAttached = state == State.ATTACHED;
        routes.links.countLost(at.node, pending.count());
        at.term.connectionBroke();
        routes.vacated(at.node);
        detach(at, true);
        if (at.isMidReply || wasAttached && is(Modes.IRRECOVERABLE)) {
            close();
            client.closeAfterReplies("its session at " + at.node + " was lost");
        } else if (wasAttached && is(Modes.IN_MULTI)) {
            replay = Replay.ofAbortedTransaction();
        }
    }

    private void detach(Stay at, boolean mayHaveRun) {
        if (state == State.ATTACHED) {
            detachedNs = loop.nowNs();
            recalledNs = at.isRecalled ? recalledNs : detachedNs;
        }
        if (at.replay != null) {
            at.replay.unsent.release();
        }
        stay = null;
        state = State.DETACHED;
        pending.rewind(mayHaveRun);
        loop.stats().repeated += pending.count();
        if (resolvedRequest != null && !pending.replaceFirst(resolvedRequest)) {
            close();
            client.evict("there is no memory for its request");
        }
        resolvedRequest = null;
        retry();
    }

    private void shareConnections() {
        if (pending.doubtful() > 0 || is(Modes.OBSERVING)) {
            giveUp("its session cannot continue on shared connections");
            return;
        }
        client.shareConnections(this, new SessionReplay(loop.memory().pool(), replay));
        pending.clear();
        state = State.CLOSED; // the client closes the predecessor after the replay
    }

    /**
     * Answers all requests with errors, and disconnects the client, whose later requests may depend on them. A blocked
     * client gets no error, because job workers would exit.
     */
    private void giveUp(String why) {
        loop.stats().uncertain += pending.doubtful();
        loop.stats().notExecuted += pending.count() - pending.doubtful();
        for (; !pending.isEmpty() && !is(Modes.MUTED | Modes.BLOCKED); pending.removeFirst()) {
            client.refuse((pending.doubtful() > 0 && mayFirstHaveWritten()
                            ? "UNCERTAIN the command may or may not have been executed: "
                            : "ERR not executed: ")
                    + why);
        }
        close();
        client.closeAfterReplies(why);
    }

    private boolean mayFirstHaveWritten() {
        return !(pending.firstCommand(loop.proxy().commands()) instanceof CommandSpec spec)
                || spec.name().equals("exec")
                || !HostedSessions.isRepeatable(spec);
    }

    @Override
    public void ended() {
        close();
        client.closeAfterReplies();
        if (!wantsOutput()) {
            loop.later(
                    loop.settings().patienceMs() * MS,
                    () -> client.breakOff("its node has closed it, and it does not read"));
        }
    }

    private void closePredecessor() {
        if (predecessor != null) {
            predecessor.close();
        }
        predecessor = null;
    }

    void close() {
        if (stay instanceof Stay at) {
            at.host.close();
            if (at.replay != null) {
                at.replay.unsent.release();
            }
        }
        stay = null;
        state = State.CLOSED;
        isDue = false;
        closePredecessor();
        pending.clear();
        routes.links.forget(this);
        routes.sessions.remove(this);
    }
}
