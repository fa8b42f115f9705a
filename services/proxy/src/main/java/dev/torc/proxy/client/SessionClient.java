package dev.torc.proxy.client;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.feature.cluster.LocalReads.Outcome;
import dev.torc.proxy.link.SessionReplay;
import dev.torc.proxy.resp.Answer;
import dev.torc.proxy.resp.CommandWords;
import dev.torc.proxy.resp.Encoder;
import dev.torc.proxy.resp.ReplyMode;
import dev.torc.server.hosting.LocalReader;
import dev.torc.server.hosting.Modes;
import dev.torc.server.hosting.Opening;
import dev.torc.server.hosting.SessionCarrier;
import dev.torc.transport.Connection;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * A client that gets a {@link MovingSession} of its own whenever the cluster has one shard. Before its login, and with
 * more shards, its requests are served like any other's.
 */
final class SessionClient extends Client implements SessionCarrier {
    private static final long KEEP_ALIVE_NS = 250_000_000;

    /** Bounds the error of the idle time in CLIENT LIST. Each report crosses zones. */
    private static final long IDLE_REPORT_NS = 3_000_000_000L;

    /** So many reads in a row suggest that no write follows, which a wait for the session would delay. */
    private static final int DRAIN_AFTER_READS = 16;

    /** Bounds what such waits cost a long pipeline whose reads need the primary anyway. */
    private static final long DRAIN_INTERVAL_NS = 20_000_000;

    private final SessionRoutes routes;
    private final LocalReader.Sink sink = this::relay;
    private long keptAliveNs;
    private long nextDrainNs;
    private int orderedReads;
    private @Nullable MovingSession session;
    private boolean waitsForSession;

    /** The session whose state is being rebuilt on shared connections, by the next {@link #replayed} commands. */
    private @Nullable MovingSession ending;

    private int replayed;

    /** Whether the client watched keys in a session that has ended. */
    private boolean hasLostWatch;

    SessionClient(ClientLoop loop, Connection connection, long id) {
        super(loop, connection, id);
        routes = loop.sessions();
        keptAliveNs = loop.nowNs();
        nextDrainNs = loop.nowNs();
    }

    Opening opening(long id) {
        Connection from = connection();
        return new Opening(
                from.remoteAddress(),
                from.localAddress(),
                from.isTls(),
                activity().createdMs,
                loop().settings().patienceMs(),
                state().login(),
                state().options(id));
    }

    // ---- routing

    @Override
    boolean route(int command, long input) {
        if (replayed > 0) {
            boolean isTaken = super.route(command, input);
            replayed -= isTaken ? 1 : 0;
            return isTaken;
        }
        endReplay();
        if (session == null && !hasLostWatch && !mayBeginSession()) {
            return super.route(command, input);
        }
        if (session == null) {
            writes().sessionBegins();
        }
        CommandWords words = routes.words;
        words.turnTo(command, input);
        CommandSpec spec = loop().proxy().commands().resolve(words);
        String name = spec == null || !spec.allowsArguments(words.count()) ? "" : spec.fullName();
        if (hasLostWatch) {
            return failsLostWatch(name) || super.route(command, input);
        }
        if (mustWaitForAll()) {
            return false;
        }
        if (name.equals("auth") || name.equals("hello") && Logins.passwordOfHello(words) > 0) {
            return !mustWaitForSession() && logIn(words, name);
        }
        if (!state().isAuthenticated() || isForProxy(words, name)) {
            return !mustWaitForSession()
                    && (isInMulti() ? forward(words) : super.route(command, input) && countAsRequest());
        }
        if (spec != null && loop().proxy().pause().holds(spec)) {
            waitForPause();
            return false;
        }
        if (spec == null || !spec.isReadonly() || !(routes.reader() instanceof LocalReader reader)) {
            orderedReads = 0;
        } else if (mustDrain()) {
            return false;
        } else if (readsLocally(reader, spec, words)) {
            return true;
        }
        return name.equals("reset") ? !mustWaitForSession() && reset(words) : forward(words);
    }

    /**
     * Whether a read waits until the forwarded requests are answered. Otherwise, after one forwarded request, each read
     * of a connection that is never idle would follow its predecessor to the primary.
     */
    private boolean mustDrain() {
        if (orderedReads < DRAIN_AFTER_READS || loop().nowNs() - nextDrainNs < 0) {
            return false;
        }
        if (!session().is(Modes.ANY) && mustWaitForSession()) {
            return true;
        }
        orderedReads = 0;
        nextDrainNs = loop().nowNs() + DRAIN_INTERVAL_NS;
        return false;
    }

    /** Only a client without unanswered requests and without state at the primary can be answered elsewhere. */
    private boolean readsLocally(LocalReader reader, CommandSpec spec, CommandWords words) {
        MovingSession own = session();
        if (!own.isIdle() || !own.wantsOutput()) {
            if (!own.pending().isFull()) { // or else the request comes again
                reader.skip(Outcome.ORDERED);
                orderedReads++;
            }
            return false;
        }
        if (own.is(Modes.ANY)
                || state().noTouch
                || !words.isEncoded()
                || !ReplicaReads.suitsLease(spec, words)
                || !reader.actAs(state().login().user(), state().database, state().resp3)) {
            reader.skip(Outcome.UNSUPPORTED);
            return false;
        }
        if (!reader.read(words.start(), words.encodedLength(), sink)) {
            return false;
        }
        countAnswer(System.nanoTime() - loop().nowNs());
        if (loop().nowNs() - keptAliveNs > (reader.closesIdleClients() ? KEEP_ALIVE_NS : IDLE_REPORT_NS)) {
            keptAliveNs = loop().nowNs();
            own.loginChanged(); // counts as activity at the primary, and has no reply
        }
        return true;
    }

    @Override
    boolean isMuted() {
        return replayed > 0 || session != null && session.is(Modes.MUTED) || super.isMuted();
    }

    private boolean mayBeginSession() {
        return (routes.home() != null || routes.former() != null)
                && (!loop().proxy().isStandingIn() || routes.isHomeLocal())
                && !transaction().isOpen()
                && !transaction().isWatching()
                && !subscriptions().areThere()
                && !tracking().isOn()
                && state().replies == ReplyMode.ON;
    }

    /** Gives a client that has not logged in a session, so that the node's timeout and CLIENT commands apply to it. */
    void ensureSession() {
        if (session == null && ending == null && !state().isAuthenticated() && !isEnding() && mayBeginSession()) {
            session().wake();
        }
    }

    private boolean isInMulti() {
        return session != null && session.is(Modes.IN_MULTI);
    }

    /** An application may pause only the clients of its own proxy. */
    private boolean isForProxy(CommandWords words, String name) {
        return switch (name) {
            case "client|pause", "client|unpause" -> state().login().isApplication();
            case "wait", "waitaof" -> writes().predatesSession();
            case "torc|prefixes" -> true; // the primary does not know the reads at its replicas
            case "role" -> loop().proxy().masterOf(connection()) != null;
            case "info" ->
                loop().proxy().masterOf(connection()) != null
                        || words.count() == 2 && (words.is(1, "proxy") || words.is(1, "nodes"));
            default -> false;
        };
    }

    private boolean logIn(CommandWords words, String name) {
        if (isInMulti() || session != null && session.is(Modes.SUBSCRIBED) && !state().resp3) {
            return forward(words); // for the node's error
        }
        if (!Logins.isReady(this, words)) {
            return false;
        }
        byte[] reply = name.equals("auth") ? Logins.auth(this, words) : Logins.hello(this, words);
        if (reply[0] != '-') {
            session().loginChanged();
        }
        if (reply[0] == '-' || name.equals("auth")) {
            return answer(reply) && countAsRequest();
        }
        // Only the node knows the id in the reply.
        return forward(
                routes.encoder.command(4).words(words, 0, 2).word("SETNAME").word(state().name));
    }

    /** Lets a command that the proxy has answered use up the session's CLIENT REPLY SKIP. */
    private boolean countAsRequest() {
        return session == null
                || !session.is(Modes.MUTED)
                || forward(routes.encoder.command(1).word("PING"));
    }

    private boolean reset(CommandWords words) {
        forward(words);
        state().leave();
        return true;
    }

    private boolean forward(CommandWords words) {
        if (session().pending().isFull()) {
            return !mustWaitForSession();
        }
        if (!words.isEncoded()) {
            return forward(routes.encoder.all(words));
        }
        if (!enqueue(words.start(), words.encodedLength())) {
            if (mustWaitForSession()) {
                return false;
            }
            OversizedRequest.refuse(this);
        }
        return true;
    }

    private boolean forward(Encoder request) {
        requireMemory(request.isComplete() && enqueue(request.address(), request.length()));
        request.clear();
        return true;
    }

    private boolean enqueue(long address, int length) {
        return session().pending().add(address, length, loop().nowNs());
    }

    private void requireMemory(boolean hadRoom) {
        if (!hadRoom) {
            evict("there is no memory for its requests or replies");
        }
    }

    private MovingSession session() {
        if (session == null) {
            session = new MovingSession(loop(), this);
        }
        return session;
    }

    @Override
    boolean mustWaitForSession() {
        waitsForSession = session != null && !session.isIdle();
        if (waitsForSession) {
            waitForNode();
        }
        return waitsForSession;
    }

    // ---- what the session reports

    void sessionAdvanced() {
        if (waitsForSession) {
            waitsForSession = false;
            nodeIsReady();
        }
    }

    void relay(long address, int length) {
        requireMemory(output.append(address, length));
    }

    void countAnswer(long ns) {
        loop().stats().requests++;
        loop().stats().answered(ns);
        long slowMs = loop().settings().slowMs();
        if (slowMs >= 0 && ns >= slowMs * 1_000_000) {
            loop().proxy().slow().countUnlogged();
        }
    }

    // ---- back to shared connections

    /** Puts a session's state and unanswered requests back in front of the input. */
    void shareConnections(MovingSession from, SessionReplay replay) {
        // SELECT makes the proxy find out whether the database is pinned.
        requireMemory(replay.error() == null
                && replay.unsent.prepend(("SELECT " + state().database + "\r\n").getBytes(StandardCharsets.US_ASCII))
                && unread(from.pending().bytes())
                && unread(replay.unsent));
        replay.unsent.release();
        session = null;
        ending = from;
        replayed = 1 + replay.commands;
        hasLostWatch = from.is(Modes.WATCHING);
        sessionAdvanced();
    }

    private boolean isReplayOver() {
        return ending != null && replayed == 0 && !isHeldUp();
    }

    private void endReplay() {
        if (ending instanceof MovingSession ended) {
            ending = null;
            ended.close();
            if (ended.is(Modes.SUBSCRIBED) && !subscriptions().areThere()) {
                breakOff("its subscriptions cannot be restored");
            }
        }
    }

    /** Hides the confirmations of replayed subscriptions. */
    @Override
    void message(byte[] message) {
        if (ending == null) {
            super.message(message);
        } else if (message[0] == '-') {
            breakOff("its subscriptions cannot be restored");
        }
    }

    private boolean failsLostWatch(String name) {
        boolean isOpen = transaction().isOpen();
        boolean isExec = isOpen && name.equals("exec");
        hasLostWatch = !isExec && !name.equals("reset") && !name.equals(isOpen ? "discard" : "unwatch");
        if (isExec) {
            transaction().discard();
            answer(new Answer(state().resp3).nullArray().bytes());
        }
        return isExec;
    }

    // ---- turns

    @Override
    public void received(int bytes) {
        super.received(bytes);
        work();
    }

    @Override
    public boolean wantsTurn() {
        return super.wantsTurn() || !isEnding() && (session != null ? session.hasWork() : isReplayOver());
    }

    @Override
    public void turn() {
        if (super.wantsTurn()) {
            super.turn();
        }
        work();
    }

    private void work() {
        if (isReplayOver()) {
            endReplay();
        }
        if (session != null && !isEnding()) {
            session.work();
        }
    }

    @Override
    public void wakeLater() {
        loop().eventLoop().execute(this::wake);
    }

    @Override
    boolean hasUnreadReplies() {
        return super.hasUnreadReplies() || session != null && !session.wantsOutput();
    }

    @Override
    public boolean owesReply(boolean ended) {
        return session == null || session.pending().isEmpty()
                ? super.owesReply(ended)
                : !(ended && session.is(Modes.BLOCKED));
    }

    @Override
    public void closed() {
        super.closed();
        endReplay();
        if (session != null) {
            session.close();
        }
    }
}
