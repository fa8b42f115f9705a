package dev.torc.proxy.link;

import dev.torc.coordination.ClusterSecret;
import dev.torc.memory.Memory;
import dev.torc.proxy.link.SessionUser.Expectation;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.server.hosting.FrameLink;
import dev.torc.server.hosting.Login;
import dev.torc.server.hosting.Opening;
import dev.torc.server.hosting.Resumption;
import dev.torc.server.hosting.SessionHost;
import dev.torc.server.hosting.SessionOptions;
import dev.torc.server.hosting.SessionPort;
import dev.torc.transport.Connection;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The proxy's end of a link that carries one client's session to a node in another process. */
final class SessionLink extends FrameLink implements SessionHost {
    /** Silent rounds before a subscriber's or blocked client's link is pinged. There may be thousands of them. */
    private static final int EVENT_ROUNDS = 15;

    /** One probe is no proof, because a slow command can begin right after it, before the PING is read. */
    private static final int PROBES_MAX = 3;

    /** Bounds the frames that pile up for a node that does not read. */
    private static final int CLOSING_MAX = 16;

    private final SessionLinks links;
    final NodeAddress node;

    /** When the link was opened, or last became free. */
    long sinceNs;

    private int greetingReplies = 2;
    private @Nullable SessionUser user;

    /** Whether reading has stopped because the client does not read. */
    private boolean isStalled;

    private boolean isProbe;
    private boolean hasSessionEnded;

    /** Closed sessions whose READY is still to come. All frames until then are theirs. */
    private int closing;

    private int silentRounds;
    private boolean isPinged;

    /** Probes that the node has answered since the unanswered PING. */
    private int probes;

    SessionLink(SessionLinks links, NodeAddress node, Connection connection, LoopMemory memory) {
        super(connection, memory.pool(), memory.readAddress());
        this.links = links;
        this.node = node;
        this.sinceNs = connection.loop().turnStartNs();
    }

    /** @param asProbe whether the link becomes free only when all of the node's event loops have had a turn */
    void greet(String secret, boolean asProbe) {
        isProbe = asProbe;
        appendGreeting(LinkKind.command("AUTH", ClusterSecret.USER, secret));
        appendGreeting(LinkKind.command("TORC", "HOST", Integer.toString(VERSION)));
    }

    void open(Opening opening, SessionUser by) {
        user = by;
        hasSessionEnded = false;
        heard();
        sendWithNext(OPEN, opening.encode());
    }

    /** A client that connects for one request thus costs one packet each way, as on a shared connection. */
    private void sendWithNext(byte type, byte[] payload) {
        append(type, payload);
        links.flushSoon(this);
    }

    void flushNow() {
        if (outputLength() > 0) {
            connection.wake();
        }
    }

    private void send(byte type, byte[] payload) {
        append(type, payload);
        connection.wake();
    }

    // ---- as the client sees it

    @Override
    public boolean acceptsRequests() {
        return outputLength() < SessionPort.BUFFER_BYTES && !wantsClose();
    }

    @Override
    public int offer(long address, int length) {
        int bytes = acceptsRequests() ? Math.min(length, CHUNK_BYTES) : 0;
        if (bytes > 0) {
            appendData(address, bytes);
            connection.wake();
        }
        return bytes;
    }

    @Override
    public boolean hasWork() {
        return isStalled && user != null && user.wantsOutput();
    }

    @Override
    public void flush() {
        if (hasWork()) {
            isStalled = false;
            connection.wake();
        }
    }

    @Override
    public void logIn(Login login) {
        send(LOG_IN, login.encode());
    }

    @Override
    public void resume(Resumption resumption) {
        send(RESUME, resumption.encode());
    }

    @Override
    public void recall() {
        send(RECALL, new byte[0]);
    }

    @Override
    public void close() {
        boolean isIdle = user == null ? hasSessionEnded : user.expectation() == Expectation.NOTHING && !isStalled;
        user = null;
        if (wantsClose()) {
            return;
        }
        sinceNs = connection.loop().turnStartNs();
        if (isIdle && closing < CLOSING_MAX) {
            closing++;
            sendWithNext(CLOSE, new byte[0]);
            links.free(this);
        } else {
            send(CLOSE, new byte[0]);
            links.expect(this);
        }
    }

    @Override
    public void abort() {
        user = null;
        breakOff();
    }

    // ---- silence

    private void heard() {
        silentRounds = 0;
        isPinged = false;
        probes = 0;
    }

    /** Counts a round of silence, and pings if that is due. Returns whether an earlier round's PING is unanswered. */
    boolean checkSilence() {
        Expectation expected = user == null || isStalled ? Expectation.NOTHING : user.expectation();
        if (expected == Expectation.NOTHING) {
            heard();
        } else if (isPinged) {
            return true;
        } else if (++silentRounds > (expected == Expectation.REPLY ? 1 : EVENT_ROUNDS)) {
            isPinged = true;
            send(PING, new byte[0]);
        }
        return false;
    }

    /** Notes that the node has answered a probe. Returns whether only the network can explain this link's silence. */
    boolean countProbe() {
        return isPinged && ++probes >= PROBES_MAX;
    }

    boolean isProbe() {
        return isProbe;
    }

    // ---- input

    /** Reads the lines that answer the greeting, and then frames. */
    @Override
    protected int parse(long address, int length) {
        heard();
        int done = 0;
        while (greetingReplies > 0) {
            String rest = Memory.toLatin1(address + done, length - done);
            int end = rest.indexOf("\r\n");
            if (end < 0 || wantsClose()) {
                return done;
            }
            if (!rest.startsWith("+")) {
                links.refused(node, rest.substring(0, end));
                breakOff();
            } else if (--greetingReplies == 0) {
                greeted();
            }
            done += end + 2;
        }
        return done + super.parse(address + done, length - done);
    }

    private void greeted() {
        if (isProbe) {
            append(PROBE, 0);
        } else {
            ready();
        }
    }

    private void ready() {
        if (isProbe) {
            isProbe = false;
            links.probed(node);
        }
        sinceNs = connection.loop().turnStartNs();
        links.free(this);
    }

    @Override
    protected void handle(byte type, long payload, int length) {
        if (closing > 0 || type == PONG) {
            closing -= type == READY ? 1 : 0;
            return;
        }
        if (!(user instanceof SessionUser to)) {
            if (type == READY) {
                ready();
            }
            return;
        }
        if (type == DEPARTED || type == ENDED) {
            user = null;
            hasSessionEnded = type == ENDED;
        }
        switch (type) {
            case DATA -> to.output(payload, length);
            case PROGRESS -> {
                Objects.checkFromToIndex(0, PROGRESS_BYTES, length);
                to.progress(
                        Memory.getLong(payload),
                        Memory.getInt(payload + 8),
                        Memory.getLong(payload + 16),
                        Memory.getLong(payload + 24));
            }
            case CHANGED -> to.changed(SessionOptions.decode(fields(payload, length)));
            case RESOLVED -> to.resolved(Memory.toArray(payload, length));
            case DEPARTED -> to.departed(Memory.toArray(payload, length));
            case ENDED -> to.ended();
            default -> throw new IllegalArgumentException("unexpected frame type " + type);
        }
        to.wake();
    }

    @Override
    public boolean wantsRead() {
        isStalled = user != null && !user.wantsOutput();
        return !isStalled;
    }

    @Override
    public boolean wantsTurn() {
        return false;
    }

    @Override
    public void turn() {}

    @Override
    public void sent(int bytes) {
        if (user != null && !acceptsRequests()) {
            user.wake();
        }
        super.sent(bytes);
    }

    @Override
    public void closed() {
        super.closed();
        links.closed(this, greetingReplies == 0);
        if (user != null) {
            user.lost();
        }
    }
}
