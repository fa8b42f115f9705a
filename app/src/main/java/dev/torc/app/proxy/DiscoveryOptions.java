package dev.torc.app.proxy;

import dev.torc.proxy.sentinel.DiscoverySettings;
import dev.torc.proxy.topology.NodeAddress;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** How Sentinel clients and load balancers find the primary's machine. */
final class DiscoveryOptions {
    @Option(
            names = "--sentinel-port",
            paramLabel = "N",
            description = "port for Sentinel clients, with TLS if --tls-port is set; 0 disables it (default: 0)")
    private int sentinelPort;

    @Option(
            names = "--sentinel-replica-port",
            paramLabel = "N",
            description =
                    "with --own-node: client port that is announced for replicas; 0 announces the usual one (default: --sentinel-port plus 1)")
    private @Nullable Integer replicaPort;

    @Option(
            names = "--sentinel-name",
            paramLabel = "NAME",
            description = "master name for Sentinel clients (default: ${DEFAULT-VALUE})")
    private String sentinelName = DiscoverySettings.DEFAULT_NAME;

    @Option(
            names = "--own-node",
            paramLabel = "HOST:PORT",
            description = "this machine's node, if each node has a proxy; for Sentinel clients and /health/primary")
    private @Nullable String ownNode;

    DiscoverySettings settings(boolean hasClientPort) {
        NodeAddress node;
        try {
            node = ownNode == null ? null : NodeAddress.parse(ownNode);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("--own-node " + ownNode + " (expected: HOST:PORT)", e);
        }
        int sentinel = hasClientPort ? sentinelPort : 0;
        int next = sentinel > 0 && sentinel < 65_535 ? sentinel + 1 : 0;
        return new DiscoverySettings(
                sentinel, sentinelName, node, node == null ? 0 : Objects.requireNonNullElse(replicaPort, next));
    }
}
