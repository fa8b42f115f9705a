package dev.torc.commands.feature.connection;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.spec.RedisVersion;
import dev.torc.commands.feature.users.User;
import dev.torc.commands.feature.users.Users;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Reply;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

/** AUTH and HELLO. */
final class Handshake {
    private static final int HELLO_FIELDS = 7;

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

    private static boolean authenticate(Call call, String name, byte[] password) {
        Users users = Users.of(call.server());
        Client client = call.client();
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
                        ClientList.describe(client, call.nowMs(), client));
        call.reply().error(Errors.WRONG_PASSWORD);
        return false;
    }

    private static boolean isMemberOfCluster(Call call, String user, byte[] password) {
        Cluster cluster = call.server().cluster();
        String secret = cluster == null ? null : cluster.secret();
        return secret != null
                && user.equals(Cluster.MEMBER)
                && MessageDigest.isEqual(secret.getBytes(StandardCharsets.ISO_8859_1), password);
    }

    static void hello(Call call) {
        int protocol = 0;
        int next = 1;
        if (call.count() > 1) {
            if (!call.isInteger(1)) {
                call.reply().error(Errors.PROTOCOL_NOT_AN_INTEGER);
                return;
            }
            if (call.integer(1) != 2 && call.integer(1) != 3) {
                call.reply().error(Errors.NO_PROTOCOL);
                return;
            }
            protocol = (int) call.integer(1);
            next = 2;
        }
        for (int i = next; i < call.count(); i++) {
            int more = call.count() - 1 - i;
            if (call.is(i, "auth") && more >= 2) {
                call.redact(i + 1);
                call.redact(i + 2);
                if (!authenticate(call, call.text(i + 1), call.bytes(i + 2))) {
                    return;
                }
                i += 2;
            } else if (call.is(i, "setname") && more >= 1) {
                int name = ++i;
                if (!ClientNames.isValid(call, name)) {
                    call.reply().error(Errors.BAD_CLIENT_NAME);
                    return;
                }
                call.client().name(call.text(name));
            } else {
                call.reply().error(Errors.helloOption(call.text(i)));
                return;
            }
        }
        greet(call, protocol);
    }

    private static void greet(Call call, int protocol) {
        Client client = call.client();
        if (!client.authenticated() && call.server().requiresPassword()) {
            call.reply().error(ConnectionErrors.HELLO_NEEDS_AUTH);
            return;
        }
        Reply reply = call.reply();
        if (protocol != 0) {
            client.protocol(protocol);
            reply.protocol(protocol);
        }
        String zone = call.server().settings().cluster.zone.value();
        reply.map(HELLO_FIELDS + (zone.isEmpty() ? 0 : 1));
        reply.bulk("server");
        reply.bulk("redis");
        reply.bulk("version");
        reply.bulk(RedisVersion.TEXT);
        reply.bulk("proto");
        reply.integer(client.protocol());
        reply.bulk("id");
        reply.integer(client.id());
        reply.bulk("mode");
        reply.bulk(call.server().mode());
        reply.bulk("role");
        reply.bulk(call.server().replication().primary() == null ? "master" : "replica");
        reply.bulk("modules");
        reply.array(0);
        if (!zone.isEmpty()) {
            reply.bulk("availability_zone");
            reply.bulk(zone);
        }
    }
}
