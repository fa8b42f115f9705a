package dev.torc.console.users;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.torc.console.http.HeapBudget;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.ServerAddress;
import dev.torc.nodes.SlotMap;
import dev.torc.peers.FakeServer;
import dev.torc.peers.FreePort;
import dev.torc.topology.Node;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CommandsTest {
    private static final byte[] KEY = "k".getBytes(UTF_8);

    private final Connections connections = new Connections(() -> null);

    @AfterEach
    void closeConnections() {
        connections.close();
    }

    /** Sets a key in a cluster that names one primary at first, and then another. */
    private void set(String firstPort, FakeServer next) throws IOException {
        Iterator<String> ports = List.of(firstPort, next.port()).iterator();
        Cluster cluster = new Cluster(
                ServerAddress.parse("127.0.0.1:" + next.port()), new NodeAccess(null, null), (access, _) -> {
                    Node primary = access.node("127.0.0.1", Integer.parseInt(ports.next()));
                    return SlotMap.of(_ -> primary);
                });
        new Commands(new KnownNodes(cluster, List::of), connections, new HeapBudget(new AtomicLong()))
                .run(KEY, "SET", KEY, "v");
    }

    @Test
    void aRequestFindsTheNextPrimaryIfTheOldOneAnsweredAMomentAgo() throws IOException {
        try (FakeServer next = new FakeServer()) {
            String crashed;
            try (FakeServer old = new FakeServer()) {
                crashed = old.port();
                set(crashed, next);
                assertThat(old.entries()).containsKey("k");
            }

            set(crashed, next);

            assertThat(next.entries()).containsKey("k");
        }
    }

    @Test
    void aNewLoginFindsTheClusterWhileItsSeedIsDown() throws IOException {
        try (FakeServer alive = new FakeServer()) {
            NodeAccess access = new NodeAccess(null, null);
            List<Node> watched = List.of(access.node("127.0.0.1", Integer.parseInt(alive.port())));
            ServerAddress dead = ServerAddress.parse("127.0.0.1:" + FreePort.find());
            Cluster cluster = new Cluster(dead, access, Cluster::ask, () -> watched);

            new Commands(new KnownNodes(cluster, () -> watched), connections, new HeapBudget(new AtomicLong()))
                    .run(KEY, "SET", KEY, "v");

            assertThat(alive.entries()).containsKey("k");
        }
    }

    @Test
    void theFirstRequestAfterAFailoverFindsTheNextPrimary() throws IOException {
        try (FakeServer next = new FakeServer()) {
            set(Integer.toString(FreePort.find()), next);

            assertThat(next.entries()).containsKey("k");
        }
    }

    @Test
    void aCommandThatMayHaveRunIsNotSentAgain() throws IOException {
        try (FakeServer crashing = new FakeServer();
                FakeServer next = new FakeServer()) {
            crashing.answer(words -> {
                if (!words.contains("SET")) {
                    return null;
                }
                throw new UncheckedIOException(new IOException("crashed"));
            });

            assertThatIOException().isThrownBy(() -> set(crashing.port(), next));

            assertThat(next.seen()).isEmpty();
        }
    }
}
