package dev.torc.proxy;

import dev.torc.proxy.client.ClientSettings;
import dev.torc.proxy.sentinel.DiscoverySettings;
import dev.torc.transport.Endpoint;
import dev.torc.transport.TlsConfig;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a proxy.
 *
 * @param bind the addresses to listen on, as in redis.conf
 * @param port for plain connections; 0 for none, negative for any free one
 * @param tlsPort for connections with TLS; 0 and negative as for {@code port}
 * @param memcachedPort for clients of memcached's protocol; 0 and negative as for {@code port}
 * @param adminPort for {@code /metrics} and {@code /health}; 0 and negative as for {@code port}
 * @param loops number of event loops, each with a thread
 * @param memoryBytes memory for requests and replies on their way
 * @param tls the certificate that clients see; null for none
 * @param nodeTls TLS settings for connections to nodes; null if those are plain
 * @param adminBind the admin port's address; null for the first in {@code bind}
 * @param isolationTimeoutMs how long the proxy serves without a working primary; 0 for no limit, and negative to derive
 *     it from the node timeout
 * @param isProtected whether other machines are refused while clients need no password
 * @param socket null for none
 */
public record ProxySettings(
        String bind,
        int port,
        int tlsPort,
        int memcachedPort,
        int adminPort,
        int loops,
        long memoryBytes,
        @Nullable TlsConfig tls,
        @Nullable TlsConfig nodeTls,
        ClientSettings clients,
        @Nullable String adminBind,
        long isolationTimeoutMs,
        DiscoverySettings discovery,
        boolean isProtected,
        Endpoint.@Nullable Unix socket) {
    public ProxySettings(
            String bind,
            int port,
            int tlsPort,
            int memcachedPort,
            int adminPort,
            int loops,
            long memoryBytes,
            @Nullable TlsConfig tls,
            @Nullable TlsConfig nodeTls,
            ClientSettings clients) {
        this(
                bind,
                port,
                tlsPort,
                memcachedPort,
                adminPort,
                loops,
                memoryBytes,
                tls,
                nodeTls,
                clients,
                null,
                0,
                DiscoverySettings.NONE,
                true,
                null);
    }

    boolean hasTls() {
        return tls != null || nodeTls != null;
    }

    /** Whether a running proxy can change to these settings without a restart. */
    boolean fits(ProxySettings running) {
        return bind.equals(running.bind)
                && Objects.equals(socket, running.socket)
                && port == running.port
                && tlsPort == running.tlsPort
                && memcachedPort == running.memcachedPort
                && adminPort == running.adminPort
                && Objects.equals(adminBind, running.adminBind)
                && discovery.equals(running.discovery)
                && loops == running.loops
                && clients.hotKeys() == running.clients.hotKeys()
                && hasTls() == running.hasTls();
    }
}
