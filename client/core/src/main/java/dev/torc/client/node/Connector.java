package dev.torc.client.node;

import dev.torc.client.error.UnavailableException;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.codec.ByteArrayCodec;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Keeps a connection to one server. If it breaks, a new one is opened at once, and calls wait for it. If that fails,
 * calls fail at once, and further attempts follow after growing random pauses, so that many clients do not reconnect at
 * the same time.
 */
public final class Connector {
    private static final long PAUSE_MS_MIN = 50;
    private static final long PAUSE_MS_MAX = 1_000;

    /** Objects that all connections of a client share. */
    record Context(RedisClient client, ScheduledExecutorService timer, Backlog.Limits limits) {}

    private final Context context;
    private final RedisURI uri;
    private final Consumer<Link> greeting;

    /** The connection, or the attempt to open it. */
    private CompletableFuture<Link> link = new CompletableFuture<>();

    private int failures;
    private boolean closed;

    /** @param greeting sends the first requests on each connection */
    Connector(Context context, RedisURI uri, Consumer<Link> greeting) {
        this.context = context;
        this.uri = uri;
        this.greeting = greeting;
        connect();
    }

    /** Returns the connection, which may not be ready yet. It has failed if the server cannot be reached. */
    public synchronized CompletableFuture<Link> link() {
        return link;
    }

    private void connect() {
        try {
            context.client.connectAsync(ByteArrayCodec.INSTANCE, uri).whenComplete((connection, failure) -> {
                if (failure == null) {
                    connected(new Link(connection, context));
                } else {
                    failed(failure);
                }
            });
        } catch (IllegalStateException e) {
            close(); // as the whole client is
        }
    }

    private void connected(Link made) {
        CompletableFuture<Link> waiting;
        synchronized (this) {
            if (closed) {
                made.close();
                return;
            }
            failures = 0;
            waiting = link.isDone() ? new CompletableFuture<>() : link;
            link = waiting;
        }
        if (made.isOpen()) {
            greeting.accept(made);
        }
        waiting.complete(made);
        made.end.thenRun(this::broken);
    }

    private void broken() {
        synchronized (this) {
            if (closed) {
                return;
            }
            link = new CompletableFuture<>();
        }
        schedule(ThreadLocalRandom.current().nextLong(10));
    }

    private void failed(Throwable failure) {
        CompletableFuture<Link> waiting;
        long pauseMs;
        synchronized (this) {
            if (closed) {
                return;
            }
            pauseMs = Math.min(PAUSE_MS_MAX, PAUSE_MS_MIN << Math.min(failures, 10));
            failures++;
            waiting = link.isDone() ? new CompletableFuture<>() : link;
            link = waiting;
        }
        waiting.completeExceptionally(
                new UnavailableException(this + " cannot be reached: " + Failures.reason(failure), failure));
        schedule(ThreadLocalRandom.current().nextLong(pauseMs / 2, pauseMs));
    }

    private void schedule(long pauseMs) {
        try {
            context.timer.schedule(this::connect, pauseMs, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            close();
        }
    }

    public void close() {
        CompletableFuture<Link> last;
        UnavailableException failure = new UnavailableException("the connection to " + this + " is closed");
        synchronized (this) {
            closed = true;
            last = link;
            link = CompletableFuture.failedFuture(failure);
        }
        last.completeExceptionally(failure);
        last.thenAccept(Link::close);
    }

    @Override
    public String toString() {
        return uri.getHost() + ":" + uri.getPort();
    }
}
