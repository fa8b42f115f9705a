package dev.torc.proxy.client;

import dev.torc.commands.feature.shield.ProxyReads;
import dev.torc.memory.Memory;
import dev.torc.protocol.reply.BufferPool;
import dev.torc.proxy.hotkeys.Freshness;
import dev.torc.proxy.hotkeys.WrittenKeys;
import dev.torc.proxy.link.NodeLink;
import dev.torc.proxy.link.PassingError;
import dev.torc.proxy.link.Request;
import dev.torc.proxy.link.Request.Fate;
import dev.torc.proxy.link.Term;
import dev.torc.proxy.merge.Merge;
import dev.torc.proxy.resp.Resp;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.zone.ReadOrder;
import org.jspecify.annotations.Nullable;

/** One request of a client, or a part of one. It exists from parsing until its reply is written. */
final class ClientRequest extends Request {
    enum State {
        /** A node has the request, or will get it. */
        UNDER_WAY,
        /** The request must be sent again. It was not executed, or changes nothing. */
        TO_REPEAT,
        DONE
    }

    /** Group of requests without keys. Any node can answer them. */
    static final int ANY_GROUP = -1;

    private final RequestQueue queue;
    State state = State.UNDER_WAY;

    /** The client's next request. */
    @Nullable ClientRequest following;

    /** Group of the request's keys, or {@link #ANY_GROUP}. */
    int group = ANY_GROUP;

    /** Whether the request changes nothing, so that it may run twice. */
    boolean readOnly;

    /** Whether no replica may answer, although the request changes nothing. */
    boolean needsPrimary;

    ReadOrder.Place place = ReadOrder.Place.ANYWHERE;

    /** Whether the client had no unanswered request when this one came. */
    boolean isFirst;

    /** Which step of a {@link LoadWait} the request is at; null if a node has not told it to ask again. */
    @Nullable ProxyReads reads;

    /** The replica to which the latest attempt went; null if it went to a primary. */
    @Nullable NodeAddress replica;

    /** Whether this is REGION FRESH or REGION WAIT: see {@link Freshness}. */
    boolean demandsFreshness;

    /** Number of replies before the one that counts. A transaction has several. */
    int repliesBefore;

    /** Whether an earlier reply was an error that goes away by itself. */
    boolean sawPassingError;

    /** Node that a redirect named. If null, the request goes to its group's node. */
    @Nullable NodeAddress redirect;

    /** The writes that a WAIT counts, which decide its node. */
    @Nullable Term term;

    /** Whether the client wants no reply. */
    boolean muted;

    /**
     * Server that answers if the request's own server cannot be reached. If null, {@link #keyWord} tells the key to
     * find one by.
     */
    @Nullable NodeAddress standIn;

    /** Whether the node needs ASKING before the request, because a redirect said so. */
    boolean asking;

    /** Connection that belongs to this client alone. If null, a shared one is used. */
    @Nullable NodeLink own;

    /** Whether the client keeps its own connection after the reply, because keys are watched on it. */
    boolean keepsOwn;

    /**
     * Whether this is an EXEC that depends on watched keys. It cannot move to another connection, since the node
     * forgets them with the old one.
     */
    boolean watched;

    boolean isExec;

    /** Whether a placement rule may hold its keys together, although the command or transaction can span shards. */
    boolean isSeparable;

    /** Whether the request needs a connection of its own, because it may block or is a search. */
    boolean alone;

    /** Whether the request stalls its connection until other nodes have confirmed it, as INVALIDATE does. */
    boolean awaitsCluster;

    /** The ID of a script whose reply tells the {@link InvalidatingScripts} what it does. */
    long script = InvalidatingScripts.NONE;

    /** Whether this read was sent behind an unanswered script. It then keeps its bytes until its reply is written. */
    boolean isBehindScript;

    /** Whether this read may have overtaken a script's invalidation, so that its reply does not count. */
    boolean mayBeStale;

    /** Whether the request is a command of search, which takes one of the {@link SearchTurns}. */
    boolean isSearch;

    /** Whether the request controls a node, on a connection of its own that selects no database. */
    boolean isControl;

    /** The command if it waits for a key; otherwise null. */
    @Nullable BlockingCommand blocking;

    /** Whether the request concerns one node at one moment, so that it must not be sent again. */
    boolean once;

    /** Combines this reply with those to the command's other parts. Null if there is only one. */
    @Nullable Merge merge;

    /** Index of the word that is the request's first key; 0 if unknown. */
    int keyWord;

    /** Hashes of the keys that the request may write, for {@link WrittenKeys}. Null if nobody needs them. */
    int @Nullable [] written;

    /** Whether a missing value may be requested from servers that had the key before. */
    boolean mayWarmUp;

    /** Whether the value is being requested from a server that had the key before. */
    boolean warmsUp;

    /** Remaining time to live of the value on that former server in milliseconds; negative if it does not expire. */
    long timeToLiveMs = -1;

    long arrivedNs;

    /** Time from which the proxy's patience counts: the arrival, or the end of the last wait for a key. */
    long patientSinceNs;

    /** Time at which the latest attempt began. */
    long attemptNs;

    int attempts;

    /** Why the request must be repeated. The client gets this as an error if repeating does not help. */
    String problem = "";

    private long held;
    private int heldLength;

    ClientRequest(RequestQueue queue) {
        this.queue = queue;
    }

    /** Whether the request may wait on a node for a key or for replicas. */
    boolean mayBlock() {
        return alone && !isSearch && !isControl;
    }

    void moveTo(ReadOrder.Place next) {
        queue.order().move(place, next);
        place = next;
    }

    /** Sends the bytes that the request has kept. */
    void sendKept() {
        queue.sendKept(this);
    }

    @Override
    protected void passed(long address, int replyLength) {
        if (blocking != null) {
            blocking.passed(address, replyLength);
        } else if (Memory.getByte(address) == '-') {
            sawPassingError |= passingError(address, replyLength, true) != null;
        } else if (warmsUp && Memory.getByte(address) == ':') {
            timeToLiveMs = Resp.number(address);
        }
    }

    /** Like {@link PassingError#of}. A node that has heard of a rule's removal first may also answer CROSSSLOT. */
    @Nullable PassingError passingError(long address, int length, boolean isCluster) {
        if (isSeparable
                && Memory.toLatin1(address + 1, length - 3) instanceof String text
                && text.startsWith("CROSSSLOT")) {
            return new PassingError(text, null, false);
        }
        return PassingError.of(address, length, isCluster);
    }

    @Override
    protected void deferralChanged(long bytes) {
        queue.deferralChanged(bytes);
    }

    @Override
    protected void replied(long address, int replyLength) {
        queue.replied(this, address, replyLength);
        endTurn();
    }

    @Override
    protected void failed(Fate fate, String why) {
        queue.failed(this, fate, why);
        endTurn();
    }

    private void endTurn() {
        if (isSearch) {
            queue.searches().ended();
        }
    }

    /** Keeps a reply until its turn has come. Returns false if there is no memory for it. */
    boolean hold(BufferPool pool, long address, int length) {
        if (length == 0) {
            return true;
        }
        held = pool.acquire(length);
        if (held == 0) {
            return false;
        }
        Memory.copy(address, held, length);
        heldLength = length;
        return true;
    }

    long heldAddress() {
        return held;
    }

    int heldLength() {
        return heldLength;
    }

    void releaseHeld(BufferPool pool) {
        if (held != 0) {
            pool.release(held);
            held = 0;
        }
    }
}
