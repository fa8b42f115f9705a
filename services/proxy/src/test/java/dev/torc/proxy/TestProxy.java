package dev.torc.proxy;

import dev.torc.commands.call.spec.RedisVersion;
import dev.torc.proxy.client.ClientSettings;
import dev.torc.proxy.link.LinkSettings;
import dev.torc.proxy.tenant.Tenant;
import dev.torc.proxy.tenant.Tenants;
import dev.torc.proxy.topology.AskedNodes;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.NodeLogin;
import dev.torc.proxy.topology.Placement;
import dev.torc.proxy.topology.RoutedSource;
import dev.torc.proxy.topology.TopologySource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** Starts proxies in this process. */
final class TestProxy {
    private static final long MEMORY = 64L << 20;

    /** A busy machine must not make a node look lost. */
    private static final LinkSettings LINKS = new LinkSettings(null, null, false, 30_000, 30_000);

    static final long PATIENCE_MS = 30_000;

    private TestProxy() {}

    /** Starts a proxy for a cluster whose nodes listen on these ports of this machine. */
    static ProxyServer to(int... ports) {
        return start(settings(MEMORY, Tenants.open(), 0), asking(ports));
    }

    /** Starts a proxy for servers with a fixed placement of keys. */
    static ProxyServer to(Placement placement) {
        return start(
                settings(MEMORY, Tenants.open(), 0),
                listener -> new RoutedSource(List.of(placement), List.of(), List.of(), null, listener));
    }

    /** Starts a proxy that also keeps the values of hot keys. */
    static ProxyServer withHotKeys(int hotKeys, Placement placement) {

        ClientSettings clients = new ClientSettings(
                Tenants.open(), 1_000, 0, PATIENCE_MS, 0, hotKeys, false, 0, RedisVersion.TEXT, LINKS);
        return start(
                new ProxySettings("127.0.0.1", -1, 0, -1, -1, 2, MEMORY, null, null, clients),
                listener -> new RoutedSource(List.of(placement), List.of(), List.of(), null, listener));
    }

    /** Starts a proxy whose requests wait at most {@code patienceMs} for a server to come back. */
    static ProxyServer to(Placement placement, long patienceMs) {
        ProxySettings usual = settings(MEMORY, Tenants.open(), 0);
        ClientSettings clients = new ClientSettings(
                Tenants.open(), 1_000, 0, patienceMs, 0, usual.clients().nodes());
        return start(
                new ProxySettings("127.0.0.1", -1, 0, -1, 0, 2, MEMORY, null, null, clients),
                listener -> new RoutedSource(List.of(placement), List.of(), List.of(), null, listener));
    }

    static Function<Consumer<Placement>, TopologySource> asking(int... ports) {
        List<NodeAddress> nodes = Arrays.stream(ports)
                .mapToObj(port -> NodeAddress.of("127.0.0.1", port))
                .toList();
        return listener -> new AskedNodes(nodes, new NodeLogin(null, null, null), listener);
    }

    static Tenants tenants(Tenant.Settings... settings) {
        return new Tenants(List.of(settings));
    }

    static ProxySettings settings(long memoryBytes, Tenants tenants, int requestsMax) {

        ClientSettings clients = new ClientSettings(tenants, 1_000, requestsMax, PATIENCE_MS, 0, LINKS);
        return new ProxySettings("127.0.0.1", -1, 0, -1, -1, 2, memoryBytes, null, null, clients);
    }

    static ProxyServer start(ProxySettings settings, Function<Consumer<Placement>, TopologySource> source) {
        try {
            return new ProxyServer("test", settings, source);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
