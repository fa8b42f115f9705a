package dev.torc.acceptance.failover;

import dev.torc.acceptance.TorcProcess;
import dev.torc.peers.FreePort;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import dev.torc.relay.LocalBroker;
import dev.torc.relay.rule.Confirmed;
import dev.torc.relay.rule.Regions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Two regions that are clusters, their relays and a broker. Each is a process. */
final class ClusterRegions implements Regions, AutoCloseable {
    private static final List<String> NAMES = List.of("eu", "us");
    private static final Path BROKER_JARS = Path.of("../kafka/target/broker");
    private static final RespReply UNKNOWN = RespReply.line('-', "no reply");
    private static final int TIMEOUT_MS = 60_000;

    /** The primary that answered last for a key is asked first. */
    private record Place(String region, String key) {}

    private final Path home;
    private final Map<String, TestCluster> clusters = new LinkedHashMap<>();
    private final Map<String, TorcProcess> relays = new HashMap<>();
    private final Map<Integer, RespConnection> connections = new HashMap<>();
    private final Map<Place, Integer> owners = new HashMap<>();
    private @Nullable LocalBroker broker;
    private int turn;
    private Confirmed confirmed = Confirmed.DELETES;

    ClusterRegions(Path home) {
        this.home = home;
    }

    /** Starts eu with two shards, and us with two shards that have a replica and an SSD each. */
    void start() throws IOException {
        for (String region : NAMES) {
            List<String> settings = List.of(
                    "--regions",
                    "eu=1 us=2",
                    "--region",
                    region,
                    "--region-replicate",
                    "r*",
                    "--region-homes",
                    HOMES,
                    "--busy-reply-threshold",
                    "50",
                    "--ssd-dir",
                    TestCluster.OWN_DIRECTORY,
                    "--cluster-databases",
                    "16",
                    "--ssd-size",
                    "64mb",
                    "--appendfsync",
                    "always");
            TestCluster.Shape shape = new TestCluster.Shape(1, 2, region.equals("us") ? 1 : 0, false, false);
            clusters.put(
                    region, new TestCluster(Files.createDirectories(home.resolve(region)), shape, List.of(), settings));
        }
        broker = LocalBroker.start(BROKER_JARS, FreePort.find(), FreePort.find(), home.resolve("kafka"));
        Files.writeString(
                home.resolve("kafka.properties"),
                "metadata.max.age.ms=1000\nsession.timeout.ms=6000\nheartbeat.interval.ms=500\n");
        for (String region : NAMES) {
            relays.put(region, TorcProcess.launched(home.resolve(region + "-relay.log"), relayArguments(region)));
        }
    }

    private List<String> relayArguments(String region) {
        List<String> nodes = cluster(region).clientPorts().stream()
                .map(port -> TestCluster.HOST + ":" + port)
                .toList();
        return List.of(
                "relay",
                "--region=" + region,
                "--server=" + String.join(",", nodes),
                "--kafka=" + broker.address(),
                "--kafka-config=" + home.resolve("kafka.properties"),
                "--partitions=3");
    }

    TestCluster cluster(String region) {
        return clusters.get(region);
    }

    TorcProcess relay(String region) {
        return relays.get(region);
    }

    void startRelay(String region) throws IOException {
        relay(region).restart(relayArguments(region));
    }

    @Override
    public List<String> names() {
        return NAMES;
    }

    /** Its connections ask for confirmed deletes, as the Java client does. A test may set more. */
    @Override
    public Confirmed confirmed(String region) {
        return confirmed;
    }

    /** Sets {@code replicas-confirm} on all nodes that run now. */
    void confirm(Confirmed kind) {
        confirmed = kind == Confirmed.WRITES ? kind : Confirmed.DELETES;
        NAMES.forEach(region -> callAll(region, "CONFIG", "SET", "replicas-confirm", kind.setting()));
    }

    @Override
    public long nowMs() {
        return System.currentTimeMillis();
    }

    @Override
    public void pause() {
        long endMs = nowMs() + 2;
        while (nowMs() < endMs) {
            LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(500));
        }
    }

    @Override
    public List<RespReply> call(String region, String key, boolean atReplica, List<List<String>> commands) {
        List<Integer> ports = cluster(region).clientPorts();
        if (atReplica) {
            // A node of another shard answers the read with MOVED.
            List<List<String>> all = new ArrayList<>(List.of(List.of("READONLY")));
            all.addAll(commands);
            all.add(List.of("READWRITE"));
            return callAt(ports.get(turn++ % ports.size()), all).subList(1, all.size() - 1);
        }
        Place place = new Place(region, key);
        int port = owners.getOrDefault(place, ports.get(turn++ % ports.size()));
        RespReply where = callAt(port, List.of(List.of("TYPE", key))).getFirst();
        if (where.text().matches("(MOVED|ASK) .*")) {
            port = Integer.parseInt(where.text().substring(where.text().lastIndexOf(':') + 1));
        } else if (where.equals(UNKNOWN)) {
            owners.remove(place);
            return Collections.nCopies(commands.size(), UNKNOWN);
        }
        owners.put(place, port);
        return callAt(port, commands);
    }

    List<RespReply> callAt(int port, List<List<String>> commands) {
        RespConnection connection = connections.get(port);
        try {
            if (connection == null) {
                connection = new RespConnection(TestCluster.HOST, port, TIMEOUT_MS);
                connections.put(port, connection);
                connection.callAll(List.of(List.of("CLIENT", "CAPA", "confirmed-deletes")));
            }
        } catch (IOException _) {
            return Collections.nCopies(commands.size(), UNKNOWN);
        }
        List<RespReply> replies = connection.callAll(commands);
        if (replies.stream().anyMatch(reply -> reply.kind() == RespReply.CLOSED || reply.kind() == RespReply.BROKEN)) {
            connections.remove(port).close();
            return Collections.nCopies(commands.size(), UNKNOWN);
        }
        return replies;
    }

    @Override
    public List<RespReply> callPrimaries(String region, List<List<String>> commands) {
        return cluster(region).clientPorts().stream()
                .flatMap(port -> callAt(port, commands).stream())
                .toList();
    }

    /** Runs a command at each node of a region. */
    List<RespReply> callAll(String region, String... command) {
        return cluster(region).clientPorts().stream()
                .map(port -> callAt(port, List.of(List.of(command))).getFirst())
                .toList();
    }

    @Override
    public void close() {
        connections.values().forEach(RespConnection::close);
        relays.values().forEach(TorcProcess::close);
        clusters.values().forEach(TestCluster::close);
        if (broker != null) {
            broker.kill(); // an orderly end takes seconds
        }
    }
}
