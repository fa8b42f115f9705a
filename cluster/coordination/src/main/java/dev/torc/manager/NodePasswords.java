package dev.torc.manager;

import dev.torc.coordination.ClusterSecret;
import dev.torc.coordination.CoordinationSettings;
import org.jspecify.annotations.Nullable;

/**
 * The passwords with which a manager logs in at nodes.
 *
 * @param secret secret that the members of the cluster share, or null
 * @param password password of the nodes' default user, for nodes that do not accept the secret, or null
 */
record NodePasswords(@Nullable String secret, @Nullable String password) {
    static NodePasswords of(CoordinationSettings settings, @Nullable String password) {
        return new NodePasswords(ClusterSecret.of(settings), password);
    }
}
