package dev.torc.proxy.topology;

import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.SlotMap;
import dev.torc.protocol.client.ErrorReplyException;
import dev.torc.protocol.client.InfoReply;
import dev.torc.protocol.client.RespClient;
import dev.torc.protocol.client.RespValue;
import dev.torc.text.Plural;
import dev.torc.topology.Node;
import java.io.IOException;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Learns the topology by asking the nodes. A cluster's nodes answer CLUSTER SLOTS. A server that is in no cluster has
 * all keys.
 */
public final class AskedNodes implements TopologySource {
    private static final Logger LOG = LoggerFactory.getLogger(AskedNodes.class);

    private static final long REGULAR_MS = 5_000;

    /** The polling interval while no node has started yet. It doubles once they accept connections. */
    private static final long STARTING_MS = 100;

    /** Shortest pause between two questions. During a failover every client requests one. */
    private static final long PAUSE_MS = 50;

    /** The same while a client waits for a {@link #refresh}. Each poll opens new connections. */
    private static final long REFRESH_PAUSE_MS = 10;

    /** Most nodes that are asked at a time, and number of answers that suffice. */
    private static final int ASKED_MAX = 8;

    private static final int ENOUGH = 3;

    private final List<NodeAddress> seeds;
    private final NodeLogin login;
    private final Consumer<Placement> listener;
    private final Thread thread;
    private Placement placement;
    private final BlockingQueue<Boolean> suspicions = new ArrayBlockingQueue<>(1);
    private final Semaphore refreshes = new Semaphore(0);

    /** Completes after the next poll that has not begun yet, or when polling ends. */
    private volatile CompletableFuture<Boolean> nextPoll = new CompletableFuture<>();

    private String lastProblem = "";
    private volatile boolean isKnown;
    private long startingMs = STARTING_MS;

    /**
     * @param seeds nodes to ask first; their answers name the others
     * @param listener gets each change after {@link #first}
     */
    public AskedNodes(List<NodeAddress> seeds, NodeLogin login, Consumer<Placement> listener) {
        this.seeds = seeds;
        this.login = login;
        this.listener = listener;
        this.placement = ask();
        this.thread = Thread.ofVirtual().name("topology").start(this::run);
    }

    @Override
    public synchronized Placement first() {
        return placement;
    }

    @Override
    public void suspect() {
        suspicions.offer(true);
    }

    @Override
    public void refresh(NodeLogin unused, Consumer<Boolean> then) {
        var _ = nextPoll.thenAccept(then);
        refreshes.release();
        suspect();
    }

    private void run() {
        try {
            while (!Thread.interrupted()) {
                suspicions.poll(isKnown ? REGULAR_MS : startingMs, TimeUnit.MILLISECONDS);
                refreshes.drainPermits();
                CompletableFuture<Boolean> polled = nextPoll;
                nextPoll = new CompletableFuture<>();
                try {
                    poll();
                    polled.complete(
                            lastProblem.isEmpty() && !Thread.currentThread().isInterrupted());
                } finally {
                    polled.complete(false);
                }
                Thread.sleep(REFRESH_PAUSE_MS);
                var _ = refreshes.tryAcquire(PAUSE_MS - REFRESH_PAUSE_MS, TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            LOG.debug("The topology is not followed any more");
        } finally {
            nextPoll.complete(false);
        }
    }

    private void poll() {
        Placement now = ask();
        boolean changed;
        synchronized (this) {
            changed = !now.equals(placement);
            placement = now;
        }
        if (changed) {
            LOG.info("The topology has changed: {}", Plural.of(now.shards().size(), "shard"));
            listener.accept(now);
        }
    }

    /**
     * The topology as one node sees it.
     *
     * @param rank the cluster's epoch. It is negative for a standalone server, and highest for the first seed
     * @param isHealthy whether the node reports {@code cluster_state:ok}, which it stops doing once it is cut off
     */
    private record View(long rank, boolean isHealthy, Placement placement) {
        boolean isBetterThan(View other) {
            return rank != other.rank ? rank > other.rank : isHealthy && !other.isHealthy;
        }
    }

    /**
     * Returns the newest of a few nodes' views, since a node that is cut off may have an old one. If no node answers,
     * returns the former placement.
     */
    private Placement ask() {
        Set<NodeAddress> candidates = new LinkedHashSet<>();
        Placement before = placement;
        if (before != null) {
            before.shards().forEach(shard -> candidates.add(shard.primary()));
            before.shards().forEach(shard -> candidates.addAll(shard.replicas()));
        }
        candidates.addAll(seeds);
        Set<NodeAddress> asked =
                new LinkedHashSet<>(candidates.stream().limit(ASKED_MAX).toList());
        if (!lastProblem.isEmpty()) {
            asked.addAll(seeds); // all known nodes may have new addresses
        }
        View newest = null;
        SortedSet<String> problems = new TreeSet<>(); // so that the log does not depend on which node fails last
        boolean isAnyListening = false;
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            CompletionService<View> answers = new ExecutorCompletionService<>(threads);
            asked.forEach(node -> answers.submit(() -> view(node)));
            int answered = 0;
            for (int i = 0; i < asked.size() && answered < ENOUGH; i++) {
                try {
                    View view = answers.take().get();
                    answered++;
                    newest = newest == null || view.isBetterThan(newest) ? view : newest;
                } catch (ExecutionException e) {
                    problems.add(String.valueOf(e.getCause()));
                    isAnyListening |= !(e.getCause() instanceof Throwable failure
                            && failure.getCause() instanceof ConnectException);
                }
            }
            threads.shutdownNow();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (newest != null) {
            lastProblem = "";
            isKnown = true;
            return newest.placement;
        }
        startingMs = isAnyListening ? Math.min(REGULAR_MS, 2 * startingMs) : STARTING_MS;
        String problem = problems.isEmpty() ? "" : problems.first();
        if (!problem.equals(lastProblem)) {
            lastProblem = problem;
            LOG.warn("Cannot get the topology from any node: {}", problem);
        }
        return before != null ? before : OneServer.guess(seeds.getFirst());
    }

    private View view(NodeAddress node) throws IOException {
        node.lookUp();
        try (RespClient client = login.connect(node)) {
            Placement found = placement(node, client);
            if (found.shards().isEmpty()) {
                throw new IOException("it knows of no slots");
            }
            if (!found.isCluster()) {
                return new View(-2 - seeds.indexOf(node), true, found);
            }
            InfoReply info = InfoReply.parse(clusterInfo(client));
            return new View(
                    info.number("cluster_current_epoch"),
                    info.text("cluster_state").equals("ok"),
                    found);
        } catch (IOException | RuntimeException e) {
            throw new IOException(node + ": " + e.getMessage(), e);
        }
    }

    /** Empty if the proxy may not run CLUSTER INFO. A view of unknown age is better than none. */
    private static String clusterInfo(RespClient client) throws IOException {
        try {
            return client.call("CLUSTER", "INFO").text();
        } catch (ErrorReplyException e) {
            if (e.text().startsWith("NOPERM")) {
                return "";
            }
            throw e;
        }
    }

    private static Placement placement(NodeAddress asked, RespClient client) throws IOException {
        RespValue reply = SlotMap.ask(client);
        if (reply == null) {
            return new OneServer(asked);
        }
        List<ClusterPlacement.Range> ranges = new ArrayList<>();
        for (SlotMap.Range range : SlotMap.ranges(reply, NodeAccess.node(asked.host(), asked.port(), false))) {
            List<NodeAddress> replicas = range.replicas().stream()
                    .map(AskedNodes::address)
                    .sorted(Comparator.comparing(NodeAddress::toString)) // each node lists them in its own order
                    .toList();
            ranges.add(new ClusterPlacement.Range(range.first(), range.last(), address(range.primary()), replicas));
        }
        return ClusterPlacement.of(ranges).withRules(SlotMap.homes(reply).text());
    }

    private static NodeAddress address(Node node) {
        NodeAddress address = NodeAddress.of(node.host(), node.port());
        address.lookUp();
        return address;
    }

    @Override
    public boolean isKnown() {
        return isKnown;
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
