package dev.torc.commands.feature.connection;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.feature.users.Users;
import dev.torc.protocol.reply.Errors;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/** CLIENT KILL by address, or by filters that must all match. */
final class ClientKill {
    private ClientKill() {}

    static void kill(Call call) {
        if (call.count() == 3) {
            String address = call.text(2);
            long killed = killAll(
                    call,
                    call.server().clients().all(),
                    client -> client.connection().remoteAddress().equals(address));
            if (killed == 0) {
                call.reply().error(Errors.NO_SUCH_CLIENT);
            } else {
                call.reply().ok();
            }
            return;
        }
        Collection<Client> candidates = call.server().clients().all();
        List<Predicate<Client>> filters = new ArrayList<>();
        boolean skipMe = true;
        for (int i = 2; i < call.count(); i += 2) {
            if (i + 1 == call.count()) {
                call.reply().error(Errors.SYNTAX);
                return;
            }
            String value = call.text(i + 1);
            if (call.is(i, "id")) {
                if (!call.isInteger(i + 1) || call.integer(i + 1) < 1) {
                    call.reply().error(ConnectionErrors.CLIENT_ID_NOT_POSITIVE);
                    return;
                }
                long id = call.integer(i + 1);
                filters.add(client -> client.id() == id);
                Client named = call.server().clients().get(id);
                candidates = named == null ? List.of() : List.of(named);
            } else if (call.is(i, "type")) {
                String type = value.toLowerCase(Locale.ROOT);
                if (!ClientList.isType(type)) {
                    call.reply().error(ConnectionErrors.unknownClientType(value));
                    return;
                }
                filters.add(client -> ClientList.hasType(client, type));
            } else if (call.is(i, "addr")) {
                filters.add(client -> client.connection().remoteAddress().equals(value));
            } else if (call.is(i, "laddr")) {
                filters.add(client -> client.connection().localAddress().equals(value));
            } else if (call.is(i, "user")) {
                if (Users.of(call.server()).find(value) == null) {
                    call.reply().error(ConnectionErrors.noSuchUser(value));
                    return;
                }
                filters.add(client -> client.user().equals(value));
            } else if (call.is(i, "skipme") && (call.is(i + 1, "yes") || call.is(i + 1, "no"))) {
                skipMe = call.is(i + 1, "yes");
            } else {
                call.reply().error(Errors.SYNTAX);
                return;
            }
        }
        boolean spared = skipMe;
        filters.add(client -> !spared || client != call.client());
        call.reply()
                .integer(killAll(call, candidates, client -> filters.stream().allMatch(each -> each.test(client))));
    }

    private static long killAll(Call call, Collection<Client> candidates, Predicate<Client> filter) {
        long killed = 0;
        boolean others = false;
        for (Client client : candidates) {
            if (filter.test(client)) {
                killed++;
                if (client == call.client()) {
                    client.closeAfterReply(true);
                } else {
                    client.stopWaiting();
                    client.connection().kill();
                    others = true;
                }
            }
        }
        if (others) {
            // Their commands that run now hold locks. Whoever has all locks once knows that these have ended.
            call.keyspace().lockAll();
            call.keyspace().unlockAll();
        }
        return killed;
    }
}
