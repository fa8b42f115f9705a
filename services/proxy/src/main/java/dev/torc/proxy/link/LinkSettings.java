package dev.torc.proxy.link;

import dev.torc.proxy.topology.PeerLinks;
import org.jspecify.annotations.Nullable;

/**
 * Settings of the connections to nodes.
 *
 * @param user null for the nodes' default user
 * @param password null if the nodes need none
 * @param tls whether connections are encrypted with configured certificates
 * @param connectMs how long a node may take to accept a connection and to answer its first command
 * @param answerMs how long a node may be silent while it owes replies
 * @param secret the cluster secret, which logs in whatever has become of the user; null for none
 * @param hasAnonymousClients whether a tenant needs no password, so that the secret must not serve tenants
 */
public record LinkSettings(
        @Nullable String user,
        @Nullable String password,
        boolean tls,
        long connectMs,
        long answerMs,
        @Nullable String secret,
        boolean hasAnonymousClients,
        PeerLinks peers) {
    public LinkSettings(@Nullable String user, @Nullable String password, boolean tls, long connectMs, long answerMs) {
        this(user, password, tls, connectMs, answerMs, null, false, PeerLinks.NONE);
    }

    /** Whether tenants reach the nodes even if {@link #user} is off or has another password. */
    public boolean servesTenantsBySecret() {
        return secret != null && password != null && !hasAnonymousClients;
    }
}
