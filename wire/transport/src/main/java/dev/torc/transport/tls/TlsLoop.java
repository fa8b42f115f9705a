package dev.torc.transport.tls;

import dev.torc.transport.AbstractLoop;
import dev.torc.transport.Connection;
import dev.torc.transport.ConnectionHandler;
import dev.torc.transport.HandlerFactory;
import java.net.InetSocketAddress;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * What the TLS connections of one event loop share. Only that loop's thread uses it, or the one that attends for it.
 */
public final class TlsLoop {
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
        return raw -> service.admit(raw.socket()) instanceof RecordCodec codec ? open(raw, codec, handlers) : null;
    }

    /**
     * Returns a factory for one connection to a server.
     *
     * @throws IllegalStateException if outgoing TLS is not configured
     */
    public HandlerFactory connecting(InetSocketAddress server, HandlerFactory handlers) {
        RecordCodec codec = service.codecFor(server);
        return raw -> open(raw, codec, handlers);
    }

    private @Nullable ConnectionHandler open(Connection raw, RecordCodec codec, HandlerFactory handlers) {
        TlsConnection connection = new TlsConnection(this, raw, codec);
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
