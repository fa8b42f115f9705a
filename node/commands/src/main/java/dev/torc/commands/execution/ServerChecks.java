package dev.torc.commands.execution;

import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.AdmissionCheck.Context;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.ScriptFlag;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.Verdict;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Wait;
import dev.torc.commands.call.environment.WriteLog;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.Trait;
import dev.torc.protocol.reply.ErrorKind;
import dev.torc.protocol.reply.Errors;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The admission checks that depend on the server's role, disk and pauses. One per event loop. */
final class ServerChecks {
    private final ServerState server;
    private final Demand demand;
    private final WriteLog log;

    /** PING, which is refused like a write when the disk fails, so that monitoring notices. */
    private final @Nullable CommandSpec ping;

    /** SET and GET. A script is refused whenever the server's state forbids the one that it resembles. */
    private final @Nullable CommandSpec anyWrite;

    private final @Nullable CommandSpec anyRead;

    ServerChecks(ServerState server, Demand demand, WriteLog log) {
        this.server = server;
        this.demand = demand;
        this.log = log;
        this.ping = server.commands().table().own("ping");
        this.anyWrite = server.commands().table().own("set");
        this.anyRead = server.commands().table().own("get");
    }

    /** Returns a check that holds commands while their shard changes primaries, before they can evict or be refused. */
    AdmissionCheck failover() {
        return new AdmissionCheck() {
            @Override
            public boolean isOn() {
                return server.cluster() != null;
            }

            @Override
            public Verdict check(Call call, long hash, Context context) {
                return pause(call, hash, context);
            }
        };
    }

    /** Refuses a command, unless the reason is a failover that began after the {@link #failover} check. */
    Verdict refuseUnlessFailingOver(Call call, Context context, String error) {
        return context.mayWait() && server.cluster() != null && isPaused(call) ? Verdict.WAIT : Verdict.refuse(error);
    }

    Verdict diskAndRole(Call call, long hash, Context context) {
        CommandSpec spec = server.commands().isScript(call.spec())
                ? resembledByScript(call)
                : call.spec().has(Trait.CROSS_SHARD) ? demand.strictest() : call.spec();
        String error = spec.isWrite() || spec == ping ? server.persistence().writeRefusal() : null;
        if (error == null) {
            error = server.replication().refusal(spec, call.nowMs());
        }
        if (error == null && server.cluster() != null && server.commands().writesUndeclared(call)) {
            error = outageOfWrites(call);
        }
        if (error == null && !spec.isLoading() && server.persistence().loading() != null) {
            error = Errors.LOADING.text();
        }
        return error == null ? Verdict.RUN_REPEATS : refuseUnlessFailingOver(call, context, error);
    }

    /** Refuses a script before it starts, because nobody can retry it after an error halfway through. */
    private @Nullable String outageOfWrites(Call call) {
        String error = anyWrite == null ? null : server.replication().refusal(anyWrite, call.nowMs());
        return error != null && ErrorKind.of(error) == ErrorKind.UNAVAILABLE ? error : null;
    }

    private CommandSpec resembledByScript(Call call) {
        CommandSpec script = call.spec();
        Set<ScriptFlag> flags = server.commands().scriptFlags(script, call);
        if (flags != null && !flags.contains(ScriptFlag.NO_WRITES)) {
            return Objects.requireNonNullElse(anyWrite, script);
        }
        return flags != null && flags.contains(ScriptFlag.ALLOW_STALE)
                ? script
                : Objects.requireNonNullElse(anyRead, script);
    }

    Verdict pause(Call call, long hash, Context context) {
        return isPaused(call) ? Verdict.WAIT : Verdict.RUN_REPEATS; // a new pause closes the fast path
    }

    /** Whether a pause holds the command. If so, its client is postponed. */
    private boolean isPaused(Call call) {
        return server.pause().isOn(call.nowMs())
                && server.pause().holds(call.client(), demand.strictest(), demand.writes(), call.nowMs());
    }

    /** Holds a write until there is room for it in the journal, and in the buffer of a running snapshot. */
    Verdict journal(Call call, long hash, Context context) {
        if (!demand.writes() || log.isOff()) {
            return Verdict.RUN_REPEATS;
        }
        long bytes = demand.journalBytes();
        return log.hasRoomFor(bytes) ? Verdict.RUN : awaitJournal(call.client(), bytes);
    }

    private Verdict awaitJournal(Client client, long bytes) {
        if (log.isComplete()) {
            client.closeAfterReply(true); // without a reply, which would not be true after the restart
            return Verdict.WAIT;
        }
        Wait<?> wait = server.waitingForRoom().add(client);
        return log.hasRoomFor(bytes) && wait.takeBack() ? Verdict.RUN : Verdict.WAIT;
    }
}
