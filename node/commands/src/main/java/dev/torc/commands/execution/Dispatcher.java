package dev.torc.commands.execution;

import dev.torc.commands.call.AdmissionCheck.Context;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandHandler;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Locking;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.Verdict;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.HostedClient;
import dev.torc.commands.call.client.Transaction;
import dev.torc.commands.call.environment.WriteLog;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.Rejection;
import dev.torc.commands.call.spec.Trait;
import dev.torc.commands.feature.blocking.BlockedCommand;
import dev.torc.commands.feature.blocking.Outcome;
import dev.torc.commands.feature.hosting.HostedSessions;
import dev.torc.commands.feature.stats.CommandStats;
import dev.torc.commands.feature.stats.KeySampler;
import dev.torc.protocol.reply.ErrorKind;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Reply;
import dev.torc.store.SsdTier;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Finds a command by its name, asks {@link Admission} whether it may run, and has {@link Execution} run it. One per
 * event loop.
 */
public final class Dispatcher {
    private final ServerState server;
    private final CommandRegistry registry;
    private final Call call;
    private final Reply reply;
    private final MemoryCheck memory;
    private final Admission admission;
    private final Execution execution;
    private final Transactions transactions;
    private final KeyWaits waits;
    private final FastPath fastPath;

    /**
     * @param stats this loop's counters
     * @param log this loop's view of the journal
     */
    public Dispatcher(ServerState server, Call call, CommandStats stats, WriteLog log) {
        this.server = server;
        this.registry = server.commands();
        this.call = call;
        this.reply = call.reply();
        this.admission = Admission.of(call);
        this.execution = new Execution(server, call, stats, log);
        this.transactions = new Transactions(server, call, log, execution);
        new CrossShardCommands(call, log, transactions).install();
        this.waits = new KeyWaits(server, call, execution);
        this.fastPath = new FastPath(call.server());
        Demand demand = new Demand(call);
        ServerChecks state = new ServerChecks(server, demand, log);
        this.memory = new MemoryCheck(server, demand, state);
        ScriptRules script = new ScriptRules(call, execution, state, memory);
        AdmissionOrder.install(call, demand, state, memory, script);
        call.waits(waits);
        call.inner(new ScriptedCommands(call, execution, script));
    }

    /** Returns the command or subcommand that the call's arguments name, or null. */
    public @Nullable CommandSpec resolve() {
        return registry.table().resolve(call);
    }

    /** Whether {@link #run} needs the hash of the command's key, so that it is worth computing it ahead. */
    public boolean hasOneKey(CommandSpec spec) {
        return registry.locking(spec) == Locking.KEY && spec.allowsArguments(call.count());
    }

    /** Begins a batch of one client's commands, which {@link #runInBatch} runs one after the other. */
    public void beginBatch() {
        fastPath.close();
    }

    /**
     * Runs a command like {@link #run}, on the {@link FastPath} if that is open for it.
     *
     * @param bytes the size of its request
     */
    public void runInBatch(Client client, @Nullable CommandSpec spec, long hash, int bytes, long nowMs) {
        if (spec == null
                || !fastPath.isOpenFor(spec)
                || !spec.allowsArguments(call.count())
                || bytes >= KeySampler.LARGE_REQUEST
                || client.isKilled()) {
            run(client, spec, hash, nowMs);
            return;
        }
        execution.begin();
        client.sent(spec);
        call.begin(client, spec, nowMs);
        Verdict verdict = admission.ask(fastPath.checksFor(spec), hash, Context.COMMAND);
        if (verdict instanceof Verdict.Run) {
            if (registry.isShort(spec)) {
                execution.runShort(spec, hash);
            } else {
                runTimed(spec, Objects.requireNonNull(registry.handler(spec)), hash, nowMs);
            }
        }
        finish(client, verdict, nowMs);
    }

    /**
     * Runs the call's command, and writes its reply or an error.
     *
     * @param spec what {@link #resolve} returned
     * @param hash the hash of its key; only used if {@link #hasOneKey}
     */
    public void run(Client client, @Nullable CommandSpec spec, long hash, long nowMs) {
        if (client.isKilled()) {
            client.closeAfterReply(true);
            return;
        }
        execution.begin();
        Client.ReplyMode mode = client.replyMode();
        if (mode != Client.ReplyMode.ON) {
            reply.output().suppress();
            reply.takeMutedUncertainty(); // an output that has overflowed discards errors too
        }
        CommandHandler handler = spec == null ? null : registry.handler(spec);
        client.sent(spec);
        if (spec == null && isHttp()) {
            server.log()
                    .warn(
                            "possible attack: an HTTP request came from {}",
                            client.connection().remoteAddress());
            client.closeAfterReply(true);
            client.connection().kill();
        } else if (spec == null || handler == null) {
            if (client.transaction() != null) {
                client.transaction().abort();
            }
            execution.reject(
                    spec == null ? Rejection.unknown(registry.table(), call) : Rejection.wrongArity(spec), spec);
            client.ran(nowMs);
        } else {
            call.begin(client, spec, nowMs);
            if (!finish(client, admitAndRun(client, spec, handler, hash, nowMs), nowMs)) {
                reply.output().resume();
                return;
            }
        }
        if (mode != Client.ReplyMode.ON || client.replyMode() != Client.ReplyMode.ON) {
            nextReplyMode(client, mode);
        }
    }

    private Verdict admitAndRun(Client client, CommandSpec spec, CommandHandler handler, long hash, long nowMs) {
        Transaction transaction = client.transaction();
        boolean mayRepeat = registry.usesOnlyKeys(spec);
        if (!mayRepeat) {
            fastPath.close();
        }
        if (transaction == null && client.admitted()) {
            execution.run(spec, handler, hash, nowMs);
            return Verdict.RUN;
        }
        boolean isBroadcast = AllShardsCommand.isNeeded(call);
        Verdict verdict = admission.check(hash, isBroadcast ? Context.BROADCAST : Context.COMMAND);
        if (!(verdict instanceof Verdict.Run)) {
            return verdict;
        }
        if (isBroadcast) {
            execution.runOnAllShards();
        } else if (transaction != null && transactions.isQueued(spec)) {
            transactions.queue(transaction, hash);
        } else {
            if (mayRepeat && client.replyMode() == Client.ReplyMode.ON && execution.isUnwatched()) {
                fastPath.openFor(spec, admission);
            }
            runTimed(spec, handler, hash, nowMs);
        }
        return verdict;
    }

    private void runTimed(CommandSpec spec, CommandHandler handler, long hash, long nowMs) {
        execution.run(spec, handler, hash, nowMs);
        if (execution.tookLong()) {
            fastPath.close();
        }
    }

    /** Ends the call's command. Returns false if it is postponed, and comes again. */
    private boolean finish(Client client, Verdict verdict, long nowMs) {
        memory.release();
        if (verdict instanceof Verdict.Refuse refusal) {
            if (!refuse(client, refusal)) {
                return false;
            }
        } else if (verdict instanceof Verdict.Wait || client.postponed()) {
            return false;
        }
        client.ran(nowMs);
        return true;
    }

    /** Returns false if the client gets no error, because its session will retry the command. */
    private boolean refuse(Client client, Verdict.Refuse refusal) {
        if (refusal.isForwardable() && execution.forwarded().answer()) {
            fastPath.close();
            return !client.postponed();
        }
        if (!(client.hosted() instanceof HostedClient hosted)) {
            replyWith(client, refusal);
        } else if (ErrorKind.of(refusal.error()).isHiddenByProxy() && hosted.retryLater()) {
            return false;
        } else {
            if (reply.output().discarding() && ErrorKind.of(refusal.error()).isHiddenByProxy()) {
                client.closeAfterReply(true); // a muted client would not learn that an outage has dropped its command
            }
            replyWith(client, HostedSessions.reword(refusal, hosted, call.spec()));
        }
        return true;
    }

    /** An error while queueing makes EXEC refuse all commands, and an error at EXEC ends the transaction. */
    private void replyWith(Client client, Verdict.Refuse refusal) {
        fastPath.close();
        boolean isExec = call.spec().has(Trait.ENDS_MULTI);
        String error = isExec && !refusal.isRouting()
                ? Errors.execAborted(refusal.error().replaceFirst("^ERR ", ""))
                : refusal.error();
        execution.reject(error, call.spec());
        if (client.transaction() instanceof Transaction transaction) {
            if (isExec) {
                Transactions.endRefused(call);
            } else {
                transaction.abort();
            }
        }
    }

    /**
     * Prepares a command that runs after a postponed one: values that it needs may be on the SSD. The call points at
     * it.
     */
    public void lookAhead(Client client, CommandSpec spec) {
        SsdTier tier = server.keyspace().ssd();
        if (tier != null && client.transaction() == null && spec.allowsArguments(call.count())) {
            SsdPrefetch.of(call).fetchEarly(tier, spec, client);
        }
    }

    /** Whether the client has the right to run the call's command. Runs nothing and replies nothing. */
    public boolean permits(Client client, @Nullable CommandSpec spec, long nowMs) {
        if (spec == null || registry.handler(spec) == null) {
            return false; // rename-command has taken it away
        }
        call.begin(client, spec, nowMs);
        return admission.permits();
    }

    /**
     * Continues a client whose command has waited: writes the reply if there is one by now.
     *
     * @return where in the journal the changes end that the reply shows, if another loop has made them; otherwise
     *     {@link Long#MIN_VALUE}
     */
    public long goOn(Client client, long nowMs) {
        BlockedCommand command = BlockedCommand.of(client);
        Outcome outcome = command == null ? null : command.outcome();
        return command == null || outcome == null ? Long.MIN_VALUE : waits.goOn(client, command, outcome, nowMs);
    }

    /**
     * Ends the waits of this loop's clients whose time is over, or whose keys are on other nodes now. Called every few
     * milliseconds.
     */
    public void endWaits() {
        waits.tick();
    }

    /** Whether a client of this loop waits for keys, so that {@link #endWaits} has to be called in time. */
    public boolean hasWaits() {
        return !waits.isEmpty();
    }

    /** Forgets a client of this loop that has disconnected. */
    public void forget(Client client) {
        BlockedCommand command = BlockedCommand.of(client);
        if (command != null) {
            client.blocked(null);
            waits.forget(command);
        }
        Transactions.end(client);
        client.cancelWaits();
    }

    /**
     * Whether an HTTP request has come, by which a web page may attack the server (cross-protocol scripting). Redis
     * closes such connections too.
     */
    private boolean isHttp() {
        return call.is(0, "post") || call.is(0, "host:");
    }

    private void nextReplyMode(Client client, Client.ReplyMode before) {
        Client.ReplyMode now = client.replyMode();
        if (now == Client.ReplyMode.SKIP_NEXT) {
            client.replyMode(Client.ReplyMode.SKIP);
        } else if (now == Client.ReplyMode.SKIP && before == Client.ReplyMode.SKIP) {
            client.replyMode(Client.ReplyMode.ON);
        }
        if (before != Client.ReplyMode.ON && reply.takeMutedUncertainty()) {
            client.closeAfterReply(true); // the only way to tell a muted client that its write may be lost
        }
        reply.output().resume();
    }

    /** Records the time of a batch with one command, unless the command was timed by itself. */
    public void ranAlone(long elapsedNs) {
        execution.ranAlone(elapsedNs);
    }
}
