package dev.torc.relay;

import dev.torc.commands.CommandFixture;
import dev.torc.peers.RespReader;
import dev.torc.peers.RespReply;
import dev.torc.relay.rule.Confirmed;
import dev.torc.relay.rule.Regions;
import dev.torc.store.hashing.Slots;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/** Regions, their relays and Kafka on one thread, with one clock. A seed decides everything. */
final class SimulatedRegions implements Regions, AutoCloseable {
    static final String NUMBERS = "eu=1 us=2 ap=3";

    final SortedMap<String, SimulatedCluster> clusters = new TreeMap<>();
    final SortedMap<String, SimulatedTopic> topics = new TreeMap<>();
    final SortedMap<String, SimulatedRelay> relays = new TreeMap<>();

    private final List<String> names;
    private final Set<Integer> usedSlots = new TreeSet<>();
    private long nowMs = CommandFixture.START_MS;

    SimulatedRegions(List<String> names, RandomGenerator random) throws IOException {
        this.names = names;
        for (String name : names) {
            clusters.put(name, new SimulatedCluster(name, usedSlots, this::nowMs, random));
            topics.put(name, new SimulatedTopic(1 + random.nextInt(3)));
        }
        for (String name : names) {
            SortedMap<String, SimulatedTopic> others = new TreeMap<>(topics);
            others.remove(name);
            SimulatedTopic.Reader reader = new SimulatedTopic.Reader(others, random);
            relays.put(name, new SimulatedRelay(clusters.get(name), topics.get(name), reader, this::nowMs));
        }
    }

    @Override
    public List<String> names() {
        return names;
    }

    @Override
    public Confirmed confirmed(String region) {
        return clusters.get(region).confirmed;
    }

    @Override
    public boolean doReplicasKeepUp() {
        return true;
    }

    @Override
    public long nowMs() {
        return nowMs;
    }

    @Override
    public void pause() {
        advance(2);
    }

    void advance(long ms) {
        nowMs += ms;
        clusters.values().stream().flatMap(SimulatedCluster::servers).forEach(server -> server.commands.advance(ms));
    }

    /** Returns whether all nodes of the other regions have heard what some regions did before a time. */
    boolean doAllVouch(List<String> sources, long timeMs) {
        String age = Long.toString(nowMs - timeMs);
        for (SimulatedCluster cluster : clusters.values()) {
            for (String other : sources) {
                if (!other.equals(cluster.name)
                        && !cluster.servers()
                                .allMatch(server -> server.run(server.peer, "REGION", "FRESH", age, other)
                                        .startsWith("+"))) {
                    return false;
                }
            }
        }
        return true;
    }

    @Override
    public List<RespReply> call(String region, String key, boolean atReplica, List<List<String>> commands) {
        usedSlots.add(Slots.of(RespReply.bytes(key)));
        SimulatedCluster cluster = clusters.get(region);
        SimulatedServer server = (atReplica ? cluster.replicas : cluster.primaries).get(cluster.shardOf(key));
        if (atReplica) {
            server.run(server.user, "READONLY");
        }
        return call(server, commands);
    }

    @Override
    public List<RespReply> callPrimaries(String region, List<List<String>> commands) {
        return clusters.get(region).primaries.stream()
                .flatMap(server -> call(server, commands).stream())
                .toList();
    }

    private static List<RespReply> call(SimulatedServer server, List<List<String>> commands) {
        List<RespReply> replies = new ArrayList<>();
        for (List<String> command : commands) {
            replies.add(parse(server.run(server.user, command.toArray(String[]::new))));
        }
        return replies;
    }

    private static RespReply parse(String reply) {
        try {
            return new RespReader(new ByteArrayInputStream(RespReply.bytes(reply))).next();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        for (SimulatedCluster cluster : clusters.values()) {
            cluster.close();
        }
    }
}
