package dev.torc.proxy.sentinel;

import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.Placement;
import org.jspecify.annotations.Nullable;

/**
 * How clients and load balancers find the primary's machine.
 *
 * @param port for Sentinel clients; 0 for none, negative for any free one
 * @param name the master name that clients ask for
 * @param ownNode the node on this machine, if every node has a proxy whose ports are at the same distances from its
 *     own; null if this proxy announces only itself
 * @param replicaPort a second client port, which is announced for replicas and reports their role; 0 for none
 */
public record DiscoverySettings(
        int port, String name, @Nullable NodeAddress ownNode, int replicaPort) {
    public static final String DEFAULT_NAME = "mymaster";
    public static final DiscoverySettings NONE = new DiscoverySettings(0, DEFAULT_NAME, null);

    public DiscoverySettings(int port, String name, @Nullable NodeAddress ownNode) {
        this(port, name, ownNode, 0);
    }

    public DiscoverySettings {
        if (port > 65_535) {
            throw new IllegalArgumentException("--sentinel-port " + port + " (expected: 0 to 65535)");
        }
        if (replicaPort < 0 || replicaPort > 65_535) {
            throw new IllegalArgumentException("--sentinel-replica-port " + replicaPort + " (expected: 0 to 65535)");
        }
        if (!name.matches("[!-~]{1,128}")) {
            throw new IllegalArgumentException(
                    "--sentinel-name '" + name + "' (expected: 1 to 128 printable ASCII characters, without spaces)");
        }
    }

    public boolean isBesidePrimary(Placement placement) {
        return placement.shards().stream().anyMatch(shard -> shard.primary().equals(ownNode));
    }
}
