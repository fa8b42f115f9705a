package dev.torc.proxy.link;

import dev.torc.coordination.ClusterSecret;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The start of a greeting that tries both the cluster secret and the node user's password in one round trip. Either may
 * be outdated, and a failed AUTH leaves the earlier login in place. A connection never keeps the secret's unlimited
 * permissions: it opens only after TORC AS or a later AUTH has succeeded.
 */
final class MemberLogin {
    private final List<byte[]> commands = new ArrayList<>();
    private final boolean isForTenants;
    private int replies;
    private boolean hasFailed;

    /** @param isForTenants false if the greeting ends with TORC AS for a cluster user */
    MemberLogin(LinkSettings settings, boolean isForTenants) {
        this.isForTenants = isForTenants;
        String secret = settings.secret();
        if (secret == null || isForTenants && !settings.servesTenantsBySecret()) {
            return;
        }
        String user = Objects.requireNonNullElse(settings.user(), "default");
        commands.add(LinkKind.command("AUTH", ClusterSecret.USER, secret));
        if (isForTenants) {
            commands.add(LinkKind.command("TORC", "AS", user));
        }
        if (settings.password() instanceof String password) {
            commands.add(isForTenants ? commands.size() : 0, LinkKind.command("AUTH", user, password));
        }
    }

    /** Returns no commands if the connection does not use the secret. */
    List<byte[]> commands() {
        return commands;
    }

    boolean awaitsReply() {
        return replies < commands.size();
    }

    /** Takes the next reply, and returns why the connection must close, or null. */
    @Nullable String refusal(String reply) {
        replies++;
        if (!reply.startsWith("-")) {
            return null;
        }
        boolean isFinal = reply.startsWith("-LOADING") || isForTenants && hasFailed && !awaitsReply();
        hasFailed = true;
        return isFinal ? reply.substring(1) : null;
    }
}
