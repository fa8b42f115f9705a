package dev.torc.proxy.link;

import dev.torc.commands.feature.cluster.ProxyConnections;
import dev.torc.memory.Memory;
import dev.torc.protocol.client.MalformedReplyException;
import dev.torc.protocol.client.MemcachedScanner;
import dev.torc.protocol.client.ReplyEnds;
import dev.torc.protocol.client.ReplyScanner;
import dev.torc.protocol.reply.Bytes;
import dev.torc.protocol.reply.Deferral;
import dev.torc.proxy.link.Request.Fate;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.transport.Connection;
import dev.torc.transport.ConnectionHandler;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One connection to a node. It accepts requests at once, but sends them only after the node has answered the greeting.
 * So if the connection never opens, its requests were surely not executed.
 *
 * <p>Only the loop's thread may use it.
 */
public final class NodeLink implements ConnectionHandler {
    private static final byte[] PING = "*1\r\n$4\r\nPING\r\n".getBytes(StandardCharsets.US_ASCII);

    /** Bytes of unanswered requests from which clients have to wait. */
    private static final long FULL_BYTES = 8L << 20;

    /** Longest reply in bytes, so that an offset within it fits an int. */
    private static final int REPLY_MAX = 1 << 30;

    /** Silence after which a node that owes only verdicts is pinged, to tell a stalled replica from a lost node. */
    private static final long VERDICT_PING_NS = 250_000_000;

    private static final String NO_REPLY_MEMORY = "there is no memory for its replies (network-memory)";

    /** Gets the messages that a node sends without a request. */
    @FunctionalInterface
    public interface Listener {
        /** Handles a message. Its bytes are valid during this call. */
        void message(long address, int length);
    }

    /** What a replica has said in the greeting about its reads. */
    public enum Consistency {
        UNKNOWN,
        MAY_BE_STALE,
        LINEARIZABLE
    }

    private enum State {
        /** The greeting is not answered yet. */
        OPENING,
        OPEN,
        /** No more requests are accepted. */
        CLOSED
    }

    private final NodeAddress node;
    private final NodeStats stats;
    private int kind;
    private final LinkTable table;
    private final LoopMemory memory;
    private final RequestLog log;
    private final ReplyEnds scanner;
    private final Bytes input;
    private final DeferredRequests deferred;
    private final DeferredRequests awaitingShards;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private State state = State.OPENING;
    private @Nullable Connection connection;
    private @Nullable Listener listener;
    private @Nullable MemberLogin login;
    private boolean onlyMessages;
    private boolean watchful;
    private boolean isBusyProbe;
    private boolean reusable = true;
    private boolean acceptsDeferral;

    /** The node's reply to CLIENT ID, without its line end; null if there is none yet. */
    private @Nullable String idReply;

    private @Nullable Runnable whenClosed;
    private @Nullable String ticket;

    /** First of the unanswered requests, which are in the order of their replies. */
    private @Nullable Request first;

    private @Nullable Request last;
    /** First request that the node does not have completely. */
    private @Nullable Request unsent;

    private int unanswered;
    private long unansweredBytes;
    private int greetingLeft;
    private Consistency consistency = Consistency.UNKNOWN;
    private long networkNs;

    /** Time at which the node last sent something, or owed nothing. */
    private long aliveNs;

    private String problem = "the connection was lost";

    NodeLink(LinkTable table, NodeAddress node, int kind, long nowNs) {
        this.table = table;
        this.node = node;
        this.stats = table.stats(node);
        this.kind = kind;
        this.scanner = LinkKind.isMemcached(kind) ? new MemcachedScanner() : new ReplyScanner();
        this.memory = table.memory();
        this.log = new RequestLog(memory.pool());
        this.input = new Bytes(memory.pool());
        this.deferred = new DeferredRequests(memory.pool());
        this.awaitingShards = new DeferredRequests(memory.pool());
        this.aliveNs = nowNs;
    }

    public NodeAddress node() {
        return node;
    }

    int kind() {
        return kind;
    }

    ConnectionHandler opened(Connection opened) {
        connection = opened;
        return this;
    }

    public Consistency consistency() {
        return consistency;
    }

    /** Sends the greeting. Returns false if there is no memory for it. */
    boolean greet(LinkSettings settings, @Nullable String as, LinkKind.Use use) {
        acceptsDeferral = use == LinkKind.Use.SHARED && !LinkKind.isMemcached(kind);
        login = new MemberLogin(settings, as == null);
        List<byte[]> greeting = LinkKind.greeting(kind, settings, login, as, use);
        greetingLeft = greeting.stream().mapToInt(command -> command.length).sum();
        return setUp(greeting, () -> {});
    }

    /**
     * Gives a client's own connection the database and protocol of another kind, and keeps its watched keys. The
     * connection closes if that fails.
     *
     * @return whether the caller must wait for {@code then} before it uses the connection
     */
    public boolean switchTo(int clientsKind, Runnable then) {
        int before = kind;
        kind = LinkKind.withSessionOf(before, clientsKind);
        if (kind == before) {
            return false;
        }
        boolean isSent = setUp(LinkKind.change(before, kind), then);
        if (!isSent) {
            close();
        }
        return isSent;
    }

    private boolean setUp(List<byte[]> commands, Runnable then) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        commands.forEach(bytes::writeBytes);
        return send(new Setup(commands.iterator(), then), bytes.toByteArray(), commands.size() - 1);
    }

    /** The commands that give the connection its {@link LinkKind}. */
    private final class Setup extends Request {
        private final Iterator<byte[]> commands;
        private final Runnable then;

        Setup(Iterator<byte[]> commands, Runnable then) {
            this.commands = commands;
            this.then = then;
        }

        @Override
        protected void failed(Fate fate, String why) {
            release();
            then.run();
        }

        @Override
        protected void passed(long address, int replyLength) {
            String reply = Memory.toLatin1(address, replyLength - 2);
            byte[] command = commands.next();
            if (noteBusy(reply) && (Arrays.equals(command, PING) || Arrays.equals(command, LinkKind.CLIENT_ID))) {
                reusable = false; // it may lack its ID
                return;
            }
            if (Arrays.equals(command, LinkKind.CLIENT_ID)) {
                idReply = reply; // a node that refuses CLIENT still serves all other commands
                return;
            }
            if (Arrays.equals(command, LinkKind.NO_TOUCH)) {
                return; // a node that refuses it counts the reads
            }
            if (Arrays.equals(command, LinkKind.PROXY_CAPA)) {
                return;
            }
            if (LinkKind.tellsReads(command) && !reply.startsWith("-NOPERM")) {
                consistency = reply.endsWith(ProxyConnections.LOCAL_READS)
                        ? Consistency.LINEARIZABLE
                        : Consistency.MAY_BE_STALE;
            }
            String refusal = login != null && login.awaitsReply()
                    ? login.refusal(reply)
                    : LinkKind.tellsReads(command) ? null : LinkKind.refusal(kind, reply);
            if (refusal != null && !Arrays.equals(command, LinkKind.CLIENT_CAPA)) {
                close(BusyProbes.isBusy(refusal) ? refusal : "it refuses the proxy: " + refusal);
            } else if (refusal != null) {
                stats.refusesConfirmedDeletes(node, refusal);
            }
        }

        @Override
        protected void replied(long address, int replyLength) {
            release();
            passed(address, replyLength);
            if (state == State.OPENING) {
                state = State.OPEN;
                stats.works();
            }
            then.run();
        }
    }

    /**
     * Checks that the node is there. If it owes a reply anyway, nothing is sent, and {@link #check} waits for that
     * reply.
     */
    void probe() {
        if (unanswered == 0) {
            ping();
        }
    }

    /** Dedicates this connection to {@link BusyProbes}, and sends a PING unless a reply is pending. */
    void askIfBusy() {
        isBusyProbe = true;
        watchful = true;
        if (unanswered == 0) {
            ask(List.of("PING"), this::noteBusy, _ -> {});
        }
    }

    boolean isBusyProbe() {
        return isBusyProbe;
    }

    private boolean noteBusy(String reply) {
        boolean isBusy = reply.startsWith("-BUSY ");
        if (isBusy) {
            stats.busy(reply.substring(1).strip(), table.nowNs());
        }
        return isBusy;
    }

    /** Returns the node's BUSY error while a script holds up this connection, or else null. */
    public @Nullable String busyError() {
        return unanswered > 0 && state == State.OPEN ? stats.busySince(aliveNs) : null;
    }

    /** Sends a PING whose reply only shows that the node is there. */
    public void ping() {
        send(new Request(), PING, 0);
    }

    /** Sets the listener for pushed messages. */
    public void listen(Listener to) {
        listener = to;
    }

    /** Treats everything that arrives from now on as a message. No more requests may be sent. */
    public void expectOnlyMessages() {
        onlyMessages = true;
    }

    /** Closes the connection if the node does not answer in time, as for shared ones. No request on it may block. */
    public void expectAnswers() {
        watchful = true;
    }

    /** Returns the connection to its table, which may use it for other clients of the same user. */
    public void giveBack() {
        if (reusable) {
            table.giveBack(this);
        } else {
            close();
        }
    }

    /**
     * Returns the node's reply to CLIENT ID, or null if there is none yet. The connection is not used again after
     * {@link #giveBack}, so a late command with this id cannot hit another request.
     */
    public @Nullable String revealId() {
        reusable = false;
        return idReply;
    }

    /** Returns the ticket under which this connection may decide cross-shard transactions, or null. */
    public @Nullable String ticket() {
        return ticket;
    }

    public void ticket(String issued) {
        ticket = issued;
    }

    /** Returns the term to which the node's next acknowledgement belongs. */
    public Term term() {
        return stats.term(node);
    }

    /** Runs an action once the connection is closed, no matter who closes it. */
    public void whenClosed(Runnable action) {
        whenClosed = action;
    }

    /** Whether the connection accepts requests. */
    public boolean isUsable() {
        return state != State.CLOSED;
    }

    /** Whether so much is unanswered that clients should wait until {@link #whenRoomy}. */
    public boolean isFull() {
        return unansweredBytes > FULL_BYTES;
    }

    /** Runs an action once, when the node has caught up or is lost. */
    public void whenRoomy(Runnable action) {
        waiting.add(action);
    }

    /**
     * Sends a request after the earlier ones.
     *
     * @param repliesBefore number of replies before the one that counts
     * @return false if there is no memory for it, or the connection is closed
     */
    public boolean send(Request request, long address, int length, int repliesBefore) {
        if (state == State.CLOSED || !log.append(request, address, length)) {
            return false;
        }
        request.repliesBefore = repliesBefore;
        request.verdictsDue = 0;
        request.isUnconfirmed = false;
        request.next = null;
        Request before = last;
        last = request;
        if (before == null) {
            first = request;
            aliveNs = table.nowNs();
        } else {
            before.next = request;
        }
        unsent = unsent == null ? request : unsent;
        unanswered++;
        unansweredBytes += length;
        wake();
        return true;
    }

    /**
     * Sends a command of the proxy's own. Each character of its words and of its reply is one byte.
     *
     * @param onReply gets the whole reply in RESP
     * @param onLoss gets the reason if no reply will come
     * @return false if there is no memory for it, or the connection is closed
     */
    public boolean ask(List<String> words, Consumer<String> onReply, Consumer<String> onLoss) {
        Request question = new Request() {
            @Override
            protected void replied(long address, int replyLength) {
                release();
                onReply.accept(Memory.toLatin1(address, replyLength));
            }

            @Override
            protected void failed(Fate fate, String why) {
                release();
                onLoss.accept(why);
            }
        };
        return send(question, LinkKind.encode(words, StandardCharsets.ISO_8859_1), 0);
    }

    /** Sends a request from the Java heap, like {@link #send(Request, long, int, int)}. */
    private boolean send(Request request, byte[] commands, int repliesBefore) {
        Bytes copy = new Bytes(memory.pool());
        boolean taken = copy.append(commands) && send(request, copy.first(), copy.length(), repliesBefore);
        copy.release();
        return taken;
    }

    /** Sends a command whose replies go to the listener. */
    public boolean tell(long address, int length) {
        Request told = new Request();
        if (state == State.CLOSED || !log.append(told, address, length)) {
            return false;
        }
        told.release();
        wake();
        return true;
    }

    private void wake() {
        Connection to = connection;
        if (to != null) {
            to.wake();
        }
    }

    // ---- replies

    @Override
    public long readAddress() {
        return input.isEmpty() ? memory.readAddress() : input.room();
    }

    @Override
    public int readCapacity() {
        if (input.isEmpty()) {
            return LoopMemory.READ_BYTES;
        }
        int wanted = Math.clamp(scanner.missing(), 1024, Math.max(1024, input.length()));
        if (input.roomLength() == 0 && !input.reserve(wanted)) {
            close(NO_REPLY_MEMORY);
            input.release();
            return LoopMemory.READ_BYTES; // the bytes read here are thrown away
        }
        return input.roomLength();
    }

    @Override
    public void received(int bytes) {
        aliveNs = table.nowNs();
        if (state == State.CLOSED) {
            return;
        }
        try {
            if (input.isEmpty()) {
                int done = deliver(memory.readAddress(), 0, bytes);
                if (done < bytes && !input.append(memory.readAddress() + done, bytes - done)) {
                    close(NO_REPLY_MEMORY);
                }
            } else {
                input.added(bytes);
                input.drop(deliver(input.first(), input.length() - bytes, input.length()));
            }
        } catch (MalformedReplyException e) {
            close(String.valueOf(e.getMessage()));
        }
        if (!waiting.isEmpty() && !isFull()) {
            wakeWaiting();
        }
    }

    /**
     * Passes complete replies on. Returns their length in bytes.
     *
     * @param scanned how many of the bytes the scanner has seen before
     */
    private int deliver(long address, int scanned, int length) throws MalformedReplyException {
        int done = 0;
        int at = scanned;
        while (at < length && state != State.CLOSED) {
            if (at == done && acceptsDeferral && takeDeferral(address + at)) {
                done = ++at;
                continue;
            }
            at += scanner.scan(address + at, length - at);
            if (scanner.isComplete()) {
                deliverOne(address + done, at - done);
                done = at;
            } else if (at - done + scanner.missing() > REPLY_MAX) {
                throw new MalformedReplyException("a reply of more than " + REPLY_MAX + " bytes");
            }
        }
        return done;
    }

    /** Looks at the byte with which a reply may begin. Removes a flag, and returns true if the byte is a verdict. */
    private boolean takeDeferral(long address) throws MalformedReplyException {
        int type = Memory.getByte(address);
        if (type == Deferral.CONFIRMED || type == Deferral.UNCERTAIN || type == Deferral.AWAITS_SHARDS) {
            takeVerdict(type);
            return true;
        }
        if (type == Deferral.SHARDS_CONFIRMED || type == Deferral.SHARDS_UNCERTAIN) {
            takeVerdictOfShards(type == Deferral.SHARDS_CONFIRMED);
            return true;
        }
        if ((type & Deferral.FLAG) != 0 && first != null) {
            Memory.putByte(address, type & ~Deferral.FLAG);
            first.verdictsDue++;
        }
        return false;
    }

    private void takeVerdict(int verdict) throws MalformedReplyException {
        Request waiting = deferred.first();
        Request request = waiting == null ? first : waiting; // a request with several commands may lack replies
        if (request == null || request.verdictsDue == 0) {
            throw new MalformedReplyException("a verdict without a deferred reply");
        }
        request.isUnconfirmed |= verdict == Deferral.UNCERTAIN;
        if (--request.verdictsDue == 0 && waiting != null) {
            int length = request.deferredLength;
            deferred.removeFirst();
            if (verdict != Deferral.AWAITS_SHARDS) {
                complete(request, deferred.firstReply(), length);
            } else if (!awaitingShards.add(request, deferred.firstReply(), length, table.nowNs())) {
                request.failed(Fate.UNKNOWN, NO_REPLY_MEMORY);
                close(NO_REPLY_MEMORY);
                return;
            }
            deferred.dropReply(length);
        }
    }

    private void takeVerdictOfShards(boolean isConfirmed) throws MalformedReplyException {
        if (awaitingShards.first() == null) {
            throw new MalformedReplyException("a verdict without a deferred reply");
        }
        Request request = awaitingShards.removeFirst();
        request.hasAwaitedShards = true;
        int length = request.deferredLength;
        if (isConfirmed) {
            complete(request, awaitingShards.firstReply(), length);
        } else {
            request.failed(Fate.UNKNOWN, "the script has run, but a shard has not confirmed its INVALIDATE in time");
        }
        awaitingShards.dropReply(length);
    }

    private void deliverOne(long address, int length) throws MalformedReplyException {
        Listener to = listener;
        Request request = first;
        if (Memory.getByte(address) == '>' || onlyMessages && state == State.OPEN) {
            if (to != null) {
                to.message(address, length);
            }
        } else if (request == null) {
            throw new MalformedReplyException("nothing was asked for");
        } else if (request.repliesBefore > 0) {
            request.repliesBefore--;
            request.passed(address, length);
        } else if (request.verdictsDue == 0) {
            removeFirst(request);
            complete(request, address, length);
        } else if (deferred.add(request, address, length, table.nowNs())) {
            removeFirst(request);
        } else {
            close(NO_REPLY_MEMORY);
        }
    }

    private void complete(Request request, long reply, int length) {
        if (request.isUnconfirmed) {
            request.failed(Fate.UNKNOWN, node + ": not enough replicas have confirmed it in time");
        } else {
            answered(request);
            request.replied(reply, length);
        }
    }

    private void answered(Request request) {
        long now = table.nowNs();
        long took = now - request.sentNs;
        // The shortest round trip is raised a little with each reply, since the network may have become slower.
        networkNs = networkNs == 0 ? took : Math.min(took, networkNs + (networkNs >> 10) + 1);
        request.answeredNs = now;
        request.networkNs = networkNs;
        request.by = this;
        stats.answered(took);
    }

    private void removeFirst(Request request) {
        first = request.next;
        last = first == null ? null : last;
        request.next = null;
        unanswered--;
        unansweredBytes -= request.length();
    }

    private void wakeWaiting() {
        for (int n = waiting.size(); n > 0; n--) {
            waiting.remove().run();
        }
    }

    // ---- the connection

    @Override
    public boolean wantsTurn() {
        return false;
    }

    @Override
    public void turn() {}

    @Override
    public boolean wantsRead() {
        return true;
    }

    @Override
    public boolean wantsClose() {
        return state == State.CLOSED;
    }

    @Override
    public long outputAddress() {
        return log.outputAddress();
    }

    @Override
    public int outputLength() {
        if (state == State.CLOSED) {
            return 0;
        }
        return state == State.OPENING ? Math.min(greetingLeft, log.outputLength()) : log.outputLength();
    }

    @Override
    public void sent(int bytes) {
        greetingLeft -= state == State.OPENING ? bytes : 0;
        log.sent(bytes);
        long now = table.nowNs();
        Request request = unsent;
        while (request != null && request.isSent()) {
            request.sentNs = now;
            request = request.next;
        }
        unsent = request;
    }

    @Override
    public void flushed() {
        if (unanswered == 0) {
            log.trim();
        }
    }

    /**
     * Stops accepting requests and closes the connection. Unanswered requests fail once the transport has closed it.
     */
    public void close() {
        if (state != State.CLOSED) {
            state = State.CLOSED;
            table.remove(this);
            Connection to = connection;
            if (to != null) {
                to.closeNow();
            }
        }
    }

    /** Closes the connection if the node has been silent for too long. */
    void check(long nowNs, LinkSettings settings) {
        if (deferred.size() + awaitingShards.size() > 0 && nowNs - aliveNs > VERDICT_PING_NS) {
            probe();
        }
        boolean opening = state == State.OPENING;
        long sinceNs = nowNs - (opening ? settings.connectMs() * 1_000_000 : silenceMaxNs(settings));
        if (opening ? sinceNs - aliveNs > 0 : isStalledSince(sinceNs) && stats.busySince(sinceNs) == null) {
            if (!isBusyProbe) {
                stats.failed(aliveNs, nowNs);
            }
            if (!isBusyProbe && !opening) {
                stats.broke();
            }
            close("it gives no answer");
        }
    }

    void restartTimeout(long nowNs) {
        aliveNs = nowNs;
    }

    long silenceMaxNs(LinkSettings settings) {
        boolean runsScripts = stats.isPrimary() && LinkKind.isForPrimary(kind);
        return (runsScripts ? BusyProbes.withMargin(settings.answerMs()) : settings.answerMs()) * 1_000_000;
    }

    /** Whether the node has been silent since a given time, although it owes a reply that cannot block. */
    boolean isStalledSince(long sinceNs) {
        return state == State.OPEN && unanswered > 0 && sinceNs - aliveNs > 0 && (watchful || table.isShared(this));
    }

    /** Closes the connection. The clients of its requests are told why. */
    void close(String why) {
        problem = why;
        close();
    }

    @Override
    public void closed() {
        if (state == State.OPENING && !isBusyProbe) {
            stats.failed(table.nowNs(), table.nowNs());
        }
        if (state != State.CLOSED && !isBusyProbe) {
            stats.broke();
        }
        state = State.CLOSED;
        table.remove(this);
        input.release();
        Request request = first;
        first = null;
        last = null;
        unsent = null;
        stats.lost(unanswered + deferred.size() + awaitingShards.size());
        awaitingShards.failAll(node + ": " + problem);
        deferred.failAll(node + ": " + problem);
        while (request != null) {
            Request following = request.next;
            request.next = null;
            request.failed(
                    request.isSent() ? Fate.UNKNOWN : Fate.NOT_EXECUTED,
                    BusyProbes.isBusy(problem) ? problem : node + ": " + problem);
            request = following;
        }
        log.close();
        wakeWaiting();
        if (whenClosed != null) {
            whenClosed.run();
        }
    }
}
