package dev.torc.acceptance.failover;

import dev.torc.coordination.CoordinationSettings;
import dev.torc.peers.Effort;
import dev.torc.peers.Large;
import dev.torc.proxy.ProxyServer;
import dev.torc.proxy.ProxySettings;
import dev.torc.proxy.client.ClientSettings;
import dev.torc.proxy.link.LinkSettings;
import dev.torc.proxy.tenant.Tenants;
import dev.torc.proxy.topology.WatchedManagers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Clients transfer money between the shards of a cluster with default settings, while its processes are killed, paused
 * and cut off, and its slots migrate. {@code -Dtorc.rounds=N} applies each fault N times.
 */
@Large
class TransactionFaultsTest {
    private static final int ROUNDS = Integer.getInteger("torc.rounds", 1);

    /** Twice the lease. */
    private static final int LONGEST_MS = 6_000;

    @Test
    @Timeout(3600)
    void transfersAreAtomicAndNoAccountStaysBlocked(@TempDir Path home) throws Exception {
        long seed = Long.getLong("torc.seed", 1);
        Random random = new Random(seed);
        List<Fault> faults = new ArrayList<>();
        for (int i = 0; i < ROUNDS; i++) {
            faults.addAll(Effort.of(List.of(Fault.PRIMARY_CUT_OFF, Fault.SLOTS_MOVE), Fault.GENERAL));
        }
        Collections.shuffle(faults, random);
        try (TestCluster cluster = new TestCluster(home, new TestCluster.Shape(1, 2, 1, true, true));
                ProxyServer proxy = proxyTo(cluster);
                Transfers transfers = new Transfers(proxy.port(), seed)) {
            transfers.awaitProgress();
            for (Fault fault : faults) {
                Fault.Scene scene = new Fault.Scene(cluster, random);
                int ms = random.nextInt(LONGEST_MS);
                System.out.println("  " + fault + " for " + ms + " ms (" + scene + ")");
                Fault.Repair repair = fault.begin(scene);
                Thread.sleep(ms);
                repair.run();
                cluster.awaitBalance();
                transfers.awaitProgress();
            }
            transfers.check();
            cluster.awaitEqualData();
        }
    }

    private static ProxyServer proxyTo(TestCluster cluster) throws IOException {
        ClientSettings clients = new ClientSettings(
                Tenants.open(), 200, 0, 10_000, -1, new LinkSettings(null, null, false, 2_000, 5_000));
        return new ProxyServer(
                "test",
                new ProxySettings(TestCluster.HOST, -1, 0, 0, 0, 1, 64 << 20, null, null, clients),
                listener -> new WatchedManagers(
                        CoordinationSettings.open(cluster.managerServers(), "torc"), false, null, listener));
    }
}
