package dev.torc.commands.feature.connection;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.feature.users.User;
import dev.torc.commands.feature.users.Users;
import dev.torc.protocol.reply.Errors;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import org.jspecify.annotations.Nullable;

/** AUTH, and the login of HELLO. */
final class Handshake {
    private Handshake() {}

    static void auth(Call call) {
        if (call.count() > 3) {
            call.reply().error(Errors.SYNTAX);
            return;
        }
        call.redact(1);
        call.redact(2);
        if (call.count() == 2 && !call.server().requiresPassword()) {
            call.reply().error(Errors.NO_PASSWORD_SET);
            return;
        }
        String user = call.count() == 2 ? User.DEFAULT : call.text(1);
        if (authenticate(call, user, call.bytes(call.count() - 1))) {
            call.reply().ok();
        }
    }

    /** TORC HOST: turns a proxy's connection into a link for hosted sessions. */
    static void host(Call call) {
        if (!call.client().member()) {
            throw new CommandException("NOPERM only the cluster's own processes may run TORC HOST");
        }
        if (!call.client().connection().hostSessions(call.requireInt(2))) {
            throw new CommandException("ERR this node does not know that version of the session protocol");
        }
        call.reply().ok();
    }

    static boolean authenticate(Call call, String name, byte[] password) {
        Users users = Users.of(call.server());
        Client client = call.client();
        if (client.hosted() != null) { // its proxy checks all other logins
            call.reply().error(Errors.NOT_INSIDE_MULTI);
            return false;
        }
        if (isMemberOfCluster(call, name, password)) {
            client.user(Cluster.MEMBER);
            client.member(true);
            client.authenticated(true);
            return true;
        }
        Users.LogIn result = users.logIn(client, name, password);
        if (result == Users.LogIn.DONE) {
            return true;
        }
        if (result == Users.LogIn.TOO_MANY) {
            call.reply().error(ConnectionErrors.tooManyConnections(name));
            return false;
        }
        users.log()
                .add(
                        "auth",
                        client.inExec() ? "multi" : "toplevel",
                        call.text(0),
                        name,
                        call.nowMs(),
                        ClientList.describe(client, call.nowMs(), true));
        call.reply().error(Errors.WRONG_PASSWORD);
        return false;
    }

    private static boolean isMemberOfCluster(Call call, String user, byte[] password) {
        Cluster cluster = call.server().cluster();
        return cluster != null
                && user.equals(Cluster.MEMBER)
                && (matches(cluster.secret(), password) || matches(cluster.extraSecret(), password));
    }

    private static boolean matches(@Nullable String secret, byte[] password) {
        return secret != null && MessageDigest.isEqual(secret.getBytes(StandardCharsets.ISO_8859_1), password);
    }
}
