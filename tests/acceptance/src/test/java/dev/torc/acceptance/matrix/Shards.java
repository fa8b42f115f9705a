package dev.torc.acceptance.matrix;

import dev.torc.acceptance.TorcProcess;
import dev.torc.coordination.CoordinationSettings;
import dev.torc.coordination.Managers;
import dev.torc.manager.ManagerProcess;
import dev.torc.manager.ManagerSettings;
import dev.torc.peers.FreePort;
import dev.torc.peers.RespConnection;
import dev.torc.proxy.ProxyServer;
import dev.torc.proxy.ProxySettings;
import dev.torc.proxy.client.ClientSettings;
import dev.torc.proxy.link.LinkSettings;
import dev.torc.proxy.tenant.Tenants;
import dev.torc.proxy.topology.WatchedManagers;
import dev.torc.topology.Timing;
import dev.torc.topology.manager.Plan;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A cluster of several shards without replicas, with its manager and a proxy, all in this process. */
final class Shards implements AutoCloseable {
    /** A busy machine must not cause a failover. */
    private static final long NODE_TIMEOUT_MS = 10_000;

    final List<Server> nodes = new ArrayList<>();
    final ProxyServer proxy;
    final String managers;
    private final Path home;
    private final int count;
    private final Managers ensemble;
    private ManagerProcess manager;
    private int managerStarts;

    Shards(Path home, int count) throws IOException {
        this.home = home;
        this.count = count;
        managers = Server.HOST + ":" + FreePort.find();
        ensemble = Managers.parse(managers + ":" + FreePort.find() + ":" + FreePort.find());
        manager = startManager();
        for (int i = 0; i < count; i++) {
            nodes.add(new Server(home.resolve("node-" + i), Form.PLAIN, "cluster-managers " + managers));
        }
        awaitServing();
        ClientSettings clients = new ClientSettings(
                Tenants.open(), 200, 0, 60_000, -1, new LinkSettings(null, null, false, 30_000, 60_000));
        proxy = new ProxyServer(
                "test",
                new ProxySettings(Server.HOST, -1, 0, -1, 0, 1, 64 << 20, null, null, clients),
                listener -> new WatchedManagers(CoordinationSettings.open(managers, "torc"), false, null, listener));
    }

    private ManagerProcess startManager() throws IOException {
        return ManagerProcess.start(
                new ManagerSettings(
                        1,
                        ensemble,
                        home.resolve("manager-" + managerStarts++),
                        null,
                        "torc",
                        null,
                        null,
                        null,
                        new Plan(count, 0, Plan.NobodyLeft.REVIEW, true),
                        Timing.of(NODE_TIMEOUT_MS)),
                _ -> {});
    }

    /** Replaces the manager by one that has lost its data, and must rebuild it from the nodes. */
    void loseManager() throws IOException {
        manager.close();
        manager = startManager();
    }

    private void awaitServing() {
        for (Server node : nodes) {
            TorcProcess.await("the cluster is formed")
                    .pollInSameThread()
                    .until(() -> node.expect("CLUSTER INFO").text().contains("cluster_state:ok"));
        }
    }

    Server node() {
        return nodes.getFirst();
    }

    RespConnection connect() throws IOException {
        return new RespConnection(Server.HOST, proxy.port(), Server.REPLY_MS);
    }

    @Override
    public void close() {
        proxy.close();
        nodes.forEach(Server::close);
        manager.close();
    }
}
