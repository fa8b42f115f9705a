package dev.torc.client.node;

import dev.torc.client.error.UnavailableException;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisURI;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One server, with a circuit breaker: after some time-outs in a row nobody waits for it any more. The connection is
 * made anew, since it may be what hangs. After about a second one call may try; if it gets a reply, all may go on.
 */
public final class Node {
    private static final Logger LOG = LoggerFactory.getLogger(Node.class);

    private static final int TIMEOUTS_MAX = 5;
    private static final long OPEN_NANOS = 1_000_000_000;

    private final Connector.Context context;
    private final RedisURI uri;
    private final Connector connector;
    private final AtomicInteger timeouts = new AtomicInteger();

    /** When the next call may try the server, while its circuit breaker is open. */
    private final AtomicLong tryAgainNanos = new AtomicLong();

    private final AtomicBoolean down = new AtomicBoolean();
    private final AtomicBoolean hasWarned = new AtomicBoolean();
    private final Replica replica;

    Node(Connector.Context context, RedisURI uri) {
        this.context = context;
        this.uri = uri;
        replica = new Replica(context, uri);
        connector = new Connector(context, uri, this::askForConfirmedDeletes);
    }

    private void askForConfirmedDeletes(Link link) {
        link.send(List.of(Request.of("CLIENT", "CAPA", "confirmed-deletes")))
                .get(0)
                .whenComplete((reply, failure) -> {
                    if (failure instanceof RedisCommandExecutionException && hasWarned.compareAndSet(false, true)) {
                        LOG.warn(
                                "{} refuses CLIENT CAPA, so a failover can undo a delete. Give the user +client|capa, or"
                                        + " upgrade the server: {}",
                                this,
                                failure.getMessage());
                    }
                });
    }

    String host() {
        return uri.getHost();
    }

    /** A connection for requests to keys of which this server is the primary. */
    CompletableFuture<Link> link() {
        CompletableFuture<Link> link = connector.link();
        if (isSilent() && !link.isCompletedExceptionally()) {
            long due = tryAgainNanos.get();
            long now = System.nanoTime();
            // The trial is saved for an open connection, so it takes place as soon as the network is back.
            if (!link.isDone() || now - due < 0 || !tryAgainNanos.compareAndSet(due, now + pauseNanos())) {
                throw new UnavailableException(this + " does not answer");
            }
        }
        return link;
    }

    /** Returns this server in its role as a replica. */
    Replica replica() {
        return replica;
    }

    /** One more connection to this server, which the caller closes. */
    public Connector connect() {
        return new Connector(context, uri, link -> {});
    }

    /** Whether a request can go or fail now, without waiting for the connection. */
    boolean isReady() {
        return connector.link().isDone();
    }

    /** Whether the circuit breaker is open: calls to this server fail at once. */
    public boolean isSilent() {
        return timeouts.get() >= TIMEOUTS_MAX;
    }

    /** Remembers whether the server is down. True: that has changed. */
    boolean isDown(boolean now) {
        return down.getAndSet(now) != now;
    }

    void answered() {
        if (timeouts.get() != 0) {
            timeouts.set(0);
        }
    }

    void timedOut() {
        if (timeouts.incrementAndGet() == TIMEOUTS_MAX) {
            tryAgainNanos.set(System.nanoTime() + pauseNanos());
            connector.link().thenAccept(Link::close);
        }
    }

    private static long pauseNanos() {
        return ThreadLocalRandom.current().nextLong(OPEN_NANOS / 2, OPEN_NANOS * 3 / 2);
    }

    void close() {
        connector.close();
        replica.close();
    }

    @Override
    public String toString() {
        return connector.toString();
    }
}
