package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.failover.ShieldedApplication.Kind;
import dev.torc.acceptance.failover.TestCluster.Shape;
import dev.torc.coordination.CoordinationSettings;
import dev.torc.peers.Nightly;
import dev.torc.proxy.ProxyServer;
import dev.torc.proxy.ProxySettings;
import dev.torc.proxy.client.ClientSettings;
import dev.torc.proxy.link.LinkSettings;
import dev.torc.proxy.tenant.Tenants;
import dev.torc.proxy.topology.WatchedManagers;
import dev.torc.topology.Topology;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Once a delete or an invalidation of a shielded key is acknowledged, nobody reads a value that was loaded before it.
 * Meanwhile primaries are killed or handed over, and slots move. {@code -Dtorc.shield.faults=50} has more of that.
 */
@Nightly
class ShieldFaultsTest {
    private static final int KINDS_OF_FAULTS = 3;
    private static final int FAULTS = Integer.getInteger("torc.shield.faults", KINDS_OF_FAULTS);
    private static final long SEED = Long.getLong("torc.seed", 1);

    @Test
    void nobodyReadsAValueThatWasLoadedBeforeADelete(@TempDir Path home) throws Exception {
        System.out.println("ShieldFaultsTest: -Dtorc.seed=" + SEED);
        Random random = new Random(SEED);
        try (TestCluster cluster = new TestCluster(home, new Shape(1, 2, 1, false, false), rules());
                ProxyServer proxy = proxy(cluster);
                ShieldedApplication application =
                        new ShieldedApplication(cluster.clientPorts(), proxy.port(), proxy.memcachedPort(), SEED)) {
            awaitWork(application, "the start");
            for (int i = 0; i < FAULTS; i++) {
                String fault = happen(cluster, i < KINDS_OF_FAULTS ? i : random.nextInt(KINDS_OF_FAULTS), random);
                cluster.awaitBalance();
                awaitWork(application, fault);
            }
        }
    }

    private static String[] rules() {
        return Stream.concat(
                        Stream.of("--shield"),
                        Stream.of(Kind.values())
                                .flatMap(kind -> Stream.of(kind + ":*", "within", "" + ShieldedApplication.WITHIN_MS)))
                .toArray(String[]::new);
    }

    private static ProxyServer proxy(TestCluster cluster) throws IOException {
        LinkSettings links = new LinkSettings(null, null, false, 3_000, 60_000);
        ClientSettings clients = new ClientSettings(Tenants.open(), 100, 0, 60_000, -1, links);
        return new ProxyServer(
                "test",
                new ProxySettings(TestCluster.HOST, -1, 0, -1, 0, 1, 64 << 20, null, null, clients),
                listener -> new WatchedManagers(
                        CoordinationSettings.open(cluster.managerServers(), "torc"), false, null, listener));
    }

    /** Waits until late SETs have come and values were kept. A cache that keeps nothing would show no old value. */
    private static void awaitWork(ShieldedApplication application, String after) {
        int lateSets = application.lateSets.get() + 50;
        int hits = application.hits.get() + 100;
        int misses = application.missesAtReplicas.get() + 50;
        TestCluster.await("the application works after " + after)
                .until(() -> !application.faults.isEmpty()
                        || application.lateSets.get() > lateSets
                                && application.hits.get() > hits
                                && application.missesAtReplicas.get() > misses);
        assertThat(application.faults).as("after " + after).isEmpty();
    }

    private static String happen(TestCluster cluster, int what, Random random) throws IOException {
        int shard = random.nextInt(2);
        switch (what) {
            case 0 -> {
                Topology topology = cluster.topology();
                long ofFirst = IntStream.range(0, Topology.SLOTS)
                        .filter(slot -> topology.owner(slot) == 0)
                        .count();
                int from = ofFirst >= Topology.SLOTS / 2 ? 0 : 1;
                cluster.move(from, 1 - from, 7_000);
                return "a move";
            }
            case 1 -> {
                int primary = cluster.members(shard).getFirst();
                cluster.node(primary).kill();
                TestCluster.await("another primary")
                        .ignoreExceptions()
                        .until(() -> cluster.members(shard).getFirst() != primary);
                cluster.startNode(primary);
                return "a killed primary";
            }
            default -> {
                cluster.failOver(shard);
                return "a hand-over";
            }
        }
    }
}
