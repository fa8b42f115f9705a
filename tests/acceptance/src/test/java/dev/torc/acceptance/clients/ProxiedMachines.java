package dev.torc.acceptance.clients;

import dev.torc.peers.FreePort;
import dev.torc.proxy.ProxyServer;
import dev.torc.proxy.ProxySettings;
import dev.torc.proxy.client.ClientSettings;
import dev.torc.proxy.link.LinkSettings;
import dev.torc.proxy.sentinel.DiscoverySettings;
import dev.torc.proxy.tenant.Tenant;
import dev.torc.proxy.tenant.Tenants;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.OneServer;
import dev.torc.proxy.topology.Placement;
import dev.torc.proxy.topology.RoutedSource;
import dev.torc.proxy.topology.Shard;
import dev.torc.server.RunningServer;
import dev.torc.transport.TestCertificates;
import dev.torc.transport.TlsConfig;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Three machines with a proxy and a node each, in this process. Their nodes are independent servers, so a key's place
 * shows which was primary. The test plays the managers.
 */
final class ProxiedMachines implements AutoCloseable {
    static final String HOST = "127.0.0.1";
    static final String PASSWORD = "for-applications";

    private final List<RunningServer> nodes = new ArrayList<>();
    private final Map<Integer, ProxyServer> proxies = new HashMap<>();
    private final Map<Integer, Consumer<Placement>> listeners = new HashMap<>();

    ProxiedMachines(boolean isTls) throws IOException {
        for (int i = 0; i < 3; i++) {
            nodes.add(new RunningServer("event-loops 1", "port " + (FreePort.find(1, 2, 3) + 1)));
        }
        for (int i = 0; i < 3; i++) {
            start(i, isTls);
        }
    }

    void start(int machine, boolean isTls) throws IOException {
        TestCertificates.Identity server = isTls ? TestCertificates.shared().get("server") : null;
        Tenants tenants = new Tenants(List.of(new Tenant.Settings("default", PASSWORD, 0, 0)));
        ProxySettings settings = new ProxySettings(
                HOST,
                isTls ? 0 : port(machine),
                isTls ? port(machine) : 0,
                0,
                adminPort(machine),
                1,
                64 << 20,
                server == null ? null : TlsConfig.of(server.certificateFile(), server.keyFile()),
                null,
                new ClientSettings(tenants, 200, 0, 60_000, -1, new LinkSettings(null, null, false, 30_000, 60_000)),
                null,
                0,
                new DiscoverySettings(sentinelPort(machine), "mymaster", address(machine)),
                true,
                null);
        proxies.put(machine, new ProxyServer("test", settings, listener -> {
            listeners.put(machine, listener);
            return new RoutedSource(List.of(ledBy(0)), List.of(), List.of(), null, listener);
        }));
    }

    private NodeAddress address(int machine) {
        return NodeAddress.of(HOST, node(machine).port());
    }

    private Placement ledBy(int machine) {
        return new OneServer(new Shard(
                0,
                address(machine),
                List.of(address((machine + 1) % 3), address((machine + 2) % 3)),
                address(machine)));
    }

    void promote(int machine) {
        listeners.values().forEach(listener -> listener.accept(ledBy(machine)));
    }

    void stop(int machine) {
        listeners.remove(machine);
        Objects.requireNonNull(proxies.remove(machine)).close();
    }

    RunningServer node(int machine) {
        return nodes.get(machine);
    }

    int port(int machine) {
        return node(machine).port() - 1;
    }

    int sentinelPort(int machine) {
        return port(machine) + 2;
    }

    int adminPort(int machine) {
        return port(machine) + 3;
    }

    List<Integer> sentinelPorts() {
        return List.of(sentinelPort(0), sentinelPort(1), sentinelPort(2));
    }

    @Override
    public void close() {
        proxies.values().forEach(ProxyServer::close);
        nodes.forEach(RunningServer::close);
    }
}
