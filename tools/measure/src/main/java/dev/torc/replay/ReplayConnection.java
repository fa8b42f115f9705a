package dev.torc.replay;

import dev.torc.load.wire.Protocol;
import dev.torc.load.wire.ReplyCounter;
import dev.torc.load.wire.ServerChannel;
import dev.torc.protocol.client.RespType;
import dev.torc.replay.workload.TraceRequest;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayDeque;
import java.util.Queue;

/** One connection of a replay, with its unanswered requests in order. */
final class ReplayConnection implements AutoCloseable {
    /**
     * An unanswered request.
     *
     * @param store whether this is a SET after a miss, not a request of the workload
     * @param fromNanos when the latency begins, or 0 for the moment at which the request is sent
     */
    record Pending(TraceRequest request, boolean store, long fromNanos) {}

    /** Gets every reply. */
    interface Listener {
        void answered(ReplayConnection connection, Pending pending, RespType kind);
    }

    private final ServerChannel channel;
    private final SelectionKey key;
    private final ReplyCounter scanner;
    private final CacheRequests requests;
    private final Queue<Pending> pending = new ArrayDeque<>();
    private int begun;

    ReplayConnection(ServerChannel channel, Selector selector, Protocol protocol) throws IOException {
        this.channel = channel;
        key = channel.register(selector, this);
        scanner = protocol.newCounter();
        requests = new CacheRequests(protocol);
    }

    /** Writes a request of the workload. */
    void begin(TraceRequest request, long fromNanos) {
        switch (request.operation()) {
            case FETCH, GET -> requests.get(request.key());
            case SET -> requests.set(request.key(), request.size(), request.ttlSeconds());
            case DELETE -> requests.delete(request.key());
        }
        pending.add(new Pending(request, false, fromNanos));
        begun++;
    }

    /** Writes the SET that follows a miss. */
    void store(TraceRequest request) {
        requests.set(request.key(), request.size(), request.ttlSeconds());
        pending.add(new Pending(request, true, 0));
    }

    /** Returns the number of unanswered requests of the workload. */
    int begun() {
        return begun;
    }

    int unanswered() {
        return pending.size();
    }

    /** Writes as much as the socket takes. The selector tells when to go on. */
    void flush() throws IOException {
        channel.write(requests.toSend());
        boolean done = requests.sent() && !channel.hasUnsent();
        key.interestOps(done ? SelectionKey.OP_READ : SelectionKey.OP_READ | SelectionKey.OP_WRITE);
    }

    /** Reads once, and passes each reply to the listener. */
    void read(ByteBuffer in, Listener listener) throws IOException {
        in.clear();
        if (channel.read(in) < 0) {
            String error = scanner.lastError();
            throw new EOFException(
                    "connection closed by the server" + (error.isEmpty() ? "" : " after its error '" + error + "'"));
        }
        in.flip();
        scanner.scan(in, kind -> {
            Pending answered = pending.poll();
            if (answered == null) {
                throw new IOException("a reply that no request asked for");
            }
            begun -= answered.store ? 0 : 1;
            listener.answered(this, answered, kind);
        });
    }

    String lastError() {
        return scanner.lastError();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
