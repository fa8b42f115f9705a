package dev.torc.commands.feature.server;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.ClusterChange;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Locking;
import dev.torc.commands.call.Options;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Wait;
import dev.torc.commands.call.environment.ServerProcess;
import dev.torc.commands.call.environment.ServerProcess.ShutdownRequest;
import dev.torc.commands.feature.caching.PatternInvalidations;
import dev.torc.commands.feature.cluster.LocalReads;
import dev.torc.commands.feature.search.StoredIndexes;
import dev.torc.commands.feature.stats.Monitors;
import dev.torc.protocol.reply.Errors;

/** Commands on the server as a whole: FLUSHALL, SWAPDB, MONITOR, SHUTDOWN and so on. */
public final class ControlCommands {
    private ControlCommands() {}

    public static void register(CommandRegistry.Builder commands) {
        commands.on("flushdb", Locking.ALL, ClusterChange.around(call -> flush(call, call.db(), call.db())))
                .on("flushall", Locking.ALL, ClusterChange.around(ControlCommands::flushAll))
                .on("swapdb", Locking.ALL, ControlCommands::swap)
                .on("monitor", ControlCommands::monitor)
                .on("shutdown", ControlCommands::shutdown)
                .on("debug", DebugCommand::debug)
                .waitOnlyIf(DebugCommand::reloads, "debug");
    }

    private static void flushAll(Call call) {
        flush(call, 0, call.keyspace().databases() - 1);
        call.server().persistence().flushed();
    }

    /** Empties databases. With database 0 the search indexes go, as in Redis. */
    private static void flush(Call call, int first, int last) {
        // SYNC and ASYNC are the same here: memory is always freed in slices behind the command.
        if (call.count() > 2 || call.count() == 2 && !call.is(1, "async") && !call.is(1, "sync")) {
            throw new CommandException(Errors.SYNTAX);
        }
        if (first == StoredIndexes.DB) {
            StoredIndexes.of(call.server()).flush(call);
        } else {
            call.keyspace().flush(first);
            call.reply().ok();
        }
        for (int db = first + 1; db <= last; db++) {
            call.keyspace().flush(db);
        }
    }

    private static void swap(Call call) {
        if (call.showsCluster()) {
            throw new CommandException(Errors.notInCluster("SWAPDB"));
        }
        long a = Options.between(call, 1, Integer.MIN_VALUE, Integer.MAX_VALUE, ServerErrors.BAD_FIRST_DB);
        long b = Options.between(call, 2, Integer.MIN_VALUE, Integer.MAX_VALUE, ServerErrors.BAD_SECOND_DB);
        long databases = call.keyspace().databases();
        if (a < 0 || b < 0 || a >= databases || b >= databases) {
            throw new CommandException(Errors.DB_OUT_OF_RANGE);
        }
        if (call.server().areApart((int) a, (int) b)) {
            throw new CommandException(Errors.CROSS_SLOT);
        }
        if (a != b) {
            call.keyspace().swap((int) a, (int) b);
            PatternInvalidations.of(call.server()).swap((int) a, (int) b);
        }
        call.reply().ok();
    }

    private static void monitor(Call call) {
        if (call.client().inExec()) {
            throw new CommandException("ERR MONITOR isn't allowed for DENY BLOCKING client");
        }
        if (call.client().monitor()) {
            return; // without a reply, as in Redis
        }
        if (LocalReads.of(call.server()).suspendFor(call.client())) {
            Monitors.of(call.server()).add(call.client());
            call.reply().ok();
        }
    }

    private static void shutdown(Call call) {
        boolean save = false;
        boolean noSave = false;
        boolean now = false;
        boolean force = false;
        boolean abort = false;
        for (int i = 1; i < call.count(); i++) {
            if (call.is(i, "nosave")) {
                noSave = true;
            } else if (call.is(i, "save")) {
                save = true;
            } else if (call.is(i, "now")) {
                now = true;
            } else if (call.is(i, "force")) {
                force = true;
            } else if (call.is(i, "abort")) {
                abort = true;
            } else {
                throw new CommandException(Errors.SYNTAX);
            }
        }
        if (abort && call.count() > 2 || save && noSave) {
            call.reply().error(Errors.SYNTAX);
        } else if (abort) {
            if (call.server().process().abortShutdown()) {
                call.reply().ok();
            } else {
                call.reply().error(ServerErrors.NO_SHUTDOWN);
            }
        } else {
            shutDown(call, new ShutdownRequest(save, noSave, now, force));
        }
    }

    private static void shutDown(Call call, ShutdownRequest request) {
        ServerProcess process = call.server().process();
        Client client = call.client();
        boolean waits = Wait.find(client, request) != null || !request.now() && process.delaysShutdown();
        Boolean ends = waits
                ? Wait.<Boolean>ask(client, request, wait -> process.shutdownLater(request, wait.skipChecks()::answer))
                : Boolean.valueOf(process.shutdown(request));
        if (ends == null) {
            return;
        }
        if (ends) {
            client.closeAfterReply(true);
        } else {
            call.reply().error(ServerErrors.SHUTDOWN_FAILED);
        }
    }
}
