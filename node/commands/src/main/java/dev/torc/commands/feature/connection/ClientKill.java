package dev.torc.commands.feature.connection;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.client.Client;
import dev.torc.protocol.reply.Errors;
import java.util.List;

/** CLIENT KILL by address, or by filters. */
public final class ClientKill {
    private ClientKill() {}

    /** Writes the reply, and returns the clients that must be gone before it is sent. */
    public static List<ListedClient> choose(ConnectionCall call) {
        if (call.count() == 3) {
            return chooseAt(call, call.text(2));
        }
        List<ListedClient> chosen = ClientFilter.choose(call, true);
        if (chosen == null) {
            return List.of();
        }
        call.reply().integer(chosen.size());
        return chosen;
    }

    private static List<ListedClient> chooseAt(ConnectionCall call, String address) {
        List<ListedClient> chosen = call.clients().stream()
                .filter(client -> client.endpoints().remote().equals(address))
                .toList();
        if (chosen.isEmpty()) {
            call.reply().error(Errors.NO_SUCH_CLIENT);
        } else {
            call.reply().ok();
        }
        return chosen;
    }

    /** Runs the command at a server. */
    static void kill(Call call) {
        boolean others = false;
        for (ListedClient chosen : choose(new ServerCall(call))) {
            Client client = ((ServerClient) chosen).client();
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
