package dev.torc.commands.feature.server;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Options;
import dev.torc.commands.call.environment.Replication;
import dev.torc.commands.feature.maintenance.Maintenance;
import dev.torc.protocol.reply.Errors;

/** FAILOVER [TO host port [FORCE]] [TIMEOUT ms], FAILOVER ABORT. */
final class FailoverCommand {
    private FailoverCommand() {}

    static void failOver(Call call) {
        if (call.server().cluster() != null) {
            throw new CommandException(ServerErrors.FAILOVER_IN_CLUSTER);
        }
        boolean abort = false;
        boolean force = false;
        long timeoutMs = 0;
        String host = "";
        int port = 0;
        for (int i = 1; i < call.count(); i++) {
            int more = call.count() - 1 - i;
            if (call.is(i, "timeout") && more >= 1 && timeoutMs == 0) {
                timeoutMs = Options.requireAtLeast(call, ++i, 1, ServerErrors.FAILOVER_TIMEOUT);
            } else if (call.is(i, "to") && more >= 2 && host.isEmpty()) {
                port = call.requireInt(i + 2);
                host = call.text(i + 1);
                i += 2;
            } else if (call.is(i, "abort")) {
                abort = true;
            } else if (call.is(i, "force")) {
                force = true;
            } else {
                throw new CommandException(Errors.SYNTAX);
            }
        }
        if (!abort) {
            begin(call, host, port, timeoutMs, force);
        } else if (call.count() > 2) {
            call.reply().error(Errors.SYNTAX);
        } else if (call.server().replication().abortFailover()) {
            call.reply().ok();
        } else {
            call.reply().error(ServerErrors.NO_FAILOVER);
        }
    }

    private static void begin(Call call, String host, int port, long timeoutMs, boolean force) {
        Replication replication = call.server().replication();
        if (!replication.failoverState().equals("no-failover")) {
            call.reply().error(Errors.FAILOVER_RUNNING);
        } else if (replication.primary() != null) {
            call.reply().error(ServerErrors.FAILOVER_ON_REPLICA);
        } else if (replication.replicas().isEmpty()) {
            call.reply().error(ServerErrors.FAILOVER_NEEDS_REPLICAS);
        } else if (force && (timeoutMs == 0 || host.isEmpty())) {
            call.reply().error(ServerErrors.FAILOVER_FORCE);
        } else {
            Maintenance.of(call.server()).keep(call.client());
            call.reply().okOrError(replication.failOver(host, port, timeoutMs, force));
        }
    }
}
