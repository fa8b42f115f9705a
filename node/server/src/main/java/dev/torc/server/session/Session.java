package dev.torc.server.session;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.ClientConnection;
import dev.torc.commands.call.client.Mailbox;
import dev.torc.commands.call.client.Wait;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.feature.stats.Activity;
import dev.torc.commands.feature.users.Users;
import dev.torc.protocol.reply.BufferPool;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Output;
import dev.torc.protocol.reply.Push;
import dev.torc.protocol.reply.Reply;
import dev.torc.protocol.request.RequestLimits;
import dev.torc.protocol.request.RequestParser;
import dev.torc.protocol.request.Requests;
import dev.torc.server.hosting.FrameLink;
import dev.torc.server.session.HeldReplies.Need;
import dev.torc.store.SsdTier;
import dev.torc.store.ssd.Fetcher;
import dev.torc.transport.Connection;
import dev.torc.transport.ConnectionHandler;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * One client's connection: turns the bytes that come into commands and their replies into bytes that go. Knows no
 * transport.
 *
 * <p><b>Input.</b> Bytes are read into the loop's buffer and parsed where they lie. {@link Input} keeps what is left
 * over.
 *
 * <p><b>Turns.</b> In one turn a session runs at most {@value #TURN_COMMANDS} commands, fewer if their replies are
 * large; with more at hand it asks for another turn, after its neighbours'.
 *
 * <p><b>Limits.</b> An argument over {@code client-query-buffer-limit}, replies over {@code client-output-buffer-limit}
 * or a refusal by the budget of {@link NetworkMemory} close the connection, with a line in the log.
 */
class Session implements ConnectionHandler, ClientConnection {
    /** Most commands in one turn: some hundred microseconds of an ordinary pipeline. */
    static final int TURN_COMMANDS = 512;

    /** Bytes of replies after which a turn ends with the current batch. */
    static final int TURN_REPLY_BYTES = 1 << 20;

    private static final long FAREWELL_NS = 50_000_000;
    private static final int HASTENED_BYTES = 4 << 20;

    private static final int PENDING_BYTES_WHEN_TIGHT = 64 << 10;

    private static final String REQUEST_TOO_LARGE =
            "-ERR not executed: the request does not fit in the node's buffers; split it, or raise network-memory\r\n";

    final LoopContext context;
    final Connection connection;
    final Client client;
    final Output output;
    final PushWriter pushes;
    final Input input;
    final OutputLimit outputLimit;

    /** What is to be sent before the {@link #output}, or null if there is nothing. */
    private @Nullable LentBytes lent;

    /** When the loop woke up for the last read. */
    long arrivedNs;

    /** Where in the output this turn's replies begin. */
    private long turnOffset;

    /** Null until output is first held. */
    private @Nullable HeldOutput held;

    /** Null unless the client shares this connection, and has asked for {@link DeferredReplies}. */
    private @Nullable DeferredReplies deferred;

    boolean moreToRun;
    boolean broken;

    /** Whether further input is for a {@link HostLink}. */
    boolean isSuperseded;

    /** Bytes that the transport held for this connection at the end of its last turn. */
    private long transportBytes;

    /** The same for the link of a hosted session, whose buffers the budget has already counted. */
    private long carriedBytes;

    /** Null unless this connection is beyond {@code maxclients}. */
    private @Nullable ConnectionReserve reserve;

    private boolean isOnProbation;

    Session(LoopContext context, Connection connection) {
        this(context, connection, context.server.clients().nextId(), context.nowMs());
    }

    Session(LoopContext context, Connection connection, long id, long createdMs) {
        this.context = context;
        this.connection = connection;
        this.input = new Input(this, context);
        this.output = new Output(context.memory);
        this.client = new Client(id, this, createdMs);
        this.outputLimit = new OutputLimit(this);
        this.pushes = new PushWriter(this, connection);
        client.authenticated(Users.of(context.server).gate().admitsEverybody());
    }

    Client client() {
        return client;
    }

    @Override
    public void identified(X509Certificate certificate) {
        CertificateLogin.attempt(context.server, client, certificate);
    }

    // ---- beyond maxclients

    void beginProbation(ConnectionReserve from) {
        reserve = from;
        isOnProbation = true;
        Session displaced = from.add(this);
        if (displaced != null) {
            displaced.onLoop(displaced::dismiss);
        }
    }

    private boolean passesProbation(@Nullable CommandSpec spec) {
        if (!ConnectionReserve.allows(client, spec)) {
            refuse();
            return false;
        }
        isOnProbation = !Objects.requireNonNull(reserve).promotes(this, spec);
        return true;
    }

    void dismissIfSilent(long nowMs) {
        if (isOnProbation
                && Math.abs(nowMs - client.lastActiveMs()) >= ConnectionReserve.SILENCE_MS
                && !client.isStopped()) {
            dismiss();
        }
    }

    private void dismiss() {
        if (isIdle() && !client.closeAfterReply() && !client.replica()) {
            refuse();
            connection.wake();
            connection.loop().schedule(this::closeIfOpen, FAREWELL_NS); // a TLS handshake may never end
        } else {
            closeIfOpen();
        }
    }

    private void closeIfOpen() {
        if (!broken) {
            connection.closeNow();
        }
    }

    private void refuse() {
        byte[] error = Errors.MAX_CLIENTS.encoded(false);
        output.write(error, 0, error.length);
        client.closeAfterReply(true);
        context.server.clients().countRefused();
    }

    // ---- input

    @Override
    public long readAddress() {
        return input.readAddress();
    }

    @Override
    public int readCapacity() {
        return input.readCapacity();
    }

    @Override
    public void received(int bytes) {
        if (broken || client.closeAfterReply()) { // a held reply may have failed since the transport last asked
            return;
        }
        context.traffic.received(bytes);
        client.traffic().received(bytes);
        arrivedNs = context.loop.turnStartNs();
        client.active(context.nowMs());
        if (input.isEmpty()) {
            input.beginRead(bytes);
            input.endRead(run(context.readBuffer.address(), bytes));
        } else {
            input.received(bytes);
            long unread = input.argumentBytes();
            if (unread > context.network.queryBufferLimit.longValue()) {
                breakOffAtLimit(
                        Activity.Event.QUERY_BUFFER_LIMIT,
                        "its request buffer exceeds client-query-buffer-limit, " + unread + " bytes");
            } else if (client.postponedBy() instanceof Wait<?> wait && wait.wantsInput()) {
                wait.inputArrived();
            } else if (input.isEnough() && !client.postponed()) {
                runWaiting();
            }
        }
    }

    /** Whether nothing of its client is under way, so that others may answer what comes. */
    boolean isIdle() {
        return input.isEmpty() && !moreToRun && !holdsReplies() && !broken && !client.isStopped() && outputBytes() == 0;
    }

    @Override
    public void turnTakesLong() {
        context.busyLoops.handOver(connection.loop());
    }

    @Override
    public void turnGoesOn() {
        connection.loop().takeBack();
    }

    @Override
    public boolean wantsTurn() {
        boolean stopped = client.isStopped() && !client.isUnblocked();
        return moreToRun && mayExecute() && !stopped && !broken && !client.closeAfterReply() && !mustReadFirst();
    }

    @Override
    public void turn() {
        if (moreToRun) {
            runWaiting();
        }
    }

    private void runWaiting() {
        input.drop(run(input.address(), input.waiting()));
    }

    /** Runs complete requests within the turn's budget. Returns the bytes that are done with. */
    private int run(long address, int length) {
        if (deferred == null && client.acceptsDeferredReplies() && (held == null || !held.hasTurns())) {
            deferred = new DeferredReplies(this);
        }
        context.needs.beginTurn();
        long answersBefore = client.commands();
        long elsewhere = goOn();
        if (deferred != null) {
            deferred.commandEnded(turnOffset, elsewhere);
        }
        int done = execute(address, length);
        moreToRun |= client.isStopped();
        if (deferred != null) {
            deferred.turnEnded();
        } else if (context.needs.take(this, elsewhere) instanceof Need need) {
            context.held.add(held().addTurn(turnOffset, answersBefore), need, context.needs.position());
        }
        if (context.misses.any()) {
            held().addAllUntil(context.misses.tellPrimary());
        }
        if (context.keyspaceReads.takeAny()) {
            held().addAllUntil(context.fence.pass().thenAccept(this::closeUnlessCommitted));
        }
        if (context.scriptInvalidations.take() instanceof CompletableFuture<Boolean> confirmed) {
            held().addAllUntil(confirmed.thenAcceptAsync(this::closeUnlessInvalidated, this::onLoop));
        }
        if (held != null) {
            held.replied();
        }
        return done;
    }

    private void closeUnlessInvalidated(boolean isConfirmed) {
        if (!isConfirmed && !broken) {
            breakOff("a shard has not confirmed its script's INVALIDATE");
        }
    }

    HeldOutput held() {
        if (held == null) {
            held = new HeldOutput(this);
        }
        return held;
    }

    /** Takes the result of a {@link CommitFence} that part of the output waits for. */
    void closeUnlessCommitted(boolean isCommitted) {
        if (!isCommitted && !broken) {
            breakOff("its output tells of writes that too few replicas have confirmed");
        }
    }

    boolean holdsReplies() {
        return held != null && held.hasReplies();
    }

    /** Whether replies or messages are held. */
    boolean holdsOutput() {
        return held != null && !held.isEmpty();
    }

    private boolean mayExecute() {
        return (held == null || held.hasRoom() && (!held.hasTurns() || mayRunAhead()))
                && (deferred == null || deferred.hasRoom());
    }

    private boolean mayRunAhead() {
        return !client.isStopped() && !(connection instanceof HostedSession host && host.hasUnreportedState());
    }

    /** See {@link HeldOutput#sentAnswers}. */
    long sentAnswers() {
        return held == null ? -1 : held.sentAnswers();
    }

    void wakeIfOpen() {
        if (!broken) {
            connection.wake();
        }
    }

    /**
     * Replaces the output from an offset on by one error and closes: the writes were made, but are not known to be as
     * safe as the settings ask.
     */
    void endUncertain(long offset) {
        if (!broken) {
            output.truncate(offset);
            byte[] error = Errors.OUTCOME_UNKNOWN.encoded(client.protocol() == Reply.MEMCACHED);
            output.write(error, 0, error.length);
            held().replied();
            client.closeAfterReply(true);
        }
    }

    /**
     * Begins a turn with the reply of a command that has waited, if there is one. Returns where the changes end that
     * the reply tells of.
     */
    private long goOn() {
        context.mailbox.deliverWaiting();
        output.attach(context.replyBuffer.address(), context.replyCapacity);
        output.limitPending(outputLimit.hardBytes());
        context.reply.begin(output, client.protocol());
        turnOffset = output.mark();
        long seen = client.isUnblocked() ? context.dispatcher.goOn(client, context.nowMs()) : Long.MIN_VALUE;
        pushes.writeBehindReply();
        return seen;
    }

    /**
     * Runs complete requests within the turn's budget. Returns the bytes that are done with, and sets
     * {@link Input#needed} and {@link #moreToRun}.
     */
    int execute(long address, int length) {
        Requests requests = context.requests;
        long nowMs = context.nowMs();
        long pendingBefore = output.pendingBytes();
        int done = 0;
        int ran = 0;
        moreToRun = false;
        while (done < length) {
            RequestLimits limits = context.limits();
            boolean known = client.authenticated() || !context.server.requiresPassword();
            RequestParser.Outcome outcome = context.parser.parse(
                    address + done,
                    length - done,
                    input.partial,
                    known ? limits : limits.unauthenticated(),
                    known && !isOnProbation ? Batch.COMMANDS_MAX : 1);
            int n = requests.commands();
            if (done == 0 && n > 0) {
                input.putValueInto(requests);
            }
            if (isOnProbation && n > 0 && !passesProbation(context.batch.firstCommand(requests))) {
                return length;
            }
            int executed = n == 0 ? 0 : context.batch.run(client, requests, nowMs, arrivedNs, deferred);
            outputLimit.check();
            if (broken) {
                return length;
            }
            if (executed < n) {
                // Closing, or postponed: the rest stays as it came.
                input.partial.clear();
                moreToRun = !client.closeAfterReply();
                return client.closeAfterReply() ? length : done + (executed == 0 ? 0 : requests.end(executed - 1));
            }
            done += requests.consumed();
            ran += n;
            if (outcome == RequestParser.Outcome.PROTOCOL_ERROR) {
                context.reply.error("ERR " + requests.error());
                client.closeAfterReply(true);
                return length;
            }
            if (outcome == RequestParser.Outcome.INCOMPLETE) {
                input.needed = requests.needed();
                return done;
            }
            boolean turnIsOver = ran >= TURN_COMMANDS || output.pendingBytes() - pendingBefore >= TURN_REPLY_BYTES;
            if (turnIsOver && done < length) {
                input.needed = 0;
                moreToRun = true;
                return done;
            }
        }
        input.needed = 0;
        return done;
    }

    @Override
    public boolean wantsRead() {
        boolean isBusy = moreToRun && !(client.postponedBy() instanceof Wait<?> wait && wait.wantsInput());
        return !broken && mayExecute() && !client.closeAfterReply() && !isBusy && !mustReadFirst() && !isSuperseded;
    }

    /**
     * Whether the client has to take replies before it gets more. Usually replies may pile up, as in Redis; while
     * memory is tight this spares others, and the client too, which would be closed in the end.
     */
    private boolean mustReadFirst() {
        return output.pendingBytes() > PENDING_BYTES_WHEN_TIGHT && context.budget.isTight();
    }

    // ---- output

    @Override
    public long outputAddress() {
        return lent != null ? lent.pieceAddress() : output.pieceAddress();
    }

    @Override
    public int outputLength() {
        if (broken) {
            return 0;
        }
        if (lent != null) {
            return holdsReplies() ? 0 : lent.pieceLength();
        }
        return held == null || held.isEmpty() ? output.pieceLength() : held.releasedLength();
    }

    @Override
    public void sent(int bytes) {
        context.traffic.sent(bytes);
        client.traffic().sent(bytes);
        client.active(context.nowMs());
        if (lent == null) {
            output.sent(bytes);
        } else {
            lent.sent(bytes);
            lent = lent.bytes() == 0 ? null : lent;
        }
    }

    @Override
    public void flushed() {
        if (context.stats.timesFlush()) {
            noteFlush();
        }
        output.detach();
        outputLimit.check();
        countTransport(connection.bufferedBytes());
        carriedBytes = connection instanceof HostedSession host ? host.carriedBytes() : 0;
        context.eviction.relieve();
    }

    private void countTransport(long bytes) {
        if (bytes != transportBytes) {
            context.budget.count(bytes - transportBytes);
            transportBytes = bytes;
        }
    }

    private void noteFlush() {
        if (output.pendingBytes() == 0) {
            context.stats.flushed(context.server.nanoTime());
        } else {
            context.stats.forgetFlush();
        }
    }

    /**
     * Copies a slice of a long reply to network memory if others need the memory that it is read from. Returns whether
     * there is more to copy.
     */
    boolean hastenReply() {
        return !broken && output.hasten(HASTENED_BYTES);
    }

    @Override
    public boolean wantsClose() {
        return broken || client.closeAfterReply() && !holdsReplies();
    }

    /**
     * Whether a reply is still due to a client that has hung up: yes while it waits for the disk, no if CLIENT PAUSE
     * holds its command or if it is in WAIT, as in Redis.
     */
    @Override
    public boolean owesReply(boolean ended) {
        return holdsReplies() || client.postponedBy() instanceof Wait<?> wait && wait.owesReply();
    }

    /** Requests that would have to wait are dropped, because they could overwrite what the client has since retried. */
    @Override
    public boolean outlivesPeer() {
        return !client.isStopped() && mayExecute() && !client.replica();
    }

    void closeIfIdle(long nowMs, long timeoutMs) {
        if (nowMs - client.lastActiveMs() > timeoutMs
                && !client.monitor()
                && !client.subscribed()
                && !client.replica()
                && !client.isStopped()) {
            context.server.log().info("closing idle client id={} addr={}", client.id(), remoteAddress());
            connection.closeNow();
        }
    }

    void breakOffAtLimit(Activity.Event limit, String reason) {
        if (!broken) {
            Activity.of(context.server).count(limit);
            breakOff(reason);
        }
    }

    /**
     * Closes the connection for lack of memory. A hosted client has sent its whole request, so it can read an error.
     */
    void breakOffRequest(String reason) {
        if (client.hosted() != null && !broken && outputBytes() == 0) {
            connection.farewell(REQUEST_TOO_LARGE.getBytes(StandardCharsets.US_ASCII));
        }
        breakOff(reason);
    }

    /** Closes the connection without sending what waits. */
    void breakOff(String reason) {
        if (!broken) {
            broken = true;
            context.server.log().warn("closing client id={} addr={}: {}", client.id(), remoteAddress(), reason);
            connection.closeNow();
        }
    }

    @Override
    public void closed() {
        broken = true;
        input.release();
        context.dispatcher.forget(client);
        output.close();
        if (lent != null) {
            lent.close();
            lent = null;
        }
        context.sessions.remove(this);
        if (reserve != null) {
            reserve.remove(this);
        }
        countTransport(0);
        context.budget.count(-Client.OBJECT_BYTES);
        context.server.forget(client);
        context.server.clients().remove(client);
        context.eviction.closed(client);
        context.server.replication().forget(client);
        Cluster cluster = context.server.cluster();
        if (cluster != null) {
            cluster.slotLinks().forget(client);
        }
    }

    // ---- as commands see it

    @Override
    public String remoteAddress() {
        return connection.remoteAddress();
    }

    @Override
    public String localAddress() {
        return connection.localAddress();
    }

    @Override
    public int loopNumber() {
        return context.loop.index();
    }

    @Override
    public boolean isLocal() {
        return connection.isLocal();
    }

    @Override
    public boolean isUnix() {
        return connection.isUnix();
    }

    @Override
    public boolean isTls() {
        return connection.isTls();
    }

    @Override
    public int fd() {
        return connection.fd();
    }

    @Override
    public BufferPool memory() {
        return context.memory;
    }

    @Override
    public long queryBytes() {
        return input.unparsedBytes();
    }

    @Override
    public boolean hasOneRequest() {
        return context.requests.commands() == 1 && input.isAll(context.requests.consumed());
    }

    @Override
    public long queryCapacity() {
        return input.capacity();
    }

    @Override
    public long outputBytes() {
        LentBytes unsent = lent; // another thread may see half of a change
        return Math.max(0, output.pendingBytes()) + (unsent == null ? 0 : unsent.bytes());
    }

    @Override
    public long outputCapacity() {
        return output.ownedBytes();
    }

    @Override
    public long transportBytes() {
        return transportBytes + carriedBytes;
    }

    @Override
    public void kill() {
        client.killed();
        context.server.clients().remove(client);
        if (connection.loop().inLoop()) {
            connection.closeNow();
        } else {
            onLoop(connection::closeNow);
        }
    }

    @Override
    public boolean hostSessions(int protocolVersion) {
        if (protocolVersion != FrameLink.VERSION) {
            return false;
        }
        HostLink.succeed(this);
        return true;
    }

    @Override
    public void resume() {
        onLoop(() -> {
            client.resumed();
            connection.wake();
        });
    }

    @Override
    public Fetcher fetcher(SsdTier tier) {
        return context.fetcher(tier);
    }

    @Override
    public void push(byte[] bytes) {
        pushes.post(bytes);
    }

    @Override
    public void push(Push message) {
        if (context.batch.isRunning(client) && connection.loop().inLoop()) {
            context.batch.push(message);
        } else {
            pushes.post(message);
        }
    }

    @Override
    public Mailbox mailbox() {
        return context.mailbox;
    }

    @Override
    public void push(long address, int length, Runnable taken) {
        runOrGiveBack(() -> copy(address, length, taken), taken);
    }

    private void copy(long address, int length, Runnable taken) {
        write(address, length);
        taken.run();
    }

    @Override
    public void lend(long address, int length, Runnable taken) {
        runOrGiveBack(() -> borrow(address, length, taken), taken);
    }

    private void borrow(long address, int length, Runnable taken) {
        if (broken || output.pendingBytes() > 0) {
            copy(address, length, taken);
            return;
        }
        lent = lent == null ? new LentBytes() : lent;
        lent.add(address, length, taken);
        connection.wake();
    }

    private void runOrGiveBack(Runnable task, Runnable taken) {
        try {
            connection.loop().execute(task);
        } catch (RejectedExecutionException e) {
            taken.run(); // the loop has ended, and the connection with it
        }
    }

    @Override
    public void write(long address, int length) {
        if (!broken) {
            output.write(address, length);
            outputLimit.check();
            connection.wake();
        }
    }

    @Override
    public void onLoop(Runnable task) {
        try {
            connection.loop().execute(task);
        } catch (RejectedExecutionException e) {
            broken = true; // the loop has ended, and the connection with it
        }
    }

    @Override
    public void schedule(Runnable task, long delayNs) {
        connection.loop().schedule(task, delayNs);
    }
}
