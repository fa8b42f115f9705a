package dev.torc.client.node;

import dev.torc.client.error.UnavailableException;
import io.lettuce.core.RedisURI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the servers and the owners of slots: at the start, every few seconds, and soon after an unexpected reply. */
public final class Discovery implements AutoCloseable {
    private static final long PERIOD_MS = 3_000;
    private static final long SOON_MS = 50;
    private static final long ANSWER_MS = 1_000;

    /** How long a reply may take before its {@link Link} is closed, unless calls wait longer. */
    private static final Duration SILENCE = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(Discovery.class);
    private static final List<Request> QUESTIONS =
            List.of(Request.of("INFO"), Request.of("CLUSTER", "INFO"), Request.of("CLUSTER", "SLOTS"));

    private final Sockets sockets;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "torc-client");
        thread.setDaemon(true);
        return thread;
    });
    private final Connector.Context context;
    private final RegionHealth health;
    private final RedisURI template;
    private final @Nullable Sentinels sentinels;
    private final Duration timeout;
    private final Duration connectTimeout;
    private final Set<String> seeds = new HashSet<>();
    private final Map<String, Node> nodes = new ConcurrentHashMap<>();
    private final CompletableFuture<Void> first = new CompletableFuture<>();
    private final AtomicBoolean looksSoon = new AtomicBoolean();
    private volatile @Nullable Topology topology;

    /** Whether the servers are Torc's. Redis has fewer commands. */
    private volatile boolean areTorc = true;

    private long confirmedNanos;

    /** The reason why no server has answered so far. */
    private volatile @Nullable Throwable lastFailure;

    /** Whether the first call has waited for a server in vain. Later calls then do not wait. */
    private volatile boolean silent;

    /**
     * Begins to look for servers at once.
     *
     * @param timeout time-out of calls
     * @param connectTimeout time-out for opening a connection, including the greeting
     * @param waitingMax maximum number of requests that wait on one connection
     * @param regionTimeout time without an answer after which these servers count as lost
     */
    public Discovery(
            List<RedisURI> uris, Duration timeout, Duration connectTimeout, int waitingMax, Duration regionTimeout) {
        health = new RegionHealth(regionTimeout.toNanos());
        sockets = new Sockets(connectTimeout);
        long silenceNanos = Math.max(timeout.toNanos(), SILENCE.toNanos());
        context = new Connector.Context(sockets.client(), timer, new Backlog.Limits(waitingMax, silenceNanos));
        RedisURI uriOfFirst = uris.get(0);
        sentinels = uriOfFirst.getSentinels().isEmpty() ? null : new Sentinels(context, uriOfFirst);
        template = sentinels == null
                ? uriOfFirst
                : RedisURI.Builder.redis("unknown")
                        .withSsl(uriOfFirst)
                        .withAuthentication(uriOfFirst)
                        .withDatabase(uriOfFirst.getDatabase())
                        .build();
        this.timeout = timeout;
        this.connectTimeout = connectTimeout;
        for (RedisURI uri : sentinels == null ? uris : List.<RedisURI>of()) {
            seeds.add(node(uri.getHost(), uri.getPort()).toString());
        }
        look();
        timer.scheduleWithFixedDelay(this::look, PERIOD_MS, PERIOD_MS, TimeUnit.MILLISECONDS);
    }

    /** Runs short tasks that do not wait. */
    public ScheduledExecutorService timer() {
        return timer;
    }

    RegionHealth health() {
        return health;
    }

    boolean areTorc() {
        return areTorc;
    }

    @Nullable Topology now() {
        return topology;
    }

    /** @throws UnavailableException if no server has answered before the deadline */
    Topology topology(long deadline) {
        Topology now = topology;
        // Only the first calls wait, because later ones would all wait in vain.
        if (now == null && !silent) {
            try {
                first.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (Exception e) {
                // There is no topology, so the code below throws.
            }
            now = topology;
            silent = now == null;
        }
        if (now == null) {
            Throwable failure = lastFailure;
            String why = failure == null ? "" : ": " + Failures.reason(failure);
            throw new UnavailableException(
                    "none of " + (nodes.isEmpty() ? sentinels : nodes.keySet()) + " has answered yet" + why, failure);
        }
        return now;
    }

    Node node(String host, int port) {
        return nodes.computeIfAbsent(
                host + ":" + port,
                name -> new Node(
                        context,
                        RedisURI.builder(template)
                                .withHost(host)
                                .withPort(port)
                                .withTimeout(connectTimeout)
                                .build()));
    }

    Node anyNode() {
        List<Node> all = List.copyOf(nodes.values());
        if (all.isEmpty()) {
            throw new UnavailableException("none of " + sentinels + " has named a primary yet", lastFailure);
        }
        return all.get(ThreadLocalRandom.current().nextInt(all.size()));
    }

    /** Asks for the topology soon, because slots may have moved. */
    void lookSoon() {
        if (looksSoon.compareAndSet(false, true)) {
            try {
                timer.schedule(this::look, SOON_MS, TimeUnit.MILLISECONDS);
            } catch (RejectedExecutionException e) {
                // Closed.
            }
        }
    }

    private void look() {
        looksSoon.set(false);
        if (sentinels == null) {
            lookAt(anyNode());
            return;
        }
        sentinels.primary().orTimeout(ANSWER_MS, TimeUnit.MILLISECONDS).whenComplete((primary, failure) -> {
            if (failure == null) {
                lookAt(node(primary.getHostString(), primary.getPort()));
            } else {
                lastFailure = failure.getCause() == null ? failure : failure.getCause();
                health.failed(System.nanoTime());
                lookSoon();
            }
        });
    }

    private void lookAt(Node asked) {
        try {
            asked.link()
                    .thenApply(link -> link.send(QUESTIONS))
                    .thenCompose(replies -> CompletableFuture.allOf(replies.toArray(CompletableFuture[]::new))
                            .handle((done, failure) -> {
                                replies.get(0).join(); // without this reply, the others are useless
                                return replies;
                            }))
                    .orTimeout(ANSWER_MS, TimeUnit.MILLISECONDS)
                    .whenComplete((replies, failure) -> {
                        // If calls may wait for longer than this question, only their time-outs matter.
                        if (failure instanceof TimeoutException && timeout.toMillis() <= ANSWER_MS) {
                            asked.timedOut();
                        }
                        heard(asked, failure);
                        if (failure != null || !learn(asked, replies)) {
                            health.failed(System.nanoTime());
                            lookSoon();
                        }
                    });
        } catch (UnavailableException e) {
            health.failed(System.nanoTime());
            lookSoon();
        }
    }

    /** Logs whether a server answers, because reads continue without one. */
    private void heard(Node asked, @Nullable Throwable failure) {
        if (failure == null) {
            asked.answered();
        } else {
            lastFailure = failure.getCause() == null ? failure : failure.getCause();
        }
        if (asked.isDown(failure != null) && !timer.isShutdown()) {
            if (failure == null) {
                LOG.info("{} answers again", asked);
            } else {
                LOG.warn("{} does not answer: {}", asked, Failures.reason(failure));
            }
        }
    }

    /** Takes the topology from the replies of a server. Returns false if they do not contain it. */
    private boolean learn(Node asked, List<CompletableFuture<List<Object>>> replies) {
        String text = new String((byte[]) replies.get(0).join().get(0), StandardCharsets.UTF_8);
        areTorc = text.contains("torc_version:");
        Topology read;
        if (text.contains("cluster_enabled:0")) {
            // If the servers are not a cluster, only the primary counts.
            read = text.contains("role:slave") ? null : Topology.alone(asked);
        } else if (replies.get(1).isCompletedExceptionally() || replies.get(2).isCompletedExceptionally()) {
            return false;
        } else {
            read = Topology.read(
                    replies.get(1).join(), replies.get(2).join(), template.getDatabase(), asked.host(), this::node);
        }
        if (read == null) {
            return false;
        }
        accept(read);
        health.answered(text, System.nanoTime());
        return true;
    }

    private synchronized void accept(Topology read) {
        long now = System.nanoTime();
        if (!read.replaces(topology, now - confirmedNanos)) {
            return;
        }
        confirmedNanos = now;
        topology = read;
        first.complete(null);
        Set<Node> needed = read.members();
        nodes.forEach((name, node) -> {
            if (!needed.contains(node) && !seeds.contains(name) && nodes.remove(name, node)) {
                node.close();
            }
        });
    }

    @Override
    public String toString() {
        return sentinels == null ? String.join(", ", seeds) : sentinels.toString();
    }

    @Override
    public void close() {
        timer.shutdownNow();
        if (sentinels != null) {
            sentinels.close();
        }
        sockets.close();
        nodes.values().forEach(Node::close);
    }
}
