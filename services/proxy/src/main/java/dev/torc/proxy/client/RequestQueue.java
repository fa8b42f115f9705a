package dev.torc.proxy.client;

import dev.torc.commands.feature.shield.ProxyReads;
import dev.torc.memory.Memory;
import dev.torc.protocol.reply.Bytes;
import dev.torc.protocol.reply.ErrorKind;
import dev.torc.proxy.client.ClientRequest.State;
import dev.torc.proxy.hotkeys.Freshness;
import dev.torc.proxy.link.NodeLink;
import dev.torc.proxy.link.PassingError;
import dev.torc.proxy.link.Request.Fate;
import dev.torc.proxy.merge.Merge;
import dev.torc.proxy.resp.Answer;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.Placement;
import dev.torc.proxy.topology.Shard;
import dev.torc.proxy.zone.ReadOrder;
import dev.torc.proxy.zone.ReadOrder.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One client's pending requests. Replies are returned in request order, whichever node answers first.
 *
 * <p>After a redirect, a temporary refusal or a lost connection, a request is passed to {@link Retries} if it is
 * read-only or was certainly not executed.
 */
final class RequestQueue {
    private static final long MS = 1_000_000;

    private static final String PLACE_UNKNOWN =
            "ERR not executed: the stream is moving to another node, and entries might be missed"
                    + " (expected: an id instead of $, or permission to run XREVRANGE)";

    /** Most requests and messages that may wait for their turn. */
    private static final int PUSHES_MAX = 1 << 17;

    /** Size of waiting replies in bytes that a client may always have, however scarce memory is. */
    private static final long KEPT_LEAST = 64 << 10;

    /** Bytes of requests and replies that await a node's confirmation, from which the next requests wait. */
    private static final long DEFERRED_MAX = 4 << 20;

    private final ClientLoop loop;
    private final Client client;
    private final Bytes output;
    private final Freshness freshness = new Freshness();
    private final ReadOrder order = new ReadOrder();
    private final LoadWait loadWait;
    private final Retries retries;

    private @Nullable ClientRequest head;
    private @Nullable ClientRequest tail;
    private int size;
    private int underWay;

    /**
     * Expected size of the next reply in bytes, estimated from the latest ones. It begins high, so that a new client
     * has few requests on the way until the size is known.
     */
    private int expectedReply = 4 << 20;

    /**
     * Reply size in bytes from which a client uses the connections for large replies. Below {@link #SMALL_BYTES} it
     * leaves them.
     */
    private static final int LARGE_BYTES = 256 << 10;

    private static final int SMALL_BYTES = 16 << 10;

    /** Usual size of the client's larger replies in bytes. It sinks with each smaller one. */
    private int usualReply;

    private boolean fetchesLarge;
    private ProxyReads reads = ProxyReads.FIRST;

    /** Whether the client is counted among those that wait on a node. */
    private boolean blocked;

    /** Memory of replies that wait for those to earlier requests. */
    private long heldBytes;

    /** Memory of partial replies that wait for a command's other parts. */
    private long gatheredBytes;

    private long deferredBytes;

    /** Number of unanswered requests that may write. */
    private int writes;

    /** The last message that waits behind a request, or null if none does. */
    private @Nullable ClientRequest lastMessage;

    /** {@link ReplicaReads#changes} when the first unanswered request was sent. */
    private int readerChanges;

    /** Number of scripts whose replies are not written yet, and that may turn out to invalidate. */
    private int scripts;

    private int toRepeat;
    private boolean muted;
    private boolean gone;

    /** Placement by which the unanswered requests were sent. */
    private Placement placement;

    RequestQueue(ClientLoop loop, Client client, Bytes output) {
        this.loop = loop;
        this.client = client;
        this.output = output;
        this.loadWait = new LoadWait(loop, client);
        this.retries = new Retries(loop, client, this);
        this.placement = loop.placement();
    }

    boolean isEmpty() {
        return head == null;
    }

    int size() {
        return size;
    }

    /** Whether requests that may write are unanswered. Only known while the proxy keeps hot keys. */
    boolean hasWrites() {
        return writes > 0;
    }

    ReadOrder order() {
        return order;
    }

    Freshness freshness() {
        return freshness;
    }

    LoadWait loadWait() {
        return loadWait;
    }

    SearchTurns searches() {
        return loop.searches();
    }

    /** Whether a request is a whole command, and all that the client has sent since its last reply. */
    boolean hasComeAlone(ClientRequest request) {
        return request.isFirst && size == 1 && client.hasOneCommand();
    }

    void deferralChanged(long bytes) {
        deferredBytes += bytes;
    }

    /** Whether so much awaits a node's confirmation that the client must pause. */
    boolean hasDeferredTooMuch() {
        return deferredBytes > DEFERRED_MAX;
    }

    int expectedReply() {
        return expectedReply;
    }

    /**
     * Whether a new request could overtake an earlier one on the same key, because that one must be sent again or went
     * to a former node of its key.
     */
    @SuppressWarnings("ReferenceEquality") // compares identity: each change makes a new placement
    boolean isOrderAtRisk() {
        boolean large = usualReply > (fetchesLarge ? SMALL_BYTES : LARGE_BYTES);
        ProxyReads wanted = client.state().noTouch
                ? ProxyReads.EXACT
                : client.transaction().isWatching() ? ProxyReads.WATCHED : ProxyReads.FIRST;
        int changes = loop.replicaReads().changes(loop.proxy().localNode());
        if (head == null) {
            readerChanges = changes;
            placement = loop.placement();
            reads = wanted;
            fetchesLarge = large;
            return false;
        }
        return toRepeat > 0
                || placement != loop.placement()
                || large != fetchesLarge
                || wanted != reads
                || changes != readerChanges;
    }

    /** Whether a command of the client waits on a node for a key or for replicas. */
    boolean isBlocked() {
        return blocked;
    }

    /**
     * Whether the client's replies are so large that other clients should not wait behind them. Changes only while no
     * request is unanswered.
     */
    boolean fetchesLarge() {
        return fetchesLarge;
    }

    /** Returns how the client's reads begin. Changes only while no request is unanswered. */
    ProxyReads reads() {
        return reads;
    }

    /** Appends a request that is about to be sent. */
    void add(ClientRequest request) {
        ClientRequest before = tail;
        tail = request;
        if (before == null) {
            head = request;
            request.isFirst = true;
        } else {
            before.following = request;
        }
        size++;
        underWay++;
        writes += mayWrite(request) ? 1 : 0;
        if (!request.readOnly && request.group != ClientRequest.ANY_GROUP) {
            loadWait.writes();
            request.moveTo(Place.NEEDS_PRIMARY);
        }
        if (request.demandsFreshness) {
            freshness.asked();
        }
        if (request.mayBlock() && !blocked) {
            blocked = true;
            loop.proxy().blockedClients().incrementAndGet();
        }
        request.arrivedNs = loop.nowNs();
        request.patientSinceNs = request.arrivedNs;
        request.attemptNs = request.arrivedNs;
        request.muted = muted;
        request.isBehindScript = scripts > 0 && request.readOnly && !request.demandsFreshness;
        scripts += request.script == InvalidatingScripts.NONE ? 0 : 1;
    }

    /** Sets whether requests appended from now on get no reply. */
    void mute(boolean isMuted) {
        muted = isMuted;
    }

    private static boolean mayWrite(ClientRequest request) {
        return request.written != null && request.written.length > 0;
    }

    /** Appends a reply of the proxy's own. It waits for the replies to earlier requests. */
    void answer(byte[] reply) {
        if (head == null) {
            if (!muted && !output.append(reply)) {
                client.evict("there is no memory for its replies");
            }
            return;
        }
        ClientRequest request = new ClientRequest(this);
        add(request);
        finish(request, reply);
    }

    /** Appends a reply that the proxy has assembled. */
    void answer(long address, int length) {
        ClientRequest request = new ClientRequest(this);
        add(request);
        finish(request, address, length);
    }

    /**
     * Keeps the place of a reply of the proxy's own, and lets the client's next commands wait for it. The result takes
     * the reply, on any thread.
     */
    Consumer<byte[]> answerLater() {
        ClientRequest request = new ClientRequest(this);
        add(request);
        client.waitForAll();
        return reply -> loop.eventLoop().execute(() -> {
            if (gone) {
                drop(request);
            } else {
                finish(request, reply);
                goOn();
            }
        });
    }

    /** Returns the requests that may be waiting on a node for a key or for replicas. */
    List<ClientRequest> blocking() {
        return those(ClientRequest::mayBlock);
    }

    /** Returns some of the requests, in their order. */
    List<ClientRequest> those(Predicate<ClientRequest> wanted) {
        List<ClientRequest> all = new ArrayList<>();
        for (ClientRequest r = head; r != null; r = r.following) {
            if (wanted.test(r)) {
                all.add(r);
            }
        }
        return all;
    }

    /** Whether the client has gone, and none of its requests is on the way to a node. */
    boolean isDrained() {
        return gone && underWay == 0;
    }

    /** Appends a message that must not overtake the replies to earlier requests. */
    void push(byte[] message) {
        mute(false);
        if (size > PUSHES_MAX) {
            client.breakOff("messages arrive faster than it reads them");
        } else if (blocked && size == 1) {
            client.message(message); // no request is unanswered
        } else {
            answer(message);
            lastMessage = tail;
        }
    }

    /** Whether a message waits behind a request that has been unanswered for longer than {@code ns}. */
    boolean holdsMessagesBack(long ns) {
        return lastMessage != null && head != null && loop.nowNs() - head.arrivedNs > ns;
    }

    // ---- what becomes of a request

    void replied(ClientRequest request, long address, int length) {
        if (gone) {
            drop(request);
            return;
        }
        boolean isError = Memory.getByte(address) == '-';
        if (isError && loadWait.takes(request, address, length)) {
            return;
        }
        PassingError error = isError ? request.passingError(address, length, placement.isCluster()) : null;
        NodeLink own = request.own;
        if (own != null && !request.keepsOwn) {
            request.own = null;
            if (error == null) {
                own.giveBack();
            } else {
                own.close(); // a node that has become a replica closes it too
            }
        }
        if (request.replica != null && error != null && error.asking() && wantsRepeat(request)) {
            // With local-reads, a healthy replica leaves single reads to its primary.
            repeatAtPrimary(request, error.elsewhere(), error.forClient());
            return;
        }
        if (toRepeat > 0
                && !isError
                && request.place == Place.READ_AT_REPLICA
                && wantsRepeat(request)
                && placement.shard(request.group) instanceof Shard shard) {
            // This reply may be older than the one that an earlier read is about to get.
            repeatAtPrimary(request, shard.primary(), "ERR not executed: an earlier request could not be retried");
            return;
        }
        if (request.mayBeStale) {
            repeat(request, Retries.STALE);
            return;
        }
        if (toRepeat > 0 && !isError && retries.hasOvertakenWrite(request) && wantsRepeat(request)) {
            repeat(request, "ERR not executed: an earlier request could not be retried");
            return;
        }
        if (isError) {
            if (error != null || request.sawPassingError) {
                loop.replicaReads().failed(request, Memory.toLatin1(address + 1, length - 3), loop.nowNs());
            }
            if (error != null && request.keepsOwn && wantsRepeat(request)) {
                loop.suspectTopology(); // EXEC goes by the placement, so WATCH waits for it and follows no redirect
                repeat(request, error.forClient());
                return;
            }
            if ((error != null || request.sawPassingError) && (request.keepsOwn || request.watched)) {
                endWatch(request);
                return;
            }
            if (error != null) {
                refusedForNow(request, error);
                return;
            }
            if (request.sawPassingError && wantsRepeat(request)) {
                loop.suspectTopology(); // the whole transaction was refused
                repeat(request, Memory.toLatin1(address + 1, length - 3));
                return;
            }
        }
        if (request.mayWarmUp
                && isNull(address, length)
                && groupsHold()
                && loop.warmUp().ask(client, request)) {
            return;
        }
        if (request.warmsUp && groupsHold()) {
            loop.warmUp().keep(client, request, address, length);
        }
        if (isError && ErrorKind.ofReply(address, length) == ErrorKind.UNCERTAIN) {
            disconnectIfMuted(request);
        }
        if (request.script != InvalidatingScripts.NONE) {
            loop.proxy().invalidatingScripts().answered(request, isError);
            if (request.hasAwaitedShards()) {
                repeatReadsBehind(request);
            }
        }
        NodeLink by = request.answeredBy();
        if (!request.readOnly && by != null) {
            client.writes().acknowledged(by);
        }
        loop.stats().requests++;
        long ns = loop.nowNs() - request.arrivedNs;
        loop.stats().answered(ns);
        long slowMs = loop.settings().slowMs();
        if (slowMs >= 0 && ns >= slowMs * MS) {
            loop.proxy().slow().add(request, client, ns);
        }
        finish(request, address, length);
        goOn();
    }

    /** Discards what other shards have answered, or will answer, before a script's invalidation reached them. */
    private void repeatReadsBehind(ClientRequest script) {
        for (ClientRequest r = script.following; r != null; r = r.following) {
            if (r.isBehindScript && r.address() != 0 && !areOnOneShard(r, script)) {
                r.mayBeStale = true;
                if (r.state == State.DONE) {
                    heldBytes -= r.heldLength();
                    r.releaseHeld(loop.memory().pool());
                    underWay++;
                    awaitRetry(r, Retries.STALE);
                }
            }
        }
    }

    private boolean areOnOneShard(ClientRequest one, ClientRequest other) {
        return one.group != ClientRequest.ANY_GROUP
                && other.group != ClientRequest.ANY_GROUP
                && Objects.equals(placement.shard(one.group), placement.shard(other.group));
    }

    private void repeatAtPrimary(ClientRequest request, @Nullable NodeAddress primary, String problem) {
        request.needsPrimary = true;
        request.redirect = primary;
        request.moveTo(Place.READ_AT_PRIMARY);
        repeat(request, problem);
    }

    /** Sends a read again for the next step of a {@link LoadWait}. */
    void askAgain(ClientRequest request, ProxyReads step) {
        request.reads = step;
        sendKept(request);
    }

    /** Sends a request that has waited in the proxy. */
    void sendKept(ClientRequest request) {
        if (gone) {
            drop(request);
            return;
        }
        request.attemptNs = loop.nowNs();
        String problem = groupsHold()
                ? loop.dispatcher().trySend(client, request, request.address(), request.length())
                : "the proxy has changed to other pools or routes";
        if (problem != null) {
            failed(request, Fate.NOT_EXECUTED, problem);
        }
    }

    private void refusedForNow(ClientRequest request, PassingError error) {
        loop.suspectTopology();
        noteWait(request);
        if (wantsRepeat(request)) {
            request.redirect = error.elsewhere();
            request.asking = error.asking();
            repeat(request, error.forClient());
        } else if (request.term != null) {
            endWait(request);
            goOn();
        } else {
            loop.stats().notExecuted++;
            finish(request, request.once && request.blocking != null ? PLACE_UNKNOWN : error.forClient());
            goOn();
        }
    }

    void endWait(ClientRequest request) {
        client.writes().forget();
        finish(request, AcknowledgedWrites.UNCERTAIN);
    }

    /** Renews the patience with a request that has waited for a key at its node, since that time was no trouble. */
    private void noteWait(ClientRequest request) {
        BlockingCommand command = request.blocking;
        if ((command != null || request.term != null) && loop.nowNs() - request.attemptNs > Retries.PAUSE_MAX_NS) {
            request.patientSinceNs = loop.nowNs();
            request.attempts = Math.min(request.attempts, 1);
            request.once |= command != null && command.hasLostItsPlace();
        }
    }

    /** Ends a request whose client has gone. */
    private void drop(ClientRequest request) {
        underWay--;
        request.release();
    }

    /** Closes the connection of a client that would not hear that its write is or may be lost. */
    private void disconnectIfMuted(ClientRequest request) {
        boolean isMuted = request.muted || request.merge != null && request.merge.isSilent();
        if (isMuted && !request.readOnly && !client.isEnding()) {
            client.closeAfterReplies(Client.MUTED_FAILURE);
        }
    }

    private static boolean isNull(long address, int length) {
        int type = Memory.getByte(address);
        return type == '_' || type == '$' && length == 5;
    }

    void failed(ClientRequest request, Fate fate, String why) {
        if (gone) {
            drop(request);
            return;
        }
        loop.suspectTopology();
        loop.replicaReads().failed(request, why, loop.nowNs());
        if (fate == Fate.UNKNOWN) {
            noteWait(request);
        }
        request.redirect = groupsHold() ? loop.dispatcher().standIn(request) : null;
        if (request.warmsUp) {
            finish(request, new Answer(client.state().resp3).nullValue().bytes());
            goOn();
        } else if (request.keepsOwn || request.watched && fate == Fate.NOT_EXECUTED) {
            endWatch(request);
        } else if (fate == Fate.NOT_EXECUTED && why.startsWith("BUSY ") && request.replica == null) {
            finish(request, why);
            goOn();
        } else if ((fate == Fate.NOT_EXECUTED || request.readOnly) && wantsRepeat(request)) {
            repeat(request, "ERR not executed: " + why);
        } else if (fate == Fate.NOT_EXECUTED) {
            loop.stats().notExecuted++;
            finish(request, "ERR not executed: " + why);
            goOn();
        } else {
            if ((request.isExec || request.blocking != null) && loop.settings().hostsSessions()) {
                request.muted |= request.blocking != null;
                client.closeAfterReplies(); // as with one shard; see HostedClient.mustDisconnect
            }
            loop.stats().uncertain++;
            finish(request, "UNCERTAIN the command may or may not have been executed: " + why);
            goOn();
        }
    }

    /**
     * Answers an EXEC whose watched keys may have changed unnoticed as if they had changed. The client then tries
     * again.
     */
    private void endWatch(ClientRequest request) {
        loop.suspectTopology();
        if (request.own != null) {
            request.own.close();
        }
        if (request.watched) {
            finish(request, new Answer(client.state().resp3).nullArray().bytes());
        } else {
            missWatch(request);
        }
        goOn();
    }

    void missWatch(ClientRequest watch) {
        client.transaction().missedWatch();
        finish(watch, Answer.OK);
    }

    boolean wantsRepeat(ClientRequest request) {
        return request.address() != 0
                && !request.once
                && loop.nowNs() - request.patientSinceNs < loop.settings().patienceMs() * MS;
    }

    private void repeat(ClientRequest request, String problem) {
        request.sawPassingError = false;
        request.own = null;
        awaitRetry(request, problem);
        goOn();
    }

    /** @param problem the client's error if retrying does not help */
    void awaitRetry(ClientRequest request, String problem) {
        request.problem = problem;
        request.state = State.TO_REPEAT;
        underWay--;
        toRepeat++;
        retries.add(request);
    }

    void retryBegins(ClientRequest request) {
        request.state = State.UNDER_WAY;
        toRepeat--;
        underWay++;
    }

    /** Whether requests await a retry, and none is in flight. */
    boolean isRetryDue() {
        return !gone && toRepeat > 0 && underWay == 0;
    }

    boolean hasRequestsInFlight() {
        return underWay > 0;
    }

    /** Ends a request that its sender has carried out in several steps, with a reply or an error. */
    void conclude(ClientRequest request, long address, int length) {
        conclude(request, () -> finish(request, address, length));
    }

    void conclude(ClientRequest request, byte[] reply) {
        conclude(request, () -> finish(request, reply));
    }

    void conclude(ClientRequest request, String error) {
        conclude(request, () -> finish(request, error));
    }

    private void conclude(ClientRequest request, Runnable finish) {
        if (gone) {
            drop(request);
            return;
        }
        loop.stats().requests++;
        loop.stats().answered(loop.nowNs() - request.arrivedNs);
        finish.run();
        goOn();
    }

    /** Ends a request with an error. */
    void finish(ClientRequest request, String error) {
        disconnectIfMuted(request);
        finish(request, Answer.error(error));
    }

    private void finish(ClientRequest request, byte[] reply) {
        Bytes copy = new Bytes(loop.memory().pool());
        if (copy.append(reply)) {
            finish(request, copy.first(), copy.length());
            copy.release();
        } else {
            client.evict("there is no memory for its replies");
        }
    }

    private void finish(ClientRequest request, long address, int length) {
        if (request.state == State.TO_REPEAT) {
            toRepeat--;
        } else {
            underWay--;
        }
        request.state = State.DONE;
        request.moveTo(Place.ANYWHERE);
        loadWait.answered(request, address, length);
        if (!request.isBehindScript) {
            request.release();
        }
        if (request.written != null && mayWrite(request)) {
            writes--;
            loop.proxy().written().written(request.written);
        }
        if (request.demandsFreshness) {
            freshness.answered();
        }
        expectedReply = Math.max(length, expectedReply - (expectedReply >> 4));
        usualReply = Math.max(length, usualReply - (usualReply >> 4));
        if (output.length() + heldBytes + gatheredBytes + length
                > Math.max(KEPT_LEAST, loop.memory().free())) {
            // memory is short, and other clients need some too
            client.evict("its unread replies take as much memory as is left");
            return;
        }
        if (request != head) {
            heldBytes += length;
            if (!request.hold(loop.memory().pool(), address, length)) {
                client.evict("there is no memory for its replies");
            }
            return;
        }
        write(request, address, length);
        for (ClientRequest next = head; next != null && next.state == State.DONE; next = head) {
            write(next, next.heldAddress(), next.heldLength());
            heldBytes -= next.heldLength();
            next.releaseHeld(loop.memory().pool());
        }
    }

    private void write(ClientRequest request, long address, int length) {
        head = request.following;
        tail = head == null ? null : tail;
        lastMessage = request == lastMessage ? null : lastMessage;
        size--;
        scripts -= request.script == InvalidatingScripts.NONE ? 0 : 1;
        request.release();
        unblock();
        Merge merge = request.merge;
        Bytes to = request.muted ? new Bytes(loop.memory().pool()) : output;
        boolean written = merge == null ? to.append(address, length) : merge.add(address, length, to);
        if (request.muted) {
            to.release();
        }
        gatheredBytes = merge == null ? 0 : merge.heldBytes();
        if (!written) {
            client.evict("there is no memory for its replies");
        }
    }

    private void unblock() {
        if (blocked && (head == null || gone)) {
            blocked = false;
            loop.proxy().blockedClients().decrementAndGet();
        }
    }

    /** Lets the client continue, and repeats requests that must be sent again. Called after each change. */
    private void goOn() {
        if (isRetryDue()) {
            retries.begin();
        }
        client.wake();
    }

    /**
     * Whether the groups of the unanswered requests still hold. In another pool the same group means another server,
     * which may lack the keys or speak another protocol.
     */
    private boolean groupsHold() {
        return loop.placement().hasGroupsOf(placement);
    }

    /** Adopts the current placement for a retry. Returns whether the groups still hold. */
    boolean updatePlacement() {
        boolean holds = groupsHold();
        placement = loop.placement();
        return holds;
    }

    /** Drops all requests, because the client has gone. Their replies will be ignored. */
    void close() {
        gone = true;
        unblock();
        for (ClientRequest r = head; r != null; r = r.following) {
            r.releaseHeld(loop.memory().pool());
            if (r.merge != null) {
                r.merge.release();
            }
            if (r.own != null) {
                r.own.close();
            }
            if (r.state != State.UNDER_WAY) {
                r.release();
            }
        }
        head = null;
        tail = null;
    }
}
