package dev.torc.commands.feature.pubsub;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.MailBudget;
import dev.torc.commands.call.client.WaitingClients;
import dev.torc.commands.call.state.StateKey;

/** Makes publishers wait while event loops are behind with delivering messages. From any thread. */
public final class Publishers {
    private static final StateKey<ServerState, Publishers> KEY = new StateKey<>(server -> {
        Publishers made = new Publishers(server.mail());
        server.whenForgotten(made.waiting::forget);
        return made;
    });

    private final WaitingClients waiting = new WaitingClients();
    private final MailBudget mail;

    private Publishers(MailBudget mail) {
        this.mail = mail;
        mail.whenRelieved(waiting::release);
    }

    public static Publishers of(ServerState server) {
        return server.states().get(KEY);
    }

    /**
     * Whether a client may publish now.
     *
     * @return false if the client is postponed; its command comes again
     */
    public boolean admit(Client client) {
        if (!mail.isBehind() || client.inExec()) {
            return true;
        }
        waiting.add(client);
        return !mail.isBehind() && waiting.takeBack(client);
    }
}
