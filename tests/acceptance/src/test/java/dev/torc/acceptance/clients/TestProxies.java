package dev.torc.acceptance.clients;

import dev.torc.proxy.ProxyServer;
import dev.torc.proxy.ProxySettings;
import dev.torc.proxy.client.ClientSettings;
import dev.torc.proxy.link.LinkSettings;
import dev.torc.proxy.tenant.Tenants;
import dev.torc.proxy.topology.AskedNodes;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.NodeLogin;
import dev.torc.proxy.topology.Placement;
import dev.torc.proxy.topology.RoutedSource;
import java.io.IOException;
import java.util.List;

/** Starts proxies in this process, with the options that tests vary. Each also speaks memcached's protocol. */
final class TestProxies {
    private TestProxies() {}

    /** Starts a proxy that asks a node for the others. */
    static ProxyServer asking(int port, int hotKeys, boolean splitsMulti) throws IOException {
        List<NodeAddress> seeds = List.of(NodeAddress.of("127.0.0.1", port));
        return new ProxyServer(
                "test",
                settings(hotKeys, splitsMulti),
                listener -> new AskedNodes(seeds, new NodeLogin(null, null, null), listener));
    }

    /** Starts a proxy that never learns another placement. */
    static ProxyServer of(Placement placement) throws IOException {
        return new ProxyServer(
                "test",
                settings(0, false),
                listener -> new RoutedSource(List.of(placement), List.of(), List.of(), null, listener));
    }

    private static ProxySettings settings(int hotKeys, boolean splitsMulti) {
        LinkSettings links = new LinkSettings(null, null, false, 30_000, 60_000);
        ClientSettings clients =
                new ClientSettings(Tenants.open(), 100, 0, 60_000, -1, hotKeys, splitsMulti, 0, "8.8.0", links);
        return new ProxySettings("127.0.0.1", -1, 0, -1, 0, 1, 256 << 20, null, null, clients);
    }
}
