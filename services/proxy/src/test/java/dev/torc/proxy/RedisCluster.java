package dev.torc.proxy;

import static org.awaitility.Awaitility.await;

import dev.torc.peers.FreePort;
import dev.torc.peers.RedisServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A cluster of three redis-servers. Each has a third of the slots. */
final class RedisCluster implements AutoCloseable {
    static final int SLOTS = 16384;

    private final List<RedisServer> nodes = new ArrayList<>();

    RedisCluster(Path directory) {
        for (int i = 0; i < 3; i++) {
            int busPort = FreePort.find();
            Path home = directory.resolve("node" + i);
            try {
                Files.createDirectories(home);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            RedisServer node = RedisServer.start(
                    home, "--cluster-enabled", "yes", "--save", "", "--cluster-port", Integer.toString(busPort));
            nodes.add(node);
            node.command(
                    "CLUSTER",
                    "ADDSLOTSRANGE",
                    Integer.toString(i * SLOTS / 3),
                    Integer.toString((i + 1) * SLOTS / 3 - 1));
            node.command("CLUSTER", "SET-CONFIG-EPOCH", Integer.toString(i + 1));
            if (i > 0) {
                nodes.getFirst()
                        .command(
                                "CLUSTER",
                                "MEET",
                                "127.0.0.1",
                                Integer.toString(node.port()),
                                Integer.toString(busPort));
            }
        }
        await().until(() ->
                nodes.stream().allMatch(node -> node.text("CLUSTER", "INFO").contains("cluster_state:ok")));
    }

    RedisServer node(int i) {
        return nodes.get(i);
    }

    String id(int i) {
        return node(i).text("CLUSTER", "MYID");
    }

    int[] ports() {
        return nodes.stream().mapToInt(RedisServer::port).toArray();
    }

    /** Returns the number of the node that has a slot. */
    int owner(long slot) {
        for (int i = 0; i < nodes.size(); i++) {
            if (slot < (i + 1) * SLOTS / 3) {
                return i;
            }
        }
        throw new IllegalArgumentException("slot " + slot);
    }

    long slot(String key) {
        return Long.parseLong(node(0).text("CLUSTER", "KEYSLOT", key));
    }

    @Override
    public void close() {
        nodes.forEach(RedisServer::close);
    }
}
