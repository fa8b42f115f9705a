package dev.torc.proxy.client;

import dev.torc.commands.feature.connection.Hello;
import dev.torc.commands.feature.users.User;
import dev.torc.protocol.reply.Errors;
import dev.torc.proxy.link.LinkSettings;
import dev.torc.proxy.resp.Answer;
import dev.torc.proxy.resp.CommandWords;
import dev.torc.proxy.tenant.NodeUsers;
import dev.torc.proxy.tenant.Tenant;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Logs clients in, for AUTH and HELLO. */
final class Logins {
    /** Whoever has a user at servers that do not tell their users would look for the mistake in the password. */
    private static final String NOT_OF_THE_NODES = " The proxy has users of its own (tenant), not those of the nodes.";

    private Logins() {}

    /**
     * Whether AUTH or HELLO can be answered now. If not, the client waits: for earlier replies, as the requests of
     * another user go on other connections, or until the users of the nodes are known.
     */
    static boolean isReady(Client client, CommandWords words) {
        int at = words.is(0, "auth") ? words.count() - 1 : passwordOfHello(words);
        if (at == 0) {
            return true;
        }
        if (client.mustWaitForAll()) {
            return false;
        }
        String user = at == 1 ? Tenant.DEFAULT : words.text(at - 1);
        Tenant own = client.loop().settings().tenants().get(user);
        return own != null ? isReady(client, own, words.text(at)) : user.equals(Tenant.DEFAULT) || client.knowsUsers();
    }

    /** Whether a tenant's password can be checked now. Successful logins ask the nodes at most once per second. */
    static boolean isReady(Client client, Tenant tenant, String password) {
        ClientLoop loop = client.loop();
        return !actsAsDefaultUser(loop, tenant)
                || loop.proxy().users().areRecent() && admits(loop, tenant, password)
                || client.knowsUsers();
    }

    /** The nodes do not check this tenant's connections against their default user's password, so the proxy does. */
    private static boolean actsAsDefaultUser(ClientLoop loop, Tenant tenant) {
        LinkSettings nodes = loop.settings().nodes();
        return nodes.servesTenantsBySecret()
                && tenant.name().equals(Tenant.DEFAULT)
                && (nodes.user() == null || User.DEFAULT.equals(nodes.user()));
    }

    static boolean admits(ClientLoop loop, Tenant tenant, String password) {
        if (!actsAsDefaultUser(loop, tenant)) {
            return tenant.isRight(password);
        }
        NodeUsers users = loop.proxy().users();
        return users.hasAnswer()
                && (users.defaultUser() instanceof User user
                                && loop.settings().nodes().password() instanceof String configured
                        ? tenant.isRight(password, user, configured) || opensNodes(loop, tenant, password)
                        : tenant.isRight(password));
    }

    /** Only a configured password administers. One that ACL SETUSER has set may be meant for applications. */
    private static boolean isAdministrator(ClientLoop loop, Tenant tenant, String password) {
        return opensNodes(loop, tenant, password)
                && loop.settings().nodes().password() instanceof String configured
                && (Tenant.matches(configured, password) || tenant.isAdminPassword(password));
    }

    private static boolean opensNodes(ClientLoop loop, Tenant tenant, String password) {
        return loop.settings().hostsSessions()
                && actsAsDefaultUser(loop, tenant)
                && loop.proxy().users().defaultUser() instanceof User user
                && !tenant.isRight(password)
                && user.isEnabled()
                && !user.needsNoPassword()
                && user.accepts(password.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Returns the password's index in the last AUTH option, which is the one that counts, or 0 if there is none. */
    static int passwordOfHello(CommandWords words) {
        int at = 0;
        for (int i = 2; i + 2 < words.count(); i += words.is(i, "auth") ? 3 : 2) {
            if (words.is(i, "auth")) {
                at = i + 2;
            }
        }
        return at;
    }

    static byte[] hello(Client client, CommandWords words) {
        return ProxyCall.run(client, words, Hello::run);
    }

    static byte[] auth(Client client, CommandWords words) {
        if (words.count() > 3) {
            return Answer.error(Errors.SYNTAX);
        }
        Tenant open = client.loop().settings().tenants().get(Tenant.DEFAULT);
        if (open != null && !open.needsPassword() && words.count() == 2) {
            return Answer.error(Errors.NO_PASSWORD_SET);
        }
        String user = words.count() == 3 ? words.text(1) : Tenant.DEFAULT;
        String refusal = refusal(client, user, words.text(words.count() - 1));
        return refusal == null ? Answer.OK : Answer.error(refusal);
    }

    /** Logs a client in. Returns null, or the error if that is refused. */
    static @Nullable String refusal(Client client, String user, String password) {
        ClientLoop loop = client.loop();
        Tenant own = loop.settings().tenants().get(user);
        Tenant tenant = own == null ? loop.proxy().users().find(user) : own;
        if (own != null && actsAsDefaultUser(loop, own) && !loop.proxy().users().hasAnswer()) {
            return "LOADING the proxy has not reached a node yet, so it cannot check passwords";
        }
        if (tenant == null || !admits(loop, tenant, password)) {
            boolean isOther =
                    !user.equals(Tenant.DEFAULT) && !loop.proxy().users().areKnown();
            return Errors.WRONG_PASSWORD.text() + (isOther ? NOT_OF_THE_NODES : "");
        }
        boolean changes = client.state().tenant() != tenant && (tenant.user() != null || client.user() != null);
        if (changes
                && (client.transaction().isWatching() || client.subscriptions().areThere())) {
            return "ERR cannot change the user while keys are watched or channels are subscribed; send AUTH first";
        }
        if (!client.state().enter(tenant)) {
            return tenant.user() == null
                    ? "ERR max number of clients reached for user '" + user + "'"
                    : "QUOTA user '" + user + "' has reached its connection limit";
        }
        client.state().isAdministrator = isAdministrator(loop, tenant, password);
        if (loop.proxy().isStandingIn()) {
            loop.proxy()
                    .users()
                    .ask(() -> loop.eventLoop().execute(() -> {
                        if (!admits(loop, tenant, password)) {
                            client.breakOff("it has logged in with a revoked password while a script ran");
                        }
                    }));
        }
        if (changes) {
            client.tracking().restart();
        }
        return null;
    }
}
