package dev.torc.proxy.client;

import dev.torc.protocol.reply.Errors;
import dev.torc.proxy.resp.Answer;
import dev.torc.proxy.resp.CommandWords;
import dev.torc.proxy.tenant.Tenant;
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
        String user = words.is(0, "auth") ? words.count() == 3 ? words.text(1) : Tenant.DEFAULT : userOfHello(words);
        if (user == null) {
            return true;
        }
        if (client.mustWaitForAll()) {
            return false;
        }
        boolean isOwn = user.equals(Tenant.DEFAULT)
                || client.loop().settings().tenants().get(user) != null;
        return isOwn || client.knowsUsers();
    }

    /** Returns the user of the last AUTH option, which is the one that counts. */
    private static @Nullable String userOfHello(CommandWords words) {
        String user = null;
        for (int i = 2; i + 2 < words.count(); i += words.is(i, "auth") ? 3 : 2) {
            if (words.is(i, "auth")) {
                user = words.text(i + 1);
            }
        }
        return user;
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
        if (tenant == null || !tenant.isRight(password)) {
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
        if (changes) {
            client.tracking().restart();
        }
        return null;
    }
}
