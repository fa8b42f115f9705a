package dev.torc.commands.feature.users;

import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Verdict;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.protocol.reply.Errors;

/**
 * TORC AS: a proxy has checked its client's password and continues as that client's user. The server then checks each
 * command as if the client were connected to it. Only users with the right to create users may do this. A replica adds
 * FETCH, which refuses any command or transaction whose script tries to write.
 */
final class ProxiedUser {
    private ProxiedUser() {}

    static void begin(Call call) {
        Client client = call.client();
        boolean isFetching = call.count() == 4 && call.is(3, "fetch");
        if (call.count() > 3 && !isFetching) {
            throw new CommandException(Errors.SYNTAX);
        }
        CommandSpec needed = call.server().commands().table().lookupFullName("acl|setuser");
        if (needed == null
                || Users.of(call.server()).isApplication(client)
                || new PermissionCheck(call.server(), unlogged -> "")
                                .verdictOn(needed, call, AdmissionCheck.Context.QUESTION)
                        instanceof Verdict.Refuse) {
            throw new CommandException("NOPERM only a user that may run ACL SETUSER may act as another one");
        }
        if (!Users.of(call.server()).become(client, call.text(2))) {
            throw new CommandException("ERR User '" + call.text(2) + "' not found");
        }
        client.proxied(true);
        client.fetching(isFetching);
        call.reply().ok();
    }
}
