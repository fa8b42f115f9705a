package dev.torc.commands.execution;

import dev.torc.commands.call.AdmissionCheck.Context;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.Verdict;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.environment.Replication;
import dev.torc.commands.call.spec.CommandFlag;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.Rejection;
import dev.torc.commands.call.spec.Trait;
import dev.torc.protocol.reply.Errors;

/** The admission checks that depend on the state of the client's connection. */
final class ClientChecks {
    private ClientChecks() {}

    /** Checks the number of arguments, the login, and whether MULTI can queue the command. */
    static Verdict request(Call call, long hash, Context context) {
        CommandSpec spec = call.spec();
        if (!spec.allowsArguments(call.count())) {
            return Verdict.refuse(Rejection.wrongArity(spec));
        }
        if (!call.client().authenticated() && !spec.isNoAuth() && call.server().requiresPassword()) {
            return Verdict.refuse(Errors.NO_AUTH);
        }
        return call.client().transaction() != null && (spec.has(CommandFlag.NO_MULTI) || context == Context.BROADCAST)
                ? Verdict.refuse(Errors.NOT_INSIDE_MULTI)
                : Verdict.RUN_REPEATS;
    }

    /** Sends a client from a standalone replica to its primary. During FAILOVER it waits until that server leads. */
    static Verdict redirect(Call call, long hash, Context context) {
        ServerState server = call.server();
        Client client = call.client();
        CommandSpec spec = call.spec();
        boolean needsPrimary = client.followsRedirects()
                && server.cluster() == null
                && (spec.isWrite() || spec.isReadonly() && !client.readOnly());
        Replication.Primary primary = needsPrimary ? server.replication().primary() : null;
        if (primary == null) {
            return Verdict.RUN_REPEATS;
        }
        boolean switching = !server.replication().failoverState().equals("no-failover");
        return switching && server.pause().holds(client, spec, true, call.nowMs())
                ? Verdict.WAIT
                : new Verdict.Refuse("REDIRECT " + primary.host() + ":" + primary.port(), true);
    }

    /** Restricts MONITOR clients, and RESP2 subscribers, which can tell only some replies from messages. */
    static Verdict mode(Call call, long hash, Context context) {
        Client client = call.client();
        CommandSpec spec = call.spec();
        boolean isSubscriber = client.subscribed() && client.protocol() == 2;
        if (isSubscriber && !spec.changesSubscriptions() && !spec.has(Trait.WHILE_SUBSCRIBED)) {
            return Verdict.refuse(Errors.notWhileSubscribed(spec.fullName()));
        }
        return client.monitor() && (spec.isWrite() || spec.isReadonly())
                ? Verdict.refuse(Errors.WATCHER_AND_KEYS)
                : Verdict.RUN_REPEATS;
    }
}
