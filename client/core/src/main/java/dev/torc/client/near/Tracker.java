package dev.torc.client.near;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.torc.client.error.UnavailableException;
import dev.torc.client.node.Connector;
import dev.torc.client.node.Link;
import dev.torc.client.node.Node;
import dev.torc.client.node.Request;
import dev.torc.client.node.Servers.Route;
import io.lettuce.core.RedisCommandExecutionException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One primary that tells of changed keys, over a connection of its own.
 *
 * <p>Three times within the bound it is asked for its position in the journal. The reply confirms all values that were
 * read over the connection. When the connection breaks, they may be used until their confirmation runs out. Over the
 * next connection the server says which keys have changed since the last position, and the others stay. Values that
 * were read after the last position go: they may come from a write that was lost with the server. A server without
 * positions (Redis) is asked by PING instead, and after a broken connection nothing stays.
 */
final class Tracker {
    private static final long RETRY_MS = 50;
    private static final long REFUSED_MS = 1_000;

    private final Node node;
    private final NearCaches caches;
    private final ScheduledExecutorService timer;
    private final long boundNanos;
    private final Connector connector;

    /** The connection whose values may be kept, with their confirmation. */
    private volatile @Nullable Live live;

    /** The last position in the journal that the server has reported. */
    private volatile @Nullable Bookmark bookmark;

    private volatile boolean hasPositions = true;
    private volatile boolean closed;

    record Live(Route route, Confirmation confirmation) {}

    /**
     * A position, and the values that can be checked with it.
     *
     * @param count number of the confirmation's extensions when the position came
     */
    record Bookmark(byte[] position, Confirmation confirmation, int count) {}

    /** @param left position of the last primary, whose journal this one may continue, or null */
    Tracker(Node node, NearCaches caches, ScheduledExecutorService timer, long boundNanos, @Nullable Bookmark left) {
        this.node = node;
        this.caches = caches;
        this.timer = timer;
        this.boundNanos = boundNanos;
        bookmark = left;
        connector = node.connect();
        begin();
    }

    @Nullable Live live() {
        return live;
    }

    boolean hasPositions() {
        return hasPositions;
    }

    private void begin() {
        if (!closed) {
            connector.link().whenComplete((link, failure) -> {
                if (failure != null || !link.isOpen()) {
                    beginLater(RETRY_MS);
                } else {
                    resume(link);
                }
            });
        }
    }

    private void beginLater(long ms) {
        try {
            timer.schedule(this::begin, ms, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            closed = true;
        }
    }

    /**
     * Prepares a new connection. The server tracks the remaining keys of the last connection, and reports what was
     * missed.
     */
    private void resume(Link link) {
        link.onChangedKeys(names -> {
            if (names == null) {
                caches.forgetAll();
            } else {
                names.forEach(caches::forget);
            }
        });
        Bookmark last = bookmark;
        List<String> kept = last == null ? List.of() : caches.keysOf(last);
        List<Request> requests = new ArrayList<>(kept.size() + 2);
        requests.add(Request.of("CLIENT", "TRACKING", "ON"));
        kept.forEach(name -> requests.add(Request.onKey("EXISTS", name.getBytes(UTF_8))));
        requests.add(last != null && !kept.isEmpty() ? Request.of("CLIENT", "MISSED", last.position) : heartbeat());

        long sentNanos = System.nanoTime();
        Confirmation confirmation = new Confirmation(sentNanos + boundNanos);
        List<CompletableFuture<List<Object>>> replies;
        try {
            replies = link.send(requests);
        } catch (UnavailableException e) {
            beginLater(RETRY_MS);
            return;
        }
        CompletableFuture.allOf(replies.get(0), replies.get(replies.size() - 1)).whenComplete((done, failure) -> {
            if (failure != null) {
                refused(link, failure);
                return;
            }
            List<Object> reply = replies.get(replies.size() - 1).join();
            if (last != null && !kept.isEmpty() && reply.get(1) instanceof List<?> missed) {
                missed.forEach(name -> caches.forget((byte[]) name));
                for (int i = 0; i < kept.size(); i++) {
                    if (isThere(replies.get(i + 1))) {
                        caches.adopt(kept.get(i), last.confirmation, confirmation);
                    }
                }
            }
            if (last != null) {
                caches.drop(last.confirmation);
            }
            confirmed(confirmation, reply, sentNanos);
            live = new Live(new Route(node, link), confirmation);
            link.whenEnded(() -> {
                live = null;
                beginLater(0);
            });
        });
    }

    /**
     * Returns whether EXISTS has found a key. A key with an invalidated tag is missing, but not among the changed ones.
     * After an error such as MOVED, another server would have to track the key.
     */
    private static boolean isThere(CompletableFuture<List<Object>> exists) {
        return !exists.isCompletedExceptionally() && exists.join().get(0).equals(1L);
    }

    private Request heartbeat() {
        return hasPositions ? Request.of("CLIENT", "POSITION") : Request.of("PING");
    }

    /** Asks for the position. The result completes after all messages about changes before this call have come. */
    CompletableFuture<Void> beat() {
        Live now = live;
        if (now == null) {
            return CompletableFuture.failedFuture(new UnavailableException("no connection"));
        }
        long sentNanos = System.nanoTime();
        if (!now.confirmation.holds(sentNanos)) {
            now.route.link().close();
        }
        try {
            return now.route
                    .link()
                    .send(List.of(heartbeat()))
                    .get(0)
                    .whenComplete((reply, failure) -> {
                        if (failure == null) {
                            confirmed(now.confirmation, reply, sentNanos);
                        } else {
                            now.route.link().close();
                        }
                    })
                    .thenAccept(reply -> {});
        } catch (UnavailableException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private void confirmed(Confirmation confirmation, List<Object> reply, long sentNanos) {
        confirmation.extend(sentNanos + boundNanos);
        if (hasPositions) {
            bookmark = new Bookmark((byte[]) reply.get(0), confirmation, confirmation.count());
        }
    }

    private void refused(Link link, Throwable failure) {
        link.close();
        boolean isReply = failure.getCause() instanceof RedisCommandExecutionException;
        if (isReply) {
            String message = String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT);
            hasPositions = hasPositions && !message.contains("unknown subcommand");
            Bookmark last = bookmark;
            bookmark = null;
            if (last != null) {
                caches.drop(last.confirmation);
            }
        }
        beginLater(isReply && hasPositions ? REFUSED_MS : RETRY_MS);
    }

    /** Closes the connection. Returns the position from which the next primary can continue. */
    @Nullable Bookmark close() {
        closed = true;
        live = null;
        connector.close();
        return bookmark;
    }
}
