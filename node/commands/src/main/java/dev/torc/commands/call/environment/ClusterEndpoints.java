package dev.torc.commands.call.environment;

import dev.torc.commands.call.client.Client;
import dev.torc.settings.ClusterSettings;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Addresses of a cluster's nodes as one client should use them. */
public final class ClusterEndpoints {
    private final ClusterSettings settings;
    private final boolean tls;

    public ClusterEndpoints(ClusterSettings settings, Client client) {
        this.settings = settings;
        this.tls = client.connection().isTls();
    }

    /**
     * Returns the node's address or name, as {@code cluster-preferred-endpoint-type} says; null if the client should
     * keep the one it used.
     */
    public @Nullable String host(ClusterView.Node node) {
        return switch (settings.preferredEndpointType.choice()) {
            case "hostname" -> node.hostname().isEmpty() ? "?" : node.hostname();
            case "unknown-endpoint" -> null;
            default -> node.host();
        };
    }

    /**
     * Returns the node's port for TLS or for plain connections, like this client's; the other one if the node has only
     * that.
     */
    public int port(ClusterView.Node node) {
        return node.portFor(tls);
    }

    /** Whether {@code type} is the preferred endpoint type. */
    public boolean prefers(String type) {
        return settings.preferredEndpointType.is(type);
    }

    /** Returns {@code host:port} for a MOVED or ASK redirect. An empty host means the one that the client used. */
    public String redirectTo(ClusterView.Node node) {
        return Objects.requireNonNullElse(host(node), "") + ":" + port(node);
    }
}
