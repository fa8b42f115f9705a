package dev.torc.proxy.link;

import dev.torc.coordination.ClusterSecret;
import dev.torc.memory.Memory;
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
    private final SessionLinks links;
    final NodeAddress node;

    /** When the link was opened, or last became free. */
    long sinceNs;

    private int greetingReplies = 2;
    private @Nullable SessionUser user;

    /** Whether reading has stopped because the client does not read. */
    private boolean isStalled;

    SessionLink(SessionLinks links, NodeAddress node, Connection connection, LoopMemory memory) {
        super(connection, memory.pool(), memory.readAddress());
        this.links = links;
        this.node = node;
        this.sinceNs = connection.loop().turnStartNs();
    }

    void greet(String secret) {
        appendGreeting(LinkKind.command("AUTH", ClusterSecret.USER, secret));
        appendGreeting(LinkKind.command("TORC", "HOST", Integer.toString(VERSION)));
    }

    void open(Opening opening, SessionUser by) {
        user = by;
        send(OPEN, opening.encode());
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
        user = null;
        if (!wantsClose()) {
            sinceNs = connection.loop().turnStartNs();
            send(CLOSE, new byte[0]);
            links.expect(this);
        }
    }

    @Override
    public void abort() {
        user = null;
        breakOff();
    }

    // ---- input

    /** Reads the lines that answer the greeting, and then frames. */
    @Override
    protected int parse(long address, int length) {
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
                handle(READY, 0, 0);
            }
            done += end + 2;
        }
        return done + super.parse(address + done, length - done);
    }

    @Override
    protected void handle(byte type, long payload, int length) {
        if (!(user instanceof SessionUser to)) {
            if (type == READY) {
                sinceNs = connection.loop().turnStartNs();
                links.free(this);
            }
            return;
        }
        if (type == DEPARTED || type == ENDED) {
            user = null;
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
