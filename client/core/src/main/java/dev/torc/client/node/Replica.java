package dev.torc.client.node;

import dev.torc.client.error.TorcException;
import io.lettuce.core.RedisURI;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A server as a replica that answers reads, on a connection that has sent READONLY.
 *
 * <p>A replica that refuses a read or does not answer is avoided. Once a second it gets a copy of a read, for which no
 * caller waits. When it answers one, the reads return to it.
 *
 * <p>The trial is a copy of a real read, because no other command needs the same rights and meets the same checks.
 */
final class Replica {
    private static final Logger LOG = LoggerFactory.getLogger(Replica.class);

    private static final long TRIAL_NANOS = 1_000_000_000;

    private final Connector.Context context;
    private final RedisURI uri;
    private final AtomicBoolean avoided = new AtomicBoolean();

    /** Time of the next trial, while the replica is avoided. */
    private final AtomicLong trialNanos = new AtomicLong();

    private @Nullable Connector connector;
    private volatile long distanceNanos;

    Replica(Connector.Context context, RedisURI uri) {
        this.context = context;
        this.uri = uri;
    }

    /** Returns the connection, which the first call opens. */
    synchronized CompletableFuture<Link> link() {
        if (connector == null) {
            connector = new Connector(context, uri, link -> link.send(List.of(Request.of("READONLY"))));
        }
        return connector.link();
    }

    /** Whether a read may go to this replica. If not, it may get a copy of the read as a trial. */
    boolean takes(Request read) {
        if (!avoided.get()) {
            return true;
        }
        long due = trialNanos.get();
        long now = System.nanoTime();
        if (now - due >= 0 && Link.isOpen(link()) && trialNanos.compareAndSet(due, now + TRIAL_NANOS)) {
            link().thenCompose(link -> link.send(List.of(read)).get(0)).thenRun(this::servesAgain);
        }
        return false;
    }

    void avoid(TorcException why) {
        trialNanos.set(System.nanoTime() + TRIAL_NANOS);
        if (avoided.compareAndSet(false, true)) {
            LOG.info("Not reading from replica {}:{}: {}", uri.getHost(), uri.getPort(), why.getMessage());
        }
    }

    private void servesAgain() {
        if (avoided.compareAndSet(true, false)) {
            LOG.info("Reading from replica {}:{} again", uri.getHost(), uri.getPort());
        }
    }

    /** How long this replica usually takes to answer a read; 0: not known. */
    long distanceNanos() {
        return distanceNanos;
    }

    /** Counts the time of a reply. If two threads call it at once, one time is lost. */
    void tookNanos(long nanos) {
        long before = distanceNanos;
        distanceNanos = before == 0 ? nanos : before + (nanos - before) / 8;
    }

    synchronized void close() {
        if (connector != null) {
            connector.close();
        }
    }
}
