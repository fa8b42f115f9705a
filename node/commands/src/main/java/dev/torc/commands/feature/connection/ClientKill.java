package dev.torc.commands.feature.connection;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.client.Client;
import dev.torc.protocol.reply.Errors;
import java.util.List;

/** CLIENT KILL by address, or by filters. */
final class ClientKill {
    private ClientKill() {}

    static void kill(Call call) {
        if (call.count() == 3) {
            killAt(call, call.text(2));
            return;
        }
        List<Client> chosen = ClientFilter.choose(call, true);
        if (chosen != null) {
            killAll(call, chosen);
            call.reply().integer(chosen.size());
        }
    }

    private static void killAt(Call call, String address) {
        List<Client> chosen = call.server().clients().all().stream()
                .filter(client -> client.connection().remoteAddress().equals(address))
                .toList();
        if (chosen.isEmpty()) {
            call.reply().error(Errors.NO_SUCH_CLIENT);
        } else {
            killAll(call, chosen);
            call.reply().ok();
        }
    }

    private static void killAll(Call call, List<Client> chosen) {
        boolean others = false;
        for (Client client : chosen) {
            if (client == call.client()) {
                client.closeAfterReply(true);
            } else {
                client.stopWaiting();
                client.connection().kill();
                others = true;
            }
        }
        if (others) {
            // Their commands that run now hold locks. Whoever has all locks once knows that these have ended.
            call.keyspace().lockAll();
            call.keyspace().unlockAll();
        }
    }
}
