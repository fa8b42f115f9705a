package dev.torc.transport.tls;

import dev.torc.transport.AbstractLoop;
import dev.torc.transport.Connection;
import dev.torc.transport.ConnectionHandler;
import dev.torc.transport.HandlerFactory;
import dev.torc.transport.peer.PeerKey;
import dev.torc.transport.peer.PeerTls;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * What the TLS connections of one event loop share. Only that loop's thread uses it, or the one that attends for it.
 */
public final class TlsLoop {
    private static final byte[] GRANTED = "+OK\r\n".getBytes(StandardCharsets.US_ASCII);

    private final TlsService service;
    private final ObjLongConsumer<Runnable> timer;
    private final LongSupplier turns;
    private final LongSupplier nanoTime;
    private final Logins logins;
    private @Nullable Scratch scratch;

    /** How many of the loop's connection turns were known at the last poll, or have only served handshakes. */
    private long knownTurns;

    public TlsLoop(TlsService service, AbstractLoop loop) {
        this(service, loop::schedule, loop::connectionTurns, System::nanoTime);
    }

    TlsLoop(TlsService service, ObjLongConsumer<Runnable> timer, LongSupplier turns, LongSupplier nanoTime) {
        this.service = service;
        this.timer = timer;
        this.turns = turns;
        this.nanoTime = nanoTime;
        this.logins = new Logins(task -> schedule(() -> afterPoll(task), 0), nanoTime);
    }

    /** Returns a factory for accepted connections whose handlers see plaintext. */
    public HandlerFactory accepting(HandlerFactory handlers) {
        return raw -> {
            ConnectionHandler handler = raw.isTls() ? acceptClient(raw, handlers) : handlers.open(raw);
            return handler != null && service.admitsPeers(raw.socket())
                    ? new PeerGate(this, raw, handlers, handler)
                    : handler;
        };
    }

    private @Nullable TlsConnection acceptClient(Connection raw, HandlerFactory handlers) {
        return service.admit(raw.socket()) instanceof RecordCodec codec ? open(raw, codec, false, handlers) : null;
    }

    @Nullable TlsConnection acceptPeer(Connection raw, PeerKey key, HandlerFactory handlers) {
        TlsConnection connection = open(raw, service.peerCodecs().create(key, false), true, handlers);
        if (connection != null) {
            connection.precede(GRANTED);
        }
        return connection;
    }

    PeerTls peers() {
        return service.peers();
    }

    /**
     * Returns a factory for one connection to a server.
     *
     * @throws IllegalStateException if outgoing TLS is not configured
     */
    public HandlerFactory connecting(InetSocketAddress server, HandlerFactory handlers) {
        RecordCodec codec = service.codecFor(server);
        return raw -> {
            TlsConnection connection = open(raw, codec, false, handlers);
            if (connection != null) {
                connection.greet();
            }
            return connection;
        };
    }

    /** Returns a factory for one connection to a peer. */
    public HandlerFactory requesting(PeerTls.Request request, HandlerFactory handlers) {
        return raw ->
                open(raw, service.peerCodecs().create(request.key(), true), true, handlers) instanceof TlsConnection tls
                        ? new Negotiation(raw, tls, scratch(), request)
                        : null;
    }

    private @Nullable TlsConnection open(Connection raw, RecordCodec codec, boolean isPeer, HandlerFactory handlers) {
        TlsConnection connection = new TlsConnection(this, raw, codec, isPeer);
        ConnectionHandler handler = null;
        try {
            handler = handlers.open(connection);
        } finally {
            if (handler == null) {
                connection.release();
            }
        }
        if (handler == null) {
            return null;
        }
        connection.open(handler);
        return connection;
    }

    void released(Connection connection) {
        if (!connection.socket().outgoing()) {
            service.released();
        }
    }

    private void afterPoll(Runnable task) {
        long now = turns.getAsLong();
        if (now > knownTurns) {
            logins.clientWasServed();
        }
        knownTurns = now;
        task.run();
    }

    void countHandshakeRead() {
        knownTurns++;
    }

    Scratch scratch() {
        if (scratch == null) {
            scratch = new Scratch();
        }
        return scratch;
    }

    Logins logins() {
        return logins;
    }

    boolean isNearLimit() {
        return service.isNearLimit();
    }

    void schedule(Runnable task, long delayNs) {
        timer.accept(task, delayNs);
    }

    long nanoTime() {
        return nanoTime.getAsLong();
    }
}
