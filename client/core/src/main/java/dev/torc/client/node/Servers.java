package dev.torc.client.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.torc.client.error.ServerException;
import dev.torc.client.error.TorcException;
import dev.torc.client.error.UnavailableException;
import dev.torc.client.error.UnknownOutcomeException;
import dev.torc.client.node.Topology.Shard;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the owners of their keys, and waits for the replies. It never waits longer than the time-out.
 *
 * <p>A request is repeated if a server has certainly not run it: after MOVED, and for patient requests also while a
 * shard has no reachable primary. A read that a {@link Replica} does not answer goes to another server. So a replica
 * gets only half of the time that is left.
 */
public final class Servers implements AutoCloseable {
    private static final Set<String> NOT_NOW =
            Set.of("CLUSTERDOWN", "LOADING", "MASTERDOWN", "NOREPLICAS", "TRYAGAIN", "READONLY", "ASK", "BUSY");

    /** Number of attempts of a read that may go to replicas. Later ones go to the primary. */
    private static final int REPLICA_ROUNDS = 3;

    /** Number of attempts that may be redirected at once. Later a redirect counts as a refusal: the nodes disagree. */
    private static final int QUICK_ROUNDS = 5;

    private final Regions regions;
    private final long timeoutNanos;
    private volatile boolean closed;

    public Servers(Regions regions, long timeoutNanos) {
        this.regions = regions;
        this.timeoutNanos = timeoutNanos;
    }

    /**
     * Sends one request.
     *
     * @throws TorcException if there is no reply, or an error
     */
    public List<Object> call(Request request) {
        return callAll(List.of(request)).get(0).get();
    }

    /** Sends several requests, and keeps their order at each server. Returns a result for each. */
    public List<Result> callAll(List<Request> requests) {
        return callAll(requests, new @Nullable Node[requests.size()]);
    }

    /** A node and one of its connections. */
    public record Route(Node node, Link link) {}

    /** Sends several requests on one connection of a node. Does not repeat any. */
    public List<Result> callOver(Route route, List<Request> requests) {
        long deadline = System.nanoTime() + timeoutNanos;
        return awaitAll(sendOver(route, requests), deadline);
    }

    /** Sends requests on several connections at the same time. Does not repeat any. */
    public Map<Route, List<Result>> callOver(Map<Route, List<Request>> requests) {
        long deadline = System.nanoTime() + timeoutNanos;
        Map<Route, List<Sent>> sent = new HashMap<>();
        requests.forEach((route, some) -> sent.put(route, sendOver(route, some)));
        Map<Route, List<Result>> results = new HashMap<>();
        sent.forEach((route, some) -> results.put(route, awaitAll(some, deadline)));
        return results;
    }

    private static List<Sent> sendOver(Route route, List<Request> requests) {
        List<Sent> sent = new ArrayList<>(requests.size());
        try {
            List<CompletableFuture<List<Object>>> replies = route.link.send(requests);
            for (int i = 0; i < replies.size(); i++) {
                CompletableFuture<?> last = i + 1 < replies.size() ? replies.get(replies.size() - 1) : null;
                sent.add(new Sent(
                        route.node, replies.get(i), last, requests.get(i).late(), null));
            }
        } catch (UnavailableException e) {
            requests.forEach(request -> sent.add(Sent.failed(route.node, e)));
        }
        return sent;
    }

    private static List<Result> awaitAll(List<Sent> sent, long deadline) {
        List<Result> results = new ArrayList<>(sent.size());
        sent.forEach(one -> results.add(one.await(deadline)));
        return results;
    }

    /**
     * Sends a request to every primary.
     *
     * @throws TorcException if one has not carried it out
     */
    public void callPrimaries(Request request) {
        callEach(primaries(), request).forEach(Result::get);
    }

    /** Sends a request to each of these nodes. Returns a result for each. */
    List<Result> callEach(List<Node> nodes, Request request) {
        return callAll(Collections.nCopies(nodes.size(), request), nodes.toArray(new Node[0]));
    }

    /** Returns the owners of all slots. Waits until a server has named them. */
    Topology topology() {
        return regions.current().topology(System.nanoTime() + timeoutNanos);
    }

    /** Returns the primary that owns a key, or null if it is unknown or there is none. */
    public @Nullable Node primaryOf(byte[] key) {
        Topology now = regions.current().now();
        Shard shard = now == null ? null : now.owner(key);
        return shard == null ? null : shard.primary();
    }

    /** Divides keys into groups that any command may have: all together, or by slot unless there is only one server. */
    public Collection<List<byte[]>> together(List<byte[]> keys) {
        Topology now = regions.current().now();
        return now != null && now.isAlone()
                ? List.of(keys)
                : keys.stream()
                        .collect(Collectors.groupingBy((now == null ? PlacementRules.NONE : now.rules())::slot))
                        .values();
    }

    /** Returns whether the servers are Torc's, which have more commands than Redis. Waits until one has answered. */
    public boolean areTorc() {
        Discovery discovery = regions.current();
        if (discovery.now() == null) {
            try {
                discovery.topology(System.nanoTime() + timeoutNanos);
            } catch (UnavailableException e) {
                // The next call fails for the same reason.
            }
        }
        return discovery.areTorc();
    }

    /** Returns all known primaries. There are none before a server has answered. */
    public Collection<Node> primariesNow() {
        Topology now = regions.current().now();
        return now == null ? List.of() : now.primaries();
    }

    private List<Node> primaries() {
        return List.copyOf(topology().primaries());
    }

    /** @param asked node for each request; null for the primary of its key */
    private List<Result> callAll(List<Request> requests, @Nullable Node[] asked) {
        @Nullable Node[] to = asked.clone();
        long deadline = System.nanoTime() + timeoutNanos;
        int count = requests.size();
        Result[] results = new Result[count];
        int[] open = new int[count];
        Arrays.setAll(open, i -> i);
        for (int round = 0; open.length > 0; round++) {
            Discovery discovery = regions.current();
            Attempt[] attempts = send(discovery, requests, to, open, round < REPLICA_ROUNDS, deadline);
            int again = 0;
            boolean pause = false;
            for (int k = 0; k < open.length; k++) {
                int i = open[k];
                Attempt attempt = attempts[k];
                Result result = attempt.sent.await(attempt.deadline);
                Node moved = movedTo(discovery, result, attempt.target);
                boolean refused = moved == null ? isRefused(discovery, result.failure()) : round >= QUICK_ROUNDS;
                boolean elsewhere = !isLeftToPrimary(result, attempt.target)
                        && avoidsReplica(attempt.target, result.failure(), moved != null || refused);
                if (moved != null && !refused) {
                    to[i] = moved;
                    open[again++] = i;
                } else if (elsewhere) {
                    open[again++] = i;
                } else if (refused && !closed && requests.get(i).isPatient() && deadline - System.nanoTime() > 0) {
                    to[i] = moved == null ? asked[i] : moved; // the node of an earlier redirect may be lost
                    pause = true;
                    open[again++] = i;
                }
                results[i] = refused ? unavailable(result) : result;
            }
            open = Arrays.copyOf(open, again);
            if (pause) {
                sleep(ThreadLocalRandom.current().nextInt(5, 10 << Math.min(round, 3)));
            }
        }
        return Arrays.asList(results);
    }

    /** A request on its way, and the time until which its server may answer. */
    private record Attempt(Target target, Sent sent, long deadline) {}

    private static Attempt[] send(
            Discovery discovery,
            List<Request> requests,
            @Nullable Node[] to,
            int[] open,
            boolean toReplicas,
            long deadline) {
        Attempt[] attempts = new Attempt[open.length];
        Topology topology;
        try {
            topology = discovery.topology(deadline);
        } catch (TorcException e) {
            Node any = discovery.anyNode();
            Arrays.fill(attempts, new Attempt(Target.primary(any), Sent.failed(any, e), deadline));
            return attempts;
        }
        if (open.length == 1) {
            Request request = requests.get(open[0]);
            Target target = target(discovery, request, to[open[0]], topology, toReplicas);
            attempts[0] = sendTo(target, List.of(request), deadline).get(0);
            return attempts;
        }
        Map<Target, List<Integer>> byTarget = new HashMap<>();
        for (int k = 0; k < open.length; k++) {
            Target target = target(discovery, requests.get(open[k]), to[open[k]], topology, toReplicas);
            byTarget.computeIfAbsent(target, t -> new ArrayList<>()).add(k);
        }

        // Nodes without an open connection come last, because waiting for it must not use up the time of others.
        List<Map.Entry<Target, List<Integer>>> groups = new ArrayList<>();
        byTarget.entrySet().forEach(group -> groups.add(group.getKey().isReady() ? 0 : groups.size(), group));
        for (Map.Entry<Target, List<Integer>> group : groups) {
            List<Integer> places = group.getValue();
            List<Request> own = places.stream().map(k -> requests.get(open[k])).toList();
            Iterator<Attempt> each = sendTo(group.getKey(), own, deadline).iterator();
            places.forEach(k -> attempts[k] = each.next());
        }
        return attempts;
    }

    private static Target target(
            Discovery discovery, Request request, @Nullable Node fixed, Topology topology, boolean toReplicas) {
        if (fixed != null) {
            return Target.primary(fixed);
        }
        byte[] key = request.key();
        Shard shard = key == null ? null : topology.owner(key);
        if (shard == null) {
            return Target.primary(discovery.anyNode());
        }
        return toReplicas && request.mayGoToReplica() ? Target.reader(shard, request) : Target.primary(shard.primary());
    }

    private static List<Attempt> sendTo(Target target, List<Request> requests, long callDeadline) {
        Node node = target.node();
        long deadline = target.isReplica() ? callDeadline - (callDeadline - System.nanoTime()) / 2 : callDeadline;
        List<Attempt> attempts = new ArrayList<>(requests.size());
        try {
            Link ready = Sent.await(target.link(), node, deadline);
            long start = System.nanoTime();
            if (start - deadline >= 0) {
                // Other servers have used up the time, so this is not a time-out of this server.
                throw new UnavailableException("no time was left to ask " + node);
            }
            sendOver(new Route(node, ready), requests).forEach(one -> attempts.add(new Attempt(target, one, deadline)));
            CompletableFuture<?> first = attempts.get(0).sent.reply();
            if (first != null && target.isReplica()) {
                first.thenRun(() -> node.replica().tookNanos(System.nanoTime() - start));
            }
            return attempts;
        } catch (TorcException e) {
            // Nothing was sent, even if only the connection was not ready in time.
            TorcException why = e instanceof UnavailableException
                    ? e
                    : new UnavailableException(node + " cannot be reached: " + e.getMessage(), e);
            return Collections.nCopies(requests.size(), new Attempt(target, Sent.failed(node, why), deadline));
        }
    }

    /** Avoids a replica that has declined a read or has not answered. Returns whether that is the case. */
    private static boolean avoidsReplica(Target target, @Nullable TorcException failure, boolean declined) {
        if (!target.isReplica() || failure == null || Thread.currentThread().isInterrupted()) {
            return false;
        }
        if (declined || failure instanceof UnknownOutcomeException) {
            target.node().replica().avoid(failure);
            return true;
        }
        return false;
    }

    /** Returns whether a replica with {@code local-reads} has redirected this one read, which is no fault. */
    private static boolean isLeftToPrimary(Result result, Target by) {
        return by.isReplica()
                && result.failure() instanceof ServerException error
                && String.valueOf(error.getMessage()).startsWith("ASK ");
    }

    /** Returns the owner of a key whose request was redirected, or null if it was not. */
    private static @Nullable Node movedTo(Discovery discovery, Result result, Target by) {
        if (result.failure() instanceof ServerException error) {
            String[] words = String.valueOf(error.getMessage()).split(" ", -1);
            boolean hasMoved = words[0].equals("MOVED");
            if (words[0].equals("ASK") && !by.isReplica()) {
                discovery.lookSoon(); // a placement rule may be new
            }
            if (words.length == 3 && (hasMoved || isLeftToPrimary(result, by))) {
                if (hasMoved) {
                    discovery.lookSoon();
                }
                int colon = words[2].lastIndexOf(':');
                String host = words[2].substring(0, colon);
                return discovery.node(
                        host.isEmpty() ? by.node().host() : host, Integer.parseInt(words[2].substring(colon + 1)));
            }
        }
        return null;
    }

    /** Returns whether a request was certainly not run and may be run later. */
    private static boolean isRefused(Discovery discovery, @Nullable TorcException failure) {
        String error = failure instanceof ServerException
                ? String.valueOf(failure.getMessage()).split(" ", -1)[0]
                : "";
        // A primary that answers CLUSTERDOWN may be cut off, and have a successor of which it does not know.
        if (failure instanceof UnavailableException
                || failure instanceof UnknownOutcomeException
                || error.equals("CLUSTERDOWN")) {
            discovery.lookSoon();
        }
        return failure instanceof UnavailableException || NOT_NOW.contains(error);
    }

    private static Result unavailable(Result refused) {
        return refused.failure() instanceof UnavailableException
                ? refused
                : new Result(
                        List.of(),
                        new UnavailableException("not now: " + String.valueOf(refused.failure()), refused.failure()));
    }

    static void sleep(long ms) {
        try {
            Thread.sleep(ms);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UnavailableException("interrupted", e);
        }
    }

    /** Returns the keys of all primaries that match a pattern. They are read in pages while the stream is used. */
    public Stream<byte[]> scan(String pattern) {
        return primaries().stream()
                .flatMap(node -> Stream.iterate(
                                page(node, "0", pattern),
                                page -> page != null,
                                page -> page.cursor.equals("0") ? null : page(node, page.cursor, pattern))
                        .flatMap(page -> page.keys.stream()));
    }

    @SuppressWarnings("unchecked") // Keys are strings.
    private Page page(Node node, String cursor, String pattern) {
        Request scan =
                Request.of("SCAN", cursor, "MATCH", pattern, "COUNT", 1000).patient();
        List<Object> reply = callAll(List.of(scan), new Node[] {node}).get(0).get();
        return new Page(new String((byte[]) reply.get(0), UTF_8), (List<byte[]>) reply.get(1));
    }

    private record Page(String cursor, List<byte[]> keys) {}

    @Override
    public void close() {
        closed = true;
        regions.close();
    }
}
