package dev.torc.server.session;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.protocol.reply.BufferPool;
import dev.torc.protocol.reply.Bytes;
import dev.torc.server.hosting.FrameLink;
import dev.torc.server.hosting.Login;
import dev.torc.server.hosting.Opening;
import dev.torc.server.hosting.Resumption;
import dev.torc.server.hosting.SessionCarrier;
import dev.torc.server.hosting.SessionOptions;
import dev.torc.server.hosting.SessionPort;
import dev.torc.transport.Connection;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The node's end of a link from a proxy in another process. It passes frames to and from a {@link HostedSession}. */
final class HostLink extends FrameLink implements SessionPort, SessionCarrier {
    /** A loop's memory for its links, which is apart from the sessions' because of {@link SessionCarrier}. */
    record Buffers(BufferPool pool, NativeBuffer read) {}

    private final LoopContext context;

    /** Requests that the session has not taken. The proxy limits them, so the link always reads, and sees a recall. */
    private final Bytes requests;

    private @Nullable HostedSession session;

    private HostLink(LoopContext context, Connection connection) {
        super(connection, context.linkBuffers().pool, context.linkBuffers().read.address());
        this.context = context;
        this.requests = new Bytes(context.linkBuffers().pool);
    }

    /** Gives a session's connection to a link once its turn has sent the reply, and before the next is read. */
    static void succeed(Session login) {
        Runnable replace = () -> login.connection.replaceHandler(new HostLink(login.context, login.connection));
        if (login.context.busyLoops.responderOfThisThread() != null) {
            replace.run();
            login.onLoop(login::closed);
            return;
        }
        login.isSuperseded = true;
        login.onLoop(() -> {
            if (login.isIdle()) {
                login.closed();
                replace.run();
            } else {
                login.breakOff("it has unanswered requests or unread replies at TORC HOST");
            }
        });
    }

    @Override
    protected void handle(byte type, long payload, int length) {
        if (type == OPEN && session == null) {
            session = new HostedSession(context, connection, Opening.decode(fields(payload, length)), this);
            return;
        }
        if (type == PROBE && session == null) {
            var _ = context.busyLoops.allHaveTurned().thenRunAsync(this::answerProbe, context.loop);
            return;
        }
        HostedSession open = Objects.requireNonNull(session, "no session is open");
        switch (type) {
            case DATA -> requireMemory(requests.append(payload, length));
            case LOG_IN -> open.logIn(Login.decode(fields(payload, length)));
            case RESUME -> open.resume(Resumption.decode(fields(payload, length)));
            case RECALL -> open.recall();
            case PING -> append(PONG, 0);
            case CLOSE -> {
                closeSession();
                append(READY, 0);
            }
            default -> throw new IllegalArgumentException("unexpected frame type " + type);
        }
    }

    private void answerProbe() {
        if (append(READY, 0) != 0) {
            connection.wake();
        }
    }

    @Override
    public void received(int bytes) {
        super.received(bytes);
        turn();
    }

    @Override
    public boolean wantsTurn() {
        return session != null && (session.hasWork() || !requests.isEmpty() && session.acceptsRequests());
    }

    @Override
    public void turn() {
        if (session instanceof HostedSession open && !wantsClose()) {
            requests.drop(open.offer(requests.first(), requests.length()));
            open.flush();
        }
    }

    @Override
    public void wakeLater() {
        context.loop.execute(connection::wake);
    }

    @Override
    public boolean wantsRead() {
        return true;
    }

    @Override
    public boolean owesReply(boolean ended) {
        return session != null && session.owesReply(ended);
    }

    @Override
    public void closed() {
        closeSession();
        super.closed();
    }

    private void closeSession() {
        if (session != null) {
            session.close();
        }
        session = null;
        requests.release();
    }

    // ---- as the session sees it

    @Override
    public boolean wantsOutput() {
        return outputLength() < BUFFER_BYTES;
    }

    @Override
    public long heldBytes() {
        return capacity() + requests.capacity();
    }

    @Override
    public void output(long address, int length) {
        appendData(address, length);
    }

    @Override
    public void progress(long answered, int modes, long writeEpoch, long writePosition) {
        long to = append(PROGRESS, PROGRESS_BYTES);
        if (to != 0) {
            Memory.putLong(to, answered);
            Memory.putLong(to + 8, modes);
            Memory.putLong(to + 16, writeEpoch);
            Memory.putLong(to + 24, writePosition);
        }
    }

    @Override
    public void changed(SessionOptions options) {
        append(CHANGED, options.encode());
    }

    @Override
    public void resolved(byte[] request) {
        append(RESOLVED, request);
    }

    @Override
    public void departed(byte[] replay) {
        append(DEPARTED, replay);
    }

    @Override
    public void ended() {
        append(ENDED, 0);
    }

    @Override
    public void lost() {
        breakOff();
    }
}
