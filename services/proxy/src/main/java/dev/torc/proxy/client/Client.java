package dev.torc.proxy.client;

import dev.torc.commands.feature.quota.FairShare;
import dev.torc.commands.feature.shield.ProxyReads;
import dev.torc.commands.feature.users.User;
import dev.torc.nodes.RateLimit;
import dev.torc.protocol.reply.Bytes;
import dev.torc.protocol.reply.ErrorReply;
import dev.torc.protocol.request.PartialRequest;
import dev.torc.protocol.request.RequestLimits;
import dev.torc.protocol.request.RequestParser.Outcome;
import dev.torc.protocol.request.Requests;
import dev.torc.proxy.link.LinkKind;
import dev.torc.proxy.link.LinkTable;
import dev.torc.proxy.link.LoopMemory;
import dev.torc.proxy.resp.Answer;
import dev.torc.proxy.tenant.Tenant;
import dev.torc.transport.Connection;
import dev.torc.transport.ConnectionHandler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A client's connection. Finds the requests in the input, and sends the replies.
 *
 * <p>All memory is bounded. The proxy stops reading while too many requests are unanswered or too many bytes of replies
 * are unread. If there is no room for the replies to accepted requests, the connection is closed.
 */
class Client implements ConnectionHandler {
    private static final Logger LOG = LoggerFactory.getLogger(Client.class);

    /** Most commands in one turn, so that other clients get theirs. */
    static final int TURN_COMMANDS = 1024;

    /** Most unanswered requests. Further ones must wait. */
    private static final int REQUESTS_MAX = 8192;

    /** Least limit for unread replies in bytes, however scarce memory is. */
    private static final long UNREAD_LEAST = 64 << 10;

    private static final long UNREAD_MOST = 64 << 20;

    /** Most unread messages of a subscriber in bytes. A slower one is disconnected, as by Redis. */
    private static final int MESSAGES_MAX = 32 << 20;

    /** Unfinished requests of up to so many bytes do not count in the {@link Budgets}, so most take no lock. */
    private static final int UNCOUNTED_BYTES = 4 << 10;

    static final String MUTED_FAILURE = "a write may be lost, and the client has turned off the reply that says so";

    private final ClientLoop loop;
    private final Connection connection;
    private final long id;
    private final ClientState state = new ClientState();
    private final PartialRequest partial = new PartialRequest();
    private final Bytes input;
    final Bytes output;
    private final RequestQueue queue;
    private final Transaction transaction;
    private final Subscriptions subscriptions;
    private final Tracking tracking;
    private final AcknowledgedWrites writes;
    private final ClientActivity activity;

    /** Bytes of input that parsing needs to go on. */
    long needed;

    boolean moreToRun;

    /** Number of commands run in this turn. */
    int ran;

    /** How many commands the client had sent when it last sent something while all of them were answered. */
    private long commandsWhenIdle;

    /** Whether the next command must wait until all earlier ones are answered. */
    private boolean waitsForAll;

    /** Whether the next command must wait for its node. */
    private boolean waitsForNode;

    /** Whether the client has reached its rate limit, so that its input waits. */
    private boolean throttled;

    /** Pause between two checks whether CLIENT PAUSE is over. */
    private static final long PAUSE_CHECK_NS = 10_000_000;

    /** Whether the nodes were asked for their users after the next command had arrived. */
    private boolean knowsUsers;

    private @Nullable ShardCheck shardCheck;
    private @Nullable AllKeysCommand allKeys;

    private final RateLimit rate = new RateLimit(0);

    /** The memory of its unfinished requests; null while they have always been small. */
    private FairShare.@Nullable Claim unfinished;

    private long claimedBytes;

    /** Whether all further input belongs to an {@link OversizedRequest}. */
    private boolean isDiscarding;

    private boolean closing;
    private boolean broken;

    Client(ClientLoop loop, Connection connection, long id) {
        this.loop = loop;
        this.connection = connection;
        this.id = id;
        state.database = loop.settings().database();
        input = new Bytes(loop.memory().pool());
        output = new Bytes(loop.memory().pool());
        queue = new RequestQueue(loop, this, output);
        transaction = new Transaction(loop, this);
        subscriptions = new Subscriptions(loop, this);
        tracking = new Tracking(loop, this);
        writes = new AcknowledgedWrites(loop, this);
        activity = new ClientActivity(loop.nowNs());
    }

    long id() {
        return id;
    }

    ClientLoop loop() {
        return loop;
    }

    ClientState state() {
        return state;
    }

    RequestQueue queue() {
        return queue;
    }

    Transaction transaction() {
        return transaction;
    }

    Subscriptions subscriptions() {
        return subscriptions;
    }

    Tracking tracking() {
        return tracking;
    }

    /** Returns the user of the nodes that the client has logged in as; null for a tenant of the proxy's own. */
    @Nullable User user() {
        Tenant tenant = state.tenant();
        return tenant == null ? null : tenant.user();
    }

    /** Returns the connections to nodes on which this client's requests go. */
    LinkTable links() {
        Tenant tenant = state.tenant();
        return tenant == null || tenant.user() == null ? loop.links() : loop.links(tenant);
    }

    AcknowledgedWrites writes() {
        return writes;
    }

    ClientActivity activity() {
        return activity;
    }

    /** Returns the bytes of requests that have not run yet. */
    int inputLength() {
        return input.length();
    }

    Connection connection() {
        return connection;
    }

    /** Returns the {@link LinkKind} of the shared connections that serve this client. */
    int linkKind() {
        return linkKind(false);
    }

    int linkKind(boolean fromReplica) {
        int kind = loop.placement().isMemcached()
                ? LinkKind.MEMCACHED
                : LinkKind.of(state.resp3, fromReplica, state.database);
        if (state.confirmsDeletes && !fromReplica) {
            kind = LinkKind.confirmingDeletes(kind);
        }
        if (queue.reads() != ProxyReads.FIRST) {
            kind = LinkKind.reading(kind, queue.reads());
        }
        return queue.fetchesLarge() ? LinkKind.bulk(kind) : kind;
    }

    // ---- input

    @Override
    public long readAddress() {
        return input.isEmpty() ? loop.memory().readAddress() : input.room();
    }

    @Override
    public int readCapacity() {
        if (input.isEmpty()) {
            return LoopMemory.READ_BYTES;
        }
        long missing = needed - input.length();
        int wanted = Math.clamp(missing, 1024, Math.max(1024, input.length()));
        if (input.roomLength() == 0 && !input.reserve(wanted)) {
            rejectInput("there is no memory for its request");
            return LoopMemory.READ_BYTES; // the bytes read here are thrown away
        }
        return input.roomLength();
    }

    @Override
    public void received(int bytes) {
        if (broken) {
            return;
        }
        activity.received(bytes, loop.nowNs());
        if (isDiscarding) {
            return;
        }
        if (queue.isEmpty() && !moreToRun) {
            commandsWhenIdle = activity.commands;
        } else {
            queue.loadWait().interrupt();
        }
        if (input.isEmpty()) {
            long from = loop.memory().readAddress();
            int done = execute(from, bytes);
            if (done < bytes && !closing && !input.append(from + done, bytes - done)) {
                rejectInput("there is no memory for its request");
            }
        } else {
            input.added(bytes);
            if (input.length() >= needed) {
                runWaiting();
            }
        }
        claimUnfinished();
    }

    /** Whether the latest command has come when all earlier ones were answered, and nothing has come behind it. */
    boolean hasOneCommand() {
        return activity.commands - commandsWhenIdle == 1 && input.isEmpty();
    }

    /** Counts the memory that stays as long as the client likes: incomplete or queued requests, and unread replies. */
    private void claimUnfinished() {
        long owned = (long) input.capacity() + transaction.queuedCapacity() + output.capacity();
        long bytes = broken || owned <= UNCOUNTED_BYTES ? 0 : owned;
        if (bytes == claimedBytes) {
            return;
        }
        if (unfinished == null) {
            unfinished = loop.proxy().budgets().ofUnfinished(this);
        }
        long more = bytes - claimedBytes;
        claimedBytes = bytes;
        if (more < 0) {
            unfinished.keep(bytes);
        } else if (!unfinished.take(more)) {
            rejectInput("its unfinished requests and unread replies take the most memory");
        }
    }

    boolean speaksResp() {
        return true;
    }

    /** Frees the requests that have not run. The connection closes, after an error if one of them awaits a reply. */
    private void rejectInput(String reason) {
        if (input.isEmpty() || isDiscarding || !speaksResp()) {
            evict(reason);
        } else {
            isDiscarding = true;
            new OversizedRequest(this, needed - input.length()).skip();
        }
        moreToRun = false;
        input.release();
        if (transaction.isOpen()) {
            transaction.discard();
        }
        claimUnfinished();
    }

    @Override
    public boolean wantsTurn() {
        return moreToRun && !broken && !closing && !isHeldUp();
    }

    final boolean isHeldUp() {
        waitsForAll &= !queue.isEmpty();
        return waitsForAll || waitsForNode || throttled || queue.size() >= window() || queue.hasDeferredTooMuch();
    }

    /**
     * Returns how many requests may be unanswered. Their replies must fit into the client's memory, if they are as
     * large as the latest ones. The limit shrinks as memory gets scarce, so that slow readers together cannot use it
     * up.
     */
    final int window() {
        long unreadMax = Math.clamp(loop.memory().free() / 8, UNREAD_LEAST, UNREAD_MOST);
        long room = unreadMax - output.length();
        return room <= 0 ? 0 : Math.clamp(room / queue.expectedReply(), 1, REQUESTS_MAX);
    }

    @Override
    public void turn() {
        runWaiting();
        claimUnfinished();
    }

    private void runWaiting() {
        input.drop(execute(input.first(), input.length()));
    }

    /** Puts requests in front of the input, between two turns. Returns false if there is no memory for them. */
    final boolean unread(Bytes requests) {
        partial.clear();
        moreToRun = true;
        return input.prepend(requests.first(), requests.length());
    }

    /** Runs the complete requests. Returns how many bytes of input are finished. */
    private int execute(long address, int length) {
        ran = 0;
        moreToRun = false;
        needed = 0;
        int done = run(address, length);
        activity.commands += ran;
        if (shardCheck != null && !moreToRun) {
            shardCheck.pipelineEnded();
        }
        throttle();
        return done;
    }

    private void throttle() {
        Tenant tenant = state.tenant();
        long waitNs = tenant == null ? 0 : tenant.rate().charge(ran, loop.nowNs());
        int own = loop.settings().requestsMax();
        if (own > 0) {
            rate.set(own);
            waitNs = Math.max(waitNs, rate.charge(ran, loop.nowNs()));
        }
        if (waitNs > 0) {
            holdFor(waitNs);
        }
    }

    /** Runs complete requests until one has to wait. Returns how many bytes of input are finished. */
    int run(long address, int length) {
        Requests requests = loop.requests();
        int done = 0;
        while (done < length) {
            if (isHeldUp() || ran >= TURN_COMMANDS) {
                moreToRun = true;
                return done;
            }
            boolean known = state.isAuthenticated();
            RequestLimits limits = RequestLimits.DEFAULT;
            Outcome outcome = loop.parser()
                    .parse(
                            address + done,
                            length - done,
                            partial,
                            known ? limits : limits.unauthenticated(),
                            known ? ClientLoop.COMMANDS_MAX : 1);
            int commands = requests.commands();
            int window = window();
            for (int c = 0; c < commands; c++) {
                boolean held = waitsForAll || waitsForNode || queue.size() >= window;
                if (held || !dispatch(c, address + done)) {
                    ran += c;
                    partial.clear();
                    moreToRun = true;
                    return done + (c == 0 ? 0 : requests.end(c - 1));
                }
                if (closing || broken) {
                    return length;
                }
            }
            ran += commands;
            if (outcome == Outcome.PROTOCOL_ERROR && mustWaitForSession()) {
                partial.clear();
                moreToRun = true;
                return done + (commands == 0 ? 0 : requests.end(commands - 1));
            }
            done += requests.consumed();
            if (outcome == Outcome.PROTOCOL_ERROR) {
                queue.answer(Answer.error("ERR " + requests.error()));
                closing = true;
                return length;
            }
            if (outcome == Outcome.INCOMPLETE) {
                needed = requests.needed();
                return done;
            }
        }
        return done;
    }

    @Override
    public boolean wantsRead() {
        if (broken || closing) {
            return false;
        }
        // A read that waits for a load must notice the next request, even if that cannot run yet.
        return !moreToRun && (!isHeldUp() || queue.loadWait().isOn()) || readsAhead();
    }

    /** Many libraries write a whole pipeline before they read, so they would wait forever if the proxy did too. */
    private boolean readsAhead() {
        return hasUnreadReplies() && input.length() < loop.memory().free() / 4;
    }

    /** Whether no more requests run until the client reads. */
    boolean hasUnreadReplies() {
        return window() == 0;
    }

    /** Whether the client's own session owes output, which a reply of the proxy must wait for. */
    boolean mustWaitForSession() {
        return false;
    }

    /** Whether the current command gets no reply. */
    boolean isMuted() {
        return state.replies.isMuted();
    }

    /** Runs or forwards a parsed command. Returns false if it must be repeated later. */
    boolean route(int command, long input) {
        boolean taken = loop.dispatcher().dispatch(this, command, input);
        forgetShardCheck();
        return taken;
    }

    private boolean dispatch(int command, long input) {
        queue.mute(isMuted());
        boolean taken = route(command, input);
        if (taken) {
            state.replies = state.replies.next();
            forgetUsers();
            endAllKeys();
        }
        queue.mute(false);
        return taken;
    }

    /** Repeats the command that was just refused as long as CLIENT PAUSE holds it. */
    void waitForPause() {
        holdFor(PAUSE_CHECK_NS);
    }

    private void holdFor(long ns) {
        throttled = true;
        loop.later(ns, () -> {
            throttled = false;
            wake();
        });
    }

    /** Repeats the command that was just refused once all earlier ones are answered. */
    void waitForAll() {
        waitsForAll = true;
    }

    /** Whether earlier commands are unanswered. If so, the current one must wait, and is repeated after them. */
    boolean mustWaitForAll() {
        waitsForAll |= !queue.isEmpty();
        return !queue.isEmpty();
    }

    /** Answers the current command. Returns true, since the command need not be repeated. */
    boolean answer(byte[] reply) {
        queue.answer(reply);
        return true;
    }

    boolean refuse(String error) {
        return answer(Answer.error(error));
    }

    boolean refuse(ErrorReply error) {
        return refuse(error.text());
    }

    /**
     * Whether the users of the nodes are known as they were when the next command arrived. If not, the nodes are asked,
     * and the command must be repeated.
     */
    boolean knowsUsers() {
        // SCRIPT KILL needs a login while the node's script keeps any answer from arriving.
        if (knowsUsers || loop.proxy().isStandingIn()) {
            return true;
        }
        waitForNode();
        loop.proxy()
                .users()
                .ask(() -> loop.eventLoop().execute(() -> {
                    knowsUsers = true;
                    nodeIsReady();
                }));
        return false;
    }

    /** Makes {@link #knowsUsers} ask again for the next command. */
    void forgetUsers() {
        knowsUsers = false;
    }

    /** Checks the list of shards for the current command. */
    ShardCheck.Result checkShards() {
        if (shardCheck == null) {
            shardCheck = new ShardCheck(loop, this);
        }
        return shardCheck.result();
    }

    /** Returns the state of the current command, which concerns all keys of a cluster. */
    AllKeysCommand allKeys() {
        if (allKeys == null) {
            allKeys = new AllKeysCommand(this);
        }
        return allKeys;
    }

    /** Whether the shards have already been sent the current command. */
    boolean hasBegunAllKeys() {
        return allKeys != null;
    }

    /** Called when a command has been answered, in whatever way. */
    void endAllKeys() {
        if (allKeys != null) {
            allKeys.release();
            allKeys = null;
        }
    }

    /** Called after each attempt to run a command, because a check is valid for only one. */
    void forgetShardCheck() {
        if (shardCheck != null) {
            shardCheck.forget();
        }
    }

    /** Repeats the command that was just refused after {@link #nodeIsReady}. */
    void waitForNode() {
        waitsForNode = true;
    }

    void nodeIsReady() {
        waitsForNode = false;
        wake();
    }

    /** Goes on after a reply was written or a reason to wait has gone. */
    void wake() {
        if (!broken) {
            connection.wake();
        }
    }

    // ---- output

    @Override
    public boolean owesReply(boolean ended) {
        // A client that has gone must not get the element that it waited for: the element would be lost.
        return !(ended && queue.isBlocked()) && (!queue.isEmpty() || moreToRun);
    }

    @Override
    public boolean outlivesPeer() {
        return true;
    }

    @Override
    public long outputAddress() {
        return output.first();
    }

    @Override
    public int outputLength() {
        return broken ? 0 : output.length();
    }

    @Override
    public void sent(int bytes) {
        activity.outputBytes += bytes;
        output.drop(bytes);
    }

    @Override
    public void flushed() {
        claimUnfinished();
    }

    /** Sends a message that answers no request. */
    void message(byte[] message) {
        if (output.length() > MESSAGES_MAX || !output.append(message)) {
            breakOff("it does not read the messages that it has subscribed to");
        }
        wake();
    }

    /** Sends a message of a channel that the client has subscribed to, even if it reads slowly. */
    void message(long address, int length) {
        if (output.length() > MESSAGES_MAX || !output.append(address, length)) {
            breakOff("it does not read the messages that it has subscribed to");
        }
        wake();
    }

    /** Whether the connection is about to end, so that nothing more is executed. */
    final boolean isEnding() {
        return closing || broken;
    }

    /** Closes the connection once all replies are sent. */
    void closeAfterReplies() {
        closing = true;
    }

    /** Closes the connection once all replies are sent, and says why in the log. */
    void closeAfterReplies(String reason) {
        LOG.info("Client {} closes: {}", connection.remoteAddress(), reason);
        closing = true;
    }

    @Override
    public boolean wantsClose() {
        return broken || closing && queue.isEmpty();
    }

    /** Closes the connection immediately, for lack of memory. */
    void evict(String reason) {
        if (!broken) {
            loop.proxy().budgets().disconnected.increment();
        }
        breakOff(reason);
    }

    /** Closes the connection at once, because a reply is lost. */
    void breakOff(String reason) {
        if (!broken) {
            broken = true;
            LOG.info("Client {} closed: {}", connection.remoteAddress(), reason);
            connection.closeNow();
        }
    }

    @Override
    public void closed() {
        broken = true;
        queue.close();
        endAllKeys();
        transaction.discard();
        subscriptions.close();
        tracking.close();
        input.release();
        output.release();
        claimUnfinished();
        loop.closed(this);
    }
}
