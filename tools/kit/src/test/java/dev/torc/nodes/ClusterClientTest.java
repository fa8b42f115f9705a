package dev.torc.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.nodes.ClusterClient.Request;
import dev.torc.peers.FakeServer;
import dev.torc.peers.FreePort;
import dev.torc.protocol.client.RespValue;
import dev.torc.store.hashing.Slots;
import dev.torc.topology.Node;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterClientTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private static Request on(String key, String command, String... more) {
        List<Object> words = new ArrayList<>(List.of(command, key));
        words.addAll(List.of(more));
        return Request.on(key.getBytes(UTF_8), words.toArray());
    }

    private static List<Request> sets(int count) {
        return IntStream.range(0, count).mapToObj(i -> on("k" + i, "SET", "v")).toList();
    }

    private static Node node(FakeServer server) throws IOException {
        return LocalServers.ACCESS.node("127.0.0.1", Integer.parseInt(server.port()));
    }

    @Test
    void eachKeyGoesToItsPrimaryInTheSelectedDatabase(@TempDir Path directory) throws IOException {
        try (LocalServers servers = new LocalServers(directory)) {
            List<Node> nodes = List.of(servers.start(), servers.start());
            try (ClusterClient client = new ClusterClient(LocalServers.cluster(s -> nodes.get(s % 2)), PATIENCE)) {
                client.call(sets(1));
                client.select(3);
                assertThat(client.call(sets(5_000))).hasSize(5_000).noneMatch(RespValue::isError);
                long even = sets(5_000).stream().filter(r -> r.slot() % 2 == 0).count();
                assertThat(client.atAll(node -> node.databases().get(3))).containsExactly(even, 5_000 - even);
                assertThatThrownBy(() -> client.call(on("k1", "LPOP"))).hasMessageContaining("WRONGTYPE");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "MOVED 1 127.0.0.1:1",
                "CLUSTERDOWN down",
                "BUSY script",
                "UNCERTAIN lease",
                "LOADING",
                "QUOTA user",
                "ERR not executed: no node"
            })
    void whatIsRefusedForTheMomentGoesToTheNextPrimary(String error) throws IOException {
        try (FakeServer old = new FakeServer();
                FakeServer next = new FakeServer()) {
            AtomicBoolean hasMoved = new AtomicBoolean();
            old.answer(words -> {
                hasMoved.compareAndSet(false, words.get(1).equals("k10"));
                return hasMoved.get() ? "-" + error + "\r\n" : null;
            });
            List<Node> nodes = List.of(node(old), node(next));
            try (ClusterClient client =
                    new ClusterClient(LocalServers.cluster(_ -> nodes.get(hasMoved.get() ? 1 : 0)), PATIENCE)) {
                assertThat(client.call(sets(30))).noneMatch(RespValue::isError);
            }
            assertThat(old.entries()).hasSize(10);
            assertThat(next.entries()).hasSize(20);
        }
    }

    @Test
    void aBrokenConnectionIsOpenedAgain() throws IOException {
        try (FakeServer server = new FakeServer()) {
            Node node = node(server);
            try (ClusterClient client = new ClusterClient(LocalServers.cluster(_ -> node), PATIENCE)) {
                client.call(sets(1));
                server.dropConnections();
                client.call(sets(3));
                server.dropConnections();
                assertThat(client.atSlot(0, at -> at.call("GET", "k2")).text()).isEqualTo("v");
            }
        }
    }

    @Test
    void patienceEndsAndOtherFailuresAreNotTriedAgain() throws IOException {
        try (FakeServer server = new FakeServer()) {
            Node node = node(server);
            Cluster cluster = LocalServers.cluster(_ -> node);
            server.answer(words -> words.get(1).equals("k0") ? "-BUSYKEY exists\r\n" : "-TRYAGAIN later\r\n");
            try (ClusterClient client = new ClusterClient(cluster, Duration.ZERO)) {
                assertThatThrownBy(() -> client.call(sets(2))).hasMessageEndingWith("TRYAGAIN later");
            }
            try (ClusterClient client = new ClusterClient(cluster, PATIENCE)) {
                assertThatThrownBy(() -> client.call(sets(2), (_, reply) -> {
                            throw new IOException("own: " + reply.text());
                        }))
                        .hasMessage("own: BUSYKEY exists");
            }
        }
        Cluster nobody = new Cluster(ServerAddress.parse("127.0.0.1:" + FreePort.find()), LocalServers.ACCESS);
        try (ClusterClient client = new ClusterClient(nobody, Duration.ofDays(1))) {
            assertThatThrownBy(() -> client.call(sets(1))).hasMessageContaining("refused");
        }
    }

    @Test
    void aKeyThatRedisIsMovingIsAskedForAtItsTarget() throws IOException {
        try (FakeServer source = new FakeServer();
                FakeServer target = new FakeServer()) {
            source.answer(words -> words.get(1).equals("k1") ? "-ASK 7 :" + target.port() + "\r\n" : null);
            target.answer(words -> words.contains("ASKING") ? "+OK\r\n" : null);
            Node node = node(source);
            try (ClusterClient client = new ClusterClient(LocalServers.cluster(_ -> node), PATIENCE)) {
                assertThat(client.call(sets(3))).noneMatch(RespValue::isError);
            }
            assertThat(target.seen()).containsExactly(List.of("ASKING"), List.of("SET", "k1", "1"));
        }
    }

    @Test
    void aScanFindsKeysThatRedisHasMovedBeforeTheirSlot(@TempDir Path directory) throws IOException {
        try (LocalServers servers = new LocalServers(directory)) {
            List<Node> nodes = List.of(servers.start(), servers.start());
            List<byte[]> found = new ArrayList<>();
            try (ClusterClient client = new ClusterClient(LocalServers.cluster(s -> nodes.get(s % 2)), PATIENCE)) {
                for (Request set : sets(20)) {
                    client.callAt(nodes.get(1 - set.slot() % 2), set.words());
                }
                client.scan(null, 100, found::addAll);
            }
            assertThat(found).hasSize(20);
        }
    }

    @Test
    void aScanFindsTheKeysOfSlotsThatMoveToAPrimaryThatIsDone(@TempDir Path directory) throws IOException {
        try (LocalServers servers = new LocalServers(directory)) {
            Node first = servers.start();
            Node second = servers.start();
            AtomicInteger border = new AtomicInteger(4_000);
            Cluster cluster = LocalServers.cluster(slot -> slot < border.get() ? first : second);
            Set<String> found = new HashSet<>();
            try (ClusterClient client = new ClusterClient(cluster, PATIENCE)) {
                client.call(sets(200));
                client.scan("k*".getBytes(UTF_8), 5, keys -> {
                    keys.forEach(key -> found.add(new String(key, UTF_8)));
                    if (keys.stream().anyMatch(key -> Slots.of(key) >= 4_000) && border.compareAndSet(4_000, 12_000)) {
                        for (Request set : sets(200)) {
                            if (set.slot() >= 4_000 && set.slot() < 12_000) {
                                client.callAt(first, set.words());
                                client.callAt(second, NodeClient.words("DEL", set.words()[1]));
                            }
                        }
                    }
                });
            }
            assertThat(border).hasValue(12_000);
            assertThat(found).hasSize(200);
        }
    }
}
