package dev.torc.manager;

import dev.torc.coordination.ClusterSecret;
import dev.torc.coordination.CoordinationSettings;
import dev.torc.topology.Node;
import dev.torc.transport.peer.PeerTls;
import java.util.function.Supplier;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * How a manager connects to nodes and logs in.
 *
 * @param password password of the nodes' default user, for nodes that do not accept the secret, or null
 * @param tls for nodes that have a port for TLS; null if such ports are not used
 * @param peers the cluster's key, which may replace {@code tls}
 * @param currentSecret returns the secret that the members of the cluster share, or null
 */
record NodeAccess(
        @Nullable String password,
        @Nullable SSLSocketFactory tls,
        PeerTls peers,
        Supplier<@Nullable String> currentSecret) {
    static NodeAccess of(CoordinationSettings settings, @Nullable String password) {
        SSLSocketFactory tls =
                settings.tls() == null ? null : settings.tls().context().getSocketFactory();
        return new NodeAccess(password, tls, settings.peers(), () -> ClusterSecret.of(settings));
    }

    /** Returns the node's port for this manager, or 0 if it has none. */
    int port(Node node) {
        return tls != null || peers.hasKey() ? node.linkPort(tls != null) : node.port();
    }

    @Nullable SSLSocketFactory tls(Node node) {
        return node.tlsPort() != 0 ? tls : null;
    }
}
