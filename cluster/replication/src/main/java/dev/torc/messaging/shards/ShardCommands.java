package dev.torc.messaging.shards;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.LateAnswer;
import dev.torc.commands.call.environment.AllShards;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.links.Connector;
import dev.torc.protocol.client.RespClient;
import dev.torc.protocol.reply.Errors;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Runs commands on all shards' primaries, including this server.
 *
 * <p>Meanwhile slots may move and shards may fail over. A key could move from a shard that has not run the command yet
 * to one that already has. So all shards must run the command under the same version of the topology, which is also
 * this server's. Until that is so, the command is sent again.
 *
 * <p>Each shard gives an invalidation of tags its own number, and passes it on to the targets of its slot moves and to
 * other regions. So all shards learn the highest number before the client gets its answer. Whatever the client writes
 * afterwards outlives all these numbers, wherever it meets them.
 *
 * <p>Telling the highest number may take a second round trip. One number chosen beforehand would miss an old value
 * whose number TAG has raised meanwhile.
 */
public final class ShardCommands implements AllShards, AutoCloseable {
    /** How long a command is repeated. Most failovers take less. */
    private static final long WAIT_NS = TimeUnit.SECONDS.toNanos(5);

    private static final int PAUSE_MS = 50;

    private final ServerState server;
    private final Connector connector;
    private final HotCopies copies;

    private record Place(String address, int db) {}

    /** Guarded by the map itself. */
    private final Map<Place, ShardLink> links = new HashMap<>();

    public ShardCommands(ServerState server, Connector connector) {
        this.server = server;
        this.connector = connector;
        this.copies = new HotCopies(server, this);
    }

    @Override
    public @Nullable String run(Client client, int db, List<byte[]> words) {
        byte[] command = RespClient.encode(words);
        return LateAnswer.ask(
                client,
                ByteBuffer.wrap(command),
                asked -> Thread.ofVirtual().name("torc-all-shards").start(() -> asked.answer(runOnAll(db, command))));
    }

    @Override
    public void run(int db, List<byte[]> words) {
        Thread.ofVirtual().name("torc-all-shards").start(() -> {
            String answer = runOnAll(db, RespClient.encode(words));
            if (!AllShards.isDone(answer)) {
                server.log().warn("{}: {}", new String(words.getFirst(), StandardCharsets.ISO_8859_1), answer);
            }
        });
    }

    @Override
    public int keepCopies(byte[] key, long forMs) {
        return copies.keep(key, forMs);
    }

    /** Updates the copies of hot keys. Called ten times a second. */
    public void look() {
        copies.look();
    }

    /** Returns the shards' reply if all have run the command, and otherwise an error. */
    private String runOnAll(int db, byte[] command) {
        long endNs = server.nanoTime() + WAIT_NS;
        Cluster cluster = Objects.requireNonNull(server.cluster());
        Map<String, Long> confirmed =
                new HashMap<>(); // for each shard, the version of the topology under which it ran the command
        Map<String, Long> numbers = new HashMap<>(); // for each shard, its last invalidation
        String reply = "+OK";
        while (true) {
            ClusterView view = cluster.view();
            Map<ClusterView.Shard, CompletableFuture<ShardLink.Answer>> sent = new LinkedHashMap<>();
            for (ClusterView.Shard shard : view.shards()) {
                if (confirmed.getOrDefault(shard.id(), -1L) != view.epoch()) {
                    sent.put(shard, link(view, shard.primary(), db).send(command));
                }
            }
            Map<ClusterView.Shard, String> problems = new LinkedHashMap<>();
            for (Map.Entry<ClusterView.Shard, CompletableFuture<ShardLink.Answer>> each : sent.entrySet()) {
                String problem = problem(each.getValue(), view.epoch(), endNs);
                if (problem.isEmpty()) {
                    confirmed.put(each.getKey().id(), view.epoch());
                    ShardLink.Answer answer = each.getValue().join();
                    reply = larger(reply, answer.line());
                    numbers.put(each.getKey().id(), answer.number());
                } else {
                    problems.put(each.getKey(), problem);
                }
            }
            boolean isFormed = !view.shards().isEmpty();
            if (isFormed && problems.isEmpty() && cluster.view().epoch() == view.epoch()) {
                tellHighest(numbers, view, endNs);
                return reply;
            }
            if (server.nanoTime() - endNs >= 0 || !pause()) {
                return error(view, problems);
            }
        }
    }

    /**
     * Tells the highest number of an invalidation to the primaries that have a lower one. One that does not answer has
     * run the command nevertheless, so the client gets no error.
     */
    private void tellHighest(Map<String, Long> numbers, ClusterView view, long endNs) {
        long highest = Collections.max(numbers.values());
        List<CompletableFuture<ShardLink.Answer>> told = new ArrayList<>();
        for (ClusterView.Shard shard : view.shards()) {
            long number = numbers.getOrDefault(shard.id(), -1L);
            if (number >= 0 && number < highest) {
                told.add(link(view, shard.primary()).send(ShardLink.saw(highest)));
            }
        }
        told.forEach(answer -> problem(answer, view.epoch(), endNs));
    }

    /**
     * Returns the larger of two numbers. A shard that runs a command for the second time finds nothing to do and
     * returns 0.
     */
    private static String larger(String one, String other) {
        boolean counts = one.startsWith(":") && other.startsWith(":");
        return counts && Long.parseLong(one.substring(1)) > Long.parseLong(other.substring(1)) ? one : other;
    }

    private static String error(ClusterView view, Map<ClusterView.Shard, String> problems) {
        if (problems.isEmpty()) {
            return Errors.CLUSTER_DOWN.text();
        }
        Map.Entry<ClusterView.Shard, String> first =
                problems.entrySet().iterator().next();
        ClusterView.Node primary = first.getKey().primary();
        return Errors.partial(
                problems.size(),
                view.shards().size(),
                first.getKey().id() + " (" + primary.host() + ":" + primary.port() + ": " + first.getValue() + ")");
    }

    /** Returns why a shard's answer is not valid, or an empty string if it is. */
    private String problem(CompletableFuture<ShardLink.Answer> answer, long epoch, long endNs) {
        try {
            long there = answer.get(Math.max(1, endNs - server.nanoTime()), TimeUnit.NANOSECONDS)
                    .epoch();
            return there == epoch ? "" : "it does not know yet who has which slots, or knows more";
        } catch (TimeoutException e) {
            return "no answer";
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            return String.valueOf((cause == null ? e : cause).getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "this server ends";
        }
    }

    private static boolean pause() {
        try {
            Thread.sleep(PAUSE_MS);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Returns the link to a shard's primary. */
    ShardLink link(ClusterView view, ClusterView.Node to) {
        return link(view, to, 0);
    }

    private ShardLink link(ClusterView view, ClusterView.Node to, int db) {
        synchronized (links) {
            links.entrySet().removeIf(link -> {
                boolean over = view.shards().stream()
                        .noneMatch(shard -> address(shard.primary()).equals(link.getKey().address));
                if (over) {
                    link.getValue().close();
                }
                return over;
            });
            return links.computeIfAbsent(
                    new Place(address(to), db), _ -> new ShardLink(connector, server, to.host(), port(to), db));
        }
    }

    private String address(ClusterView.Node node) {
        return node.host() + ":" + port(node);
    }

    private int port(ClusterView.Node node) {
        return server.settings().tls.replication.isOn() ? node.tlsPort() : node.port();
    }

    @Override
    public void close() {
        synchronized (links) {
            links.values().forEach(ShardLink::close);
            links.clear();
        }
    }
}
