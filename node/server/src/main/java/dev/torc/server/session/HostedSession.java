package dev.torc.server.session;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.HostedClient;
import dev.torc.commands.call.client.PendingCommand;
import dev.torc.commands.feature.blocking.BlockedCommand;
import dev.torc.commands.feature.blocking.WatchedKeys;
import dev.torc.commands.feature.events.KeyWatch;
import dev.torc.commands.feature.hosting.HostedSessions;
import dev.torc.commands.feature.hosting.Replay;
import dev.torc.commands.feature.tracking.ClientTracking;
import dev.torc.commands.feature.users.Users;
import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.server.hosting.FrameLink;
import dev.torc.server.hosting.Login;
import dev.torc.server.hosting.Modes;
import dev.torc.server.hosting.Opening;
import dev.torc.server.hosting.Resumption;
import dev.torc.server.hosting.SessionHost;
import dev.torc.server.hosting.SessionOptions;
import dev.torc.server.hosting.SessionPort;
import dev.torc.transport.Connection;
import dev.torc.transport.EventLoop;
import dev.torc.transport.SocketInfo;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link Session} for a proxy's client, in the turns of the connection that carries it. To the session it is a
 * connection with the client's addresses. See {@link dev.torc.server.hosting}.
 */
final class HostedSession implements SessionHost, Connection {
    private static final long DEPARTURE_CHECK_NS = 5_000_000;

    /** How long others wait for subscribers that do not begin to move, for example because they do not read. */
    private static final long STRAGGLERS_NS = 2_000_000_000;

    private final LoopContext context;
    private final Connection carrier;
    private final SessionPort port;
    private final SocketInfo socket;
    private final HostedSessions all;
    private final Session session;
    private final Client client;
    private final HostedClient hosted;

    private SessionOptions reportedOptions;
    private long reportedAnswers;
    private int reportedModes;
    private long notedWrite;
    private boolean owesProgress;

    private boolean isWoken;
    private boolean isKilled;
    private boolean isAbandoned;
    private boolean isRecalled;
    private boolean mayDepart;
    private boolean isMovingSubscriber;

    /** Whether the port has had its last call. */
    private boolean isOver;

    private boolean isClosed;
    private byte @Nullable [] farewell;

    HostedSession(LoopContext context, Connection carrier, Opening opening, SessionPort port) {
        this.context = context;
        this.carrier = carrier;
        this.port = port;
        this.socket = new SocketInfo(
                carrier.fd(), opening.remoteAddress(), opening.localAddress(), false, false, false, opening.isTls());
        this.all = HostedSessions.of(context.server);
        this.reportedOptions = opening.options();
        this.session = new Session(context, this, claimId(reportedOptions.id()), opening.createdMs());
        this.client = session.client;
        this.hosted = new HostedClient(client, opening.patienceMs(), context.server::nanoTime, this::wake);
        all.use();
        client.hosted(hosted);
        if (reportedOptions.id() != 0) {
            hosted.beginReplay();
        }
        reportedOptions.applyTo(client);
        logIn(opening.login());
        if (client.db() < 0 || client.db() >= context.server.databases()) {
            client.db(0);
            session.breakOff("this node lacks its database");
        }
        context.factory.register(session);
    }

    /** After a broken link, the client's previous session may still be here, with requests that must not run late. */
    private long claimId(long id) {
        Client holder = context.server.clients().get(id);
        if (holder != null && holder.connection().remoteAddress().equals(remoteAddress())) {
            holder.connection().kill();
            return id;
        }
        return id == 0 || holder != null ? all.nextId() : id;
    }

    @Override
    public void logIn(Login login) {
        client.active(context.nowMs());
        client.authenticated(login.isAuthenticated());
        hosted.isApplication(login.isApplication());
        if (!Users.of(context.server).become(client, login.user())) {
            session.breakOff("its user does not exist");
        }
    }

    @Override
    public void resume(Resumption resumption) {
        hosted.resume(resumption.doubtful(), resumption.waitedMs());
        hosted.lastWrite(resumption.writeEpoch(), resumption.writePosition());
        if (resumption.wasWatching()) {
            WatchedKeys.open(context.server, client).assumeChanged();
        }
        if (ClientTracking.of(client) != null) {
            KeyWatch.of(context.server).tracking().invalidateAll(client); // this node does not know what it has read
        }
    }

    // ---- turns

    @Override
    public boolean acceptsRequests() {
        return isRunning() && !isRecalled && !session.wantsTurn() && session.wantsRead();
    }

    private boolean isRunning() {
        return !isOver && !isKilled && !hosted.isStranded();
    }

    @Override
    public boolean hasWork() {
        return !isOver && (isWoken || isRunning() && session.wantsTurn() || session.hasOutput() && port.wantsOutput());
    }

    @Override
    public int offer(long address, int length) {
        if (context.busyLoops.responderOfThisThread() instanceof BusyResponder responder) {
            return offerWhileBusy(responder, address, length);
        }
        isWoken = false;
        if (isRunning() && session.wantsTurn()) {
            session.turn();
        } else if (length > 0 && acceptsRequests()) {
            int bytes = Math.min(length, session.readCapacity());
            Memory.copy(address, session.readAddress(), bytes);
            session.received(bytes);
            return bytes;
        }
        return 0;
    }

    private int offerWhileBusy(BusyResponder responder, long address, int length) {
        int done = acceptsRequests() && !hosted.isInDoubt() ? responder.answer(session, address, length) : 0;
        if (done > 0) {
            port.output(responder.replyAddress(), responder.replyLength());
        }
        isWoken = true;
        return done;
    }

    @Override
    public void flush() {
        if (isOver) {
            return;
        }
        if (context.busyLoops.responderOfThisThread() != null) {
            if (session.isIdle()) {
                report();
            }
            return;
        }
        for (int bytes;
                !isKilled
                        && port.wantsOutput()
                        && (bytes = Math.min(session.outputLength(), FrameLink.CHUNK_BYTES)) > 0; ) {
            port.output(session.outputAddress(), bytes);
            session.sent(bytes);
            owesProgress = true;
        }
        session.flushed();
        if (isAbandoned || isKilled && session.outputBytes() > 0 && port.heldBytes() > 0) {
            close();
            port.lost(); // a link would keep its buffers until the client reads
        } else if (isKilled) {
            end();
        } else if (!session.hasOutput() && !session.holdsReplies()) {
            report();
            if (session.wantsClose() || hosted.mustDisconnect()) {
                end();
            } else if (mayDepart && !session.holdsOutput()) {
                depart();
            } else if (hosted.isStranded()) {
                recall();
            }
        } else {
            long answers = session.sentAnswers();
            if (answers > reportedAnswers) {
                reportProgress(answers, reportedModes);
            }
        }
    }

    private void report() {
        BlockedCommand blocked = BlockedCommand.of(client);
        long answers = client.commands() - (blocked != null || hosted.isStranded() ? 1 : 0);
        int modes = modes();
        if (!owesProgress && answers == reportedAnswers && modes == reportedModes) {
            return;
        }
        if (!reportedOptions.describe(client)) {
            reportedOptions = SessionOptions.of(client);
            port.changed(reportedOptions);
        }
        reportProgress(answers, modes);
        if (blocked != null && Replay.ofBlocked(blocked) instanceof byte[] request) {
            port.resolved(request);
        }
    }

    private int modes() {
        return Modes.of(client)
                | (hosted.isStranded() ? Modes.BLOCKED : 0)
                | (hosted.isRedirectTarget() ? Modes.OBSERVING : 0);
    }

    /** The session must not run ahead then, because reports between held turns carry only the number of answers. */
    boolean hasUnreportedState() {
        return modes() != reportedModes || !reportedOptions.describe(client);
    }

    private void reportProgress(long answers, int modes) {
        if (client.lastWrite() != notedWrite && !all.hasLostWrites(hosted)) {
            notedWrite = client.lastWrite();
            hosted.lastWrite(hosted.epoch(), notedWrite);
        }
        owesProgress = false;
        reportedAnswers = answers;
        countModes(modes);
        port.progress(answers, modes, hosted.lastWriteEpoch(), hosted.lastWritePosition());
    }

    private void countModes(int modes) {
        if (((modes ^ reportedModes) & Modes.SUBSCRIBED) != 0) {
            all.subscribers().addAndGet((modes & Modes.SUBSCRIBED) != 0 ? 1 : -1);
        }
        reportedModes = modes;
    }

    long carriedBytes() {
        return port.heldBytes();
    }

    /** Ends the session like a broken link, so that the proxy repeats its unanswered reads. */
    void abandon() {
        isAbandoned = true;
        closeNow();
    }

    boolean owesReply(boolean ended) {
        return !isOver && session.owesReply(ended);
    }

    // ---- departure

    @Override
    public void recall() {
        if (!isRecalled) {
            isRecalled = true;
            owesProgress = true; // shows the proxy that this node is alive
            wake();
            awaitDeparture(context.server.nanoTime());
        }
    }

    /** Waits until this node has stopped all hosted sessions, and then until the subscribers are at the next one. */
    private void awaitDeparture(long recalledNs) {
        long waitedNs = context.server.nanoTime() - recalledNs;
        boolean isTime = waitedNs >= (all.movingSubscribers().get() > 0 ? BARRIER_NS : STRAGGLERS_NS)
                || !all.areAtHome() && (client.subscribed() || all.subscribers().get() == 0);
        if (isTime && !isOver && !client.subscribed() && all.subscribers().get() > 0) {
            all.noteOvertaking();
        }
        loop().schedule(
                        () -> {
                            if (isTime) { // by now, the last messages of other loops have arrived
                                mayDepart = true;
                                wake();
                            } else if (!isOver) {
                                awaitDeparture(recalledNs);
                            }
                        },
                        DEPARTURE_CHECK_NS);
    }

    private void depart() {
        boolean isAnswerDue = client.blocked() instanceof PendingCommand blocked
                ? !blocked.takeOut()
                : client.admitted() && !client.isInBlockingWait();
        if (client.snapshotOnly() || (client.subscribed() || hosted.isRedirectTarget()) && all.areSubscribersBehind()) {
            end();
        } else if (!isAnswerDue) {
            isOver = true;
            isMovingSubscriber = client.subscribed();
            if (isMovingSubscriber) {
                all.movingSubscribers().incrementAndGet();
            }
            port.departed(Replay.of(client));
        }
    }

    private void end() {
        if (farewell != null) {
            try (NativeBuffer copy = NativeBuffer.copyOf(farewell)) {
                port.output(copy.address(), farewell.length);
            }
        }
        close();
        port.ended();
    }

    @Override
    public void close() {
        isOver = true;
        if (context.busyLoops.responderOfThisThread() != null) {
            session.onLoop(this::close);
        } else if (!isClosed) {
            isClosed = true;
            countModes(0);
            if (isMovingSubscriber) {
                all.movingSubscribers().decrementAndGet();
            }
            session.closed();
        }
    }

    // ---- as the session sees it

    @Override
    public EventLoop loop() {
        return context.loop;
    }

    @Override
    public SocketInfo socket() {
        return socket;
    }

    @Override
    public void closeNow() {
        isKilled = true;
        wake();
    }

    @Override
    public void wake() {
        if (!isOver) {
            isWoken = true;
            carrier.wake();
        }
    }

    @Override
    public void farewell(byte[] bytes) {
        farewell = bytes;
    }
}
