package dev.torc.commands.execution;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandHandler;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Locking;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Transaction;
import dev.torc.commands.call.environment.WriteLog;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.Rejection;
import dev.torc.commands.feature.blocking.BlockedCommand;
import dev.torc.commands.feature.blocking.Outcome;
import dev.torc.commands.feature.stats.CommandStats;
import dev.torc.commands.feature.stats.KeySampler;
import dev.torc.protocol.reply.Reply;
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
    private final Checks checks;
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
        this.checks = new Checks(server, call);
        this.execution = new Execution(server, call, stats, log);
        this.transactions = new Transactions(server, call, log, execution, checks);
        this.admission = new Admission(server, call, stats, log, transactions, checks);
        this.waits = new KeyWaits(server, call, execution, admission);
        this.fastPath = new FastPath(registry);
        call.waits(waits);
        call.inner(new ScriptedCommands(
                call, execution, admission, new ScriptAdmission(call, execution, admission, checks)));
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
     * @param isLast whether the batch ends with it
     */
    public void runInBatch(
            Client client, @Nullable CommandSpec spec, long hash, int bytes, boolean isLast, long nowMs) {
        if (spec != null
                && fastPath.isOpenFor(spec)
                && spec.allowsArguments(call.count())
                && bytes < KeySampler.LARGE_REQUEST
                && !client.isKilled()) {
            execution.begin();
            call.begin(client, spec, nowMs);
            if (checks.allowOnFastPath(client, spec) && admission.allowsAgain(client, spec, hash, bytes, nowMs)) {
                client.sent(spec);
                execution.runShort(spec, hash);
                if (!client.postponed()) {
                    client.ran(nowMs);
                }
                return;
            }
        }
        runAndOpen(client, spec, hash, isLast, nowMs);
    }

    private void runAndOpen(Client client, @Nullable CommandSpec spec, long hash, boolean isLast, long nowMs) {
        boolean isUsual = client.replyMode() == Client.ReplyMode.ON && !client.admitted();
        boolean hasRun = run(client, spec, hash, nowMs);
        if (isLast || spec == null || !hasRun || !registry.isShort(spec)) {
            fastPath.close();
        } else if (isUsual && execution.isUnwatched()) {
            checks.openFastPath(client);
            fastPath.openFor(spec);
        }
    }

    /**
     * Runs the call's command, and writes its reply or an error.
     *
     * @param spec what {@link #resolve} returned
     * @param hash the hash of its key; only used if {@link #hasOneKey}
     * @return whether the command was allowed and has run
     */
    public boolean run(Client client, @Nullable CommandSpec spec, long hash, long nowMs) {
        if (client.isKilled()) {
            client.closeAfterReply(true);
            return false;
        }
        execution.begin();
        boolean hasRun = false;
        Client.ReplyMode mode = client.replyMode();
        if (mode != Client.ReplyMode.ON) {
            reply.output().suppress();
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
            admission.reject(
                    spec == null ? Rejection.unknown(registry.table(), call) : Rejection.wrongArity(spec), spec);
        } else {
            call.begin(client, spec, nowMs);
            Transaction transaction = client.transaction();
            Admission.Verdict verdict;
            if (transaction != null) {
                verdict = checkInMulti(client, transaction, spec, hash, nowMs);
            } else {
                verdict = client.admitted() ? Admission.Verdict.RUN : admission.check(client, spec, hash, nowMs);
            }
            if (verdict == Admission.Verdict.RUN) {
                if (transaction != null && transactions.isQueued(spec)) {
                    transactions.queue(transaction, hash);
                } else {
                    execution.run(spec, handler, hash, nowMs);
                    hasRun = true;
                }
            }
            admission.releaseRoom();
            if (verdict == Admission.Verdict.POSTPONED || client.postponed()) {
                reply.output().resume();
                return false;
            }
            client.ran(nowMs);
        }
        if (mode != Client.ReplyMode.ON || client.replyMode() != Client.ReplyMode.ON) {
            nextReplyMode(client, mode);
        }
        return hasRun;
    }

    /**
     * Prepares a command that runs after a postponed one: values that it needs may be on the SSD. The call points at
     * it.
     */
    public void lookAhead(Client client, CommandSpec spec) {
        if (client.transaction() == null) {
            admission.fetchEarly(spec, client);
        }
    }

    /** Whether the client has the right to run the call's command. Runs nothing and replies nothing. */
    public boolean permits(Client client, @Nullable CommandSpec spec, long nowMs) {
        if (spec == null || registry.handler(spec) == null) {
            return false; // rename-command has taken it away
        }
        call.begin(client, spec, nowMs);
        return admission.permits(client, spec);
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
     * Checks a command inside MULTI. An error while queueing makes EXEC refuse all commands; an error at EXEC ends the
     * transaction.
     */
    private Admission.Verdict checkInMulti(
            Client client, Transaction transaction, CommandSpec spec, long hash, long nowMs) {
        boolean exec = transactions.isExec(spec);
        Admission.Verdict verdict = exec && !transaction.isAborted() && spec.allowsArguments(call.count())
                ? admission.checkExec(client, transaction, spec, nowMs)
                : admission.check(client, spec, hash, nowMs);
        if (verdict == Admission.Verdict.REFUSED) {
            if (exec) {
                Transactions.end(client);
            } else {
                transaction.abort();
            }
        }
        return verdict;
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
        reply.output().resume();
    }

    /** Records the time of a batch with one command, unless the command was timed by itself. */
    public void ranAlone(long elapsedNs) {
        execution.ranAlone(elapsedNs);
    }
}
