package dev.torc.console.live;

import dev.torc.console.http.Problem;
import dev.torc.console.users.Logins;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.protocol.client.RespValue;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks all nodes every two seconds, for all pages together, and keeps their {@link Timeline}. Unless it was told to
 * {@link #stayAwake}, it ends when nobody has looked for an hour, and begins anew with the next request.
 */
public final class Watcher implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Watcher.class);
    private static final Pattern LOGIN = Pattern.compile("WRONGPASS|NOAUTH|NOPERM");
    private static final String NO_LOGIN = "no user with permission to monitor the nodes has logged in";
    static final long PERIOD_MS = 2_000;

    private static final long UNWATCHED_NS = TimeUnit.MILLISECONDS.toNanos(Timeline.KEPT_MS);
    private static final long PAGE_CLOSED_NS = TimeUnit.MINUTES.toNanos(2);

    private static final long FIRST_ROUND_MS = 5_000;

    /** Nodes that are tried before a round is given up. */
    private static final int ASKED_MAX = 8;

    /** Rates need two looks, so nothing is shown before. */
    private static final int ROUNDS_FIRST = 2;

    private final List<Node> seeds;
    private final Logins logins;
    private final Map<Node, NodeWatch> watches = new HashMap<>();
    private @Nullable Thread thread;
    private @Nullable Members members;

    /** The login with which {@link #members} were asked. */
    private @Nullable NodeAccess askedAs;

    private Timeline timeline = new Timeline();
    private List<Track> tracks = List.of();
    private volatile boolean staysAwake;
    private boolean isClosed;
    private boolean isBehindProxy;
    private volatile int rounds;
    private String problem = "";
    private String refusal = "";
    private volatile long lookedNanos = System.nanoTime() - PAGE_CLOSED_NS;

    /** @param seeds nodes to ask for the others */
    public Watcher(List<Node> seeds, Logins logins) {
        this.seeds = List.copyOf(seeds);
        this.logins = logins;
    }

    /**
     * What is known of the nodes at one moment.
     *
     * @param tracks the shards, in the order of {@code members}
     * @param proxies the addresses that the console was given, if they are proxies in front of the members
     * @param refusal the error with which the nodes refuse to name the members, which are then outdated; or empty
     */
    record View(
            Members members,
            Map<Node, NodeWatch> watches,
            List<Track> tracks,
            Timeline timeline,
            List<Node> proxies,
            String refusal) {
        /** Nodes that are asked together. */
        private static final int AT_A_TIME = 32;

        /** Returns an answer for each node of all shards. A node that has just left has no watch. */
        <T> List<T> askAll(BiFunction<Members.Member, @Nullable NodeWatch, T> question) {
            return members.inShards().stream()
                    .gather(Gatherers.mapConcurrent(AT_A_TIME, one -> question.apply(one, watches.get(one.node()))))
                    .toList();
        }
    }

    /** Watches from now on, whether somebody looks or not. */
    public synchronized void stayAwake() {
        staysAwake = true;
        wake();
    }

    private synchronized void wake() {
        if (thread == null && !isClosed) {
            members = null;
            timeline = new Timeline();
            rounds = 0;
            problem = "";
            thread = Thread.ofVirtual().name("console-watcher").start(this::run);
        }
    }

    /**
     * Returns the newest view, and keeps the watcher awake. A request waits for the first round of a new login.
     *
     * @throws Problem if no node answers
     */
    synchronized View view() throws Problem {
        lookedNanos = System.nanoTime();
        wake();
        if (problem.equals(NO_LOGIN) && logins.watching() != null) {
            problem = ""; // the next round has a login
        }
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(FIRST_ROUND_MS);
        try {
            while (isOutdated() && problem.isEmpty() && System.nanoTime() < deadline) {
                wait(100);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (members == null) {
            throw new Problem(Problem.BAD_GATEWAY, problem.isEmpty() ? "the nodes have not answered yet" : problem);
        }
        List<Node> proxies = isBehindProxy && members.isCluster() ? seeds : List.of();
        return new View(members, Map.copyOf(watches), tracks, timeline, proxies, refusal);
    }

    private boolean isOutdated() {
        return members == null || logins.watching() instanceof NodeAccess access && !access.equals(askedAs);
    }

    /** Returns the proxy or the node of a shard that has this address, or null. */
    public @Nullable Node node(String address) throws Problem {
        View view = view();
        return Stream.concat(
                        view.proxies.stream(), view.members.inShards().stream().map(Members.Member::node))
                .filter(node -> node.address().equals(address))
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns the addresses of the shards' other nodes, including failed ones, which CLUSTER SLOTS omits. Returns none
     * if the console cannot watch the cluster.
     */
    public List<String> nodesExcept(List<String> addresses) {
        try {
            View view = view();
            return view.members.inShards().stream()
                    .map(member -> member.node().address())
                    .filter(address -> !view.members.isBehindProxy() && !addresses.contains(address))
                    .toList();
        } catch (Problem _) {
            return List.of();
        }
    }

    /** Returns the replicas that answer of a server without a cluster, or none if the console cannot watch it. */
    public List<Node> replicasOfServer() {
        try {
            View view = view();
            return view.members.inShards().stream()
                    .skip(1)
                    .map(Members.Member::node)
                    .filter(node -> !view.members.isCluster()
                            && view.watches.get(node) instanceof NodeWatch watch
                            && watch.problem().isEmpty())
                    .toList();
        } catch (Problem e) {
            return List.of();
        }
    }

    private void run() {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            while (!Thread.currentThread().isInterrupted()) {
                long startNanos = System.nanoTime();
                round(threads);
                long passedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
                Thread.sleep(rounds < ROUNDS_FIRST ? PERIOD_MS / 4 : Math.max(PERIOD_MS / 4, PERIOD_MS - passedMs));
                if (!staysAwake && System.nanoTime() - lookedNanos > UNWATCHED_NS) {
                    return;
                }
            }
        } catch (InterruptedException e) {
            // it is closed
        } catch (RuntimeException e) {
            LOG.warn("The console has stopped polling the nodes", e);
            fail("the console did not understand the nodes: see its log");
        } finally {
            forget();
        }
    }

    private synchronized void forget() {
        thread = null;
        watches.values().forEach(NodeWatch::close);
        watches.clear();
    }

    private void round(ExecutorService threads) throws InterruptedException {
        NodeAccess access = logins.watching();
        if (access == null) {
            fail(NO_LOGIN);
            return;
        }
        Members now;
        String refused = "";
        try {
            now = askAny(access, (node, client) -> Members.ask(access, node, client));
        } catch (IOException e) {
            refused = e instanceof RefusedException reply ? reply.error() : "";
            if (LOGIN.matcher(refused).find()) {
                logins.watchingFailed();
            }
            fail(String.valueOf(e.getMessage()));
            Members before = known();
            if (before == null) {
                return;
            }
            now = before; // each node then says why it does not answer
        }
        long beganAt = System.currentTimeMillis();
        List<NodeWatch> gone = new ArrayList<>();
        List<Future<?>> looks = new ArrayList<>();
        synchronized (this) {
            List<Node> known = now.inShards().stream().map(Members.Member::node).toList();
            watches.entrySet().removeIf(entry -> !known.contains(entry.getKey()) && gone.add(entry.getValue()));
            isBehindProxy |= now.isBehindProxy();
            if (now.isCluster() && !isBehindProxy) { // a proxy has users of its own
                logins.watched(known.subList(0, Math.min(known.size(), ASKED_MAX)));
            }
            for (Members.Member member : now.inShards()) {
                NodeWatch watch = watches.computeIfAbsent(member.node(), NodeWatch::new);
                looks.add(threads.submit(() -> watch.look(access)));
            }
        }
        gone.forEach(NodeWatch::close);
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(PERIOD_MS);
        for (Future<?> look : looks) {
            try {
                look.get(Math.max(1, deadline - System.nanoTime()), TimeUnit.NANOSECONDS);
            } catch (TimeoutException e) {
                break; // slow nodes answer later, and are not asked meanwhile
            } catch (ExecutionException e) {
                LOG.warn("a node's reply was not understood", e);
            }
        }
        synchronized (this) {
            rounds++;
            if (rounds >= ROUNDS_FIRST) {
                if (members != null && members.isCluster() != now.isCluster() && !access.equals(askedAs)) {
                    timeline = new Timeline(); // the earlier login took one node for the whole
                }
                Function<Node, NodeSample> samples =
                        node -> Objects.requireNonNull(watches.get(node)).since(beganAt);
                members = now.withoutAliases(node -> samples.apply(node).runId());
                askedAs = access;
                tracks = timeline.add(System.currentTimeMillis(), members, samples);
            }
            problem = "";
            refusal = refused;
            notifyAll();
        }
    }

    private synchronized @Nullable Members known() {
        return members;
    }

    private synchronized void fail(String why) {
        if (members == null) {
            problem = why;
            notifyAll();
        }
    }

    private interface Question<T> {
        T ask(Node node, NodeClient client) throws IOException;
    }

    /** Asks nodes until one answers: first those that answered before. */
    private <T> T askAny(NodeAccess access, Question<T> question) throws IOException {
        IOException problem = new IOException("no node is known");
        for (Node node : candidates()) {
            try (NodeClient client = access.connect(node, 2_000)) {
                return question.ask(node, client);
            } catch (IOException e) {
                problem = problem instanceof RefusedException ? problem : e; // a reply says more than silence
            }
        }
        throw problem;
    }

    private synchronized List<Node> candidates() {
        List<Node> found = new ArrayList<>();
        boolean isCluster = members != null && members.isCluster();
        watches.forEach((node, watch) -> {
            if (isCluster && watch.problem().isEmpty()) { // elsewhere a replica knows nothing of others
                found.add(node);
            }
        });
        found.addAll(seeds);
        return List.copyOf(found.subList(0, Math.min(found.size(), ASKED_MAX)));
    }

    /** Sends a command to any node that answers. */
    public RespValue ask(byte[][] command) throws IOException {
        NodeAccess access = logins.watching();
        if (access == null) {
            throw new Problem(Problem.UNAUTHORIZED, NO_LOGIN);
        }
        return askAny(access, (_, client) -> client.attempt((Object[]) command));
    }

    /** Whether nobody has looked in the last two minutes. */
    public boolean isResting() {
        return System.nanoTime() - lookedNanos >= PAGE_CLOSED_NS;
    }

    /** Returns how the nodes are asked; null while nobody has logged in. */
    public @Nullable NodeAccess access() {
        return logins.watching();
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        if (thread != null) {
            thread.interrupt();
        }
    }
}
