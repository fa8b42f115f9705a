package dev.torc.commands.feature.cluster;

import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.ClusterView.Node;
import dev.torc.commands.call.environment.ClusterView.Shard;
import dev.torc.peers.FreePort;
import dev.torc.peers.RedisServer;
import dev.torc.peers.RespConnection;
import dev.torc.store.hashing.Slots;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Three redis-servers as a cluster: two primaries with half of the slots each, and a replica of the second. */
final class RedisCluster implements AutoCloseable {
    private static final int ATTEMPTS = 3_000;

    private final List<RedisServer> servers = new ArrayList<>();
    private final List<RespConnection> connections = new ArrayList<>();

    RedisCluster(Path directory) throws IOException {
        List<Integer> clusterPorts = new ArrayList<>();
        for (String name : List.of("first.example", "second.example", "")) {
            int port = FreePort.find();
            clusterPorts.add(port);
            RedisServer server = RedisServer.start(
                    Files.createDirectory(directory.resolve("node" + port)),
                    "--save",
                    "",
                    "--cluster-enabled",
                    "yes",
                    "--cluster-port",
                    Integer.toString(port),
                    "--cluster-announce-hostname",
                    name,
                    "--repl-diskless-sync-delay",
                    "0",
                    "--repl-ping-replica-period",
                    "1");
            servers.add(server);
            connections.add(new RespConnection("127.0.0.1", server.port()));
        }
        servers.get(0).command("CLUSTER", "ADDSLOTSRANGE", "0", "8191");
        servers.get(1).command("CLUSTER", "ADDSLOTSRANGE", "8192", "16383");
        servers.get(1).command("CLUSTER", "SET-CONFIG-EPOCH", "2");
        for (int i = 1; i < servers.size(); i++) {
            String port = Integer.toString(servers.get(i).port());
            servers.get(0).command("CLUSTER", "MEET", "127.0.0.1", port, Integer.toString(clusterPorts.get(i)));
        }
        String second = servers.get(1).text("CLUSTER", "MYID");
        await(() -> servers.get(2).text("CLUSTER", "REPLICATE", second).equals("OK"));
        await(() -> servers.stream()
                .allMatch(server -> server.text("CLUSTER", "INFO").contains("cluster_state:ok")
                        && server.text("CLUSTER", "REPLICAS", second).contains("slave")
                        && server.text("CLUSTER", "SLOTS")
                                .contains(Integer.toString(servers.get(2).port()))
                        && server.text("CLUSTER", "SLOTS").contains("first.example")
                        && server.text("CLUSTER", "SLOTS").contains("second.example")));
    }

    static void await(BooleanSupplier condition) {
        for (int i = 0; !condition.getAsBoolean(); i++) {
            if (i == ATTEMPTS) {
                throw new IllegalStateException("the cluster of redis-servers is not ready");
            }
            try {
                Thread.sleep(10);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException(e);
            }
        }
    }

    RedisServer server(int i) {
        return servers.get(i);
    }

    /** Returns the topology as a server knows it, in its own order. */
    ClusterView view(int server) {
        List<String[]> lines = servers.get(server)
                .text("CLUSTER", "NODES")
                .lines()
                .map(line -> line.split(" ", -1))
                .toList();
        List<Shard> shards = new ArrayList<>();
        short[] owners = new short[Slots.COUNT];
        Arrays.fill(owners, ClusterView.NOBODY);
        Node myself = null;
        for (String[] line : lines) {
            if (line[2].contains("myself")) {
                myself = node(line);
            }
            if (line[2].contains("master")) {
                List<Node> replicas = lines.stream()
                        .filter(other -> other[3].equals(line[0]))
                        .map(RedisCluster::node)
                        .toList();
                for (int i = 8; i < line.length; i++) {
                    String[] range = line[i].split("-", -1);
                    int last = Integer.parseInt(range[range.length - 1]);
                    Arrays.fill(owners, Integer.parseInt(range[0]), last + 1, (short) shards.size());
                }
                shards.add(new Shard("s" + shards.size(), Long.parseLong(line[6]), node(line), replicas, true));
            }
        }
        if (myself == null) {
            throw new IllegalStateException("no line is the server's own");
        }
        return new ClusterView(2, myself, shards, List.of(), owners);
    }

    private static Node node(String[] line) {
        String host = line[1].substring(0, line[1].indexOf(':'));
        int port = Integer.parseInt(line[1].substring(host.length() + 1, line[1].indexOf('@')));
        int comma = line[1].indexOf(',');
        return new Node(line[0], host, comma < 0 ? "" : line[1].substring(comma + 1), port, 0, "", false);
    }

    /** Sends a command to a server and returns the reply's bytes. */
    String exchange(int server, String... words) {
        return exchange(server, List.<String[]>of(words));
    }

    /** Sends several commands and returns their replies' bytes. */
    String exchange(int server, List<String[]> commands) {
        StringBuilder replies = new StringBuilder();
        connections
                .get(server)
                .callAll(commands.stream().map(List::of).toList())
                .forEach(reply -> replies.append(reply.wire()));
        return replies.toString();
    }

    @Override
    public void close() {
        servers.forEach(RedisServer::close);
    }
}
