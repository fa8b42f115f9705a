package dev.torc.commands.feature.pubsub;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.MailBudget;
import dev.torc.commands.call.client.Wait;
import dev.torc.commands.call.client.WaitList;
import dev.torc.commands.call.state.StateKey;

/** Makes publishers wait while event loops are behind with delivering messages. From any thread. */
public final class Publishers {
    private static final StateKey<ServerState, Publishers> KEY =
            new StateKey<>(server -> new Publishers(server.mail()));

    private final WaitList waiting = new WaitList();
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
        Wait<?> wait = waiting.add(client);
        return !mail.isBehind() && wait.takeBack();
    }
}
