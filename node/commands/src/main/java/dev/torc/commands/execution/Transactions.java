package dev.torc.commands.execution;

import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Locking;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.Verdict;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.KeptRequest;
import dev.torc.commands.call.client.Transaction;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.WriteLog;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.Trait;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.blocking.LockSet;
import dev.torc.commands.feature.blocking.WatchGate;
import dev.torc.commands.feature.blocking.WatchedKeys;
import dev.torc.commands.feature.combinations.CombinationChecks;
import dev.torc.commands.feature.crossshard.Reservations;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Output;
import dev.torc.protocol.reply.Reply;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.notes.OpenTransaction.Part;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * MULTI, EXEC, DISCARD, WATCH and UNWATCH. One per event loop.
 *
 * <p>EXEC locks the partitions of all its commands and of the watched keys. If no watched key has changed, it runs the
 * commands under these locks. So nobody sees a part of the transaction, and its changes are one group of the journal.
 *
 * <p>EXEC locks once, and releases nothing before the end. A command that waits for other threads (CONFIG SET, DEBUG
 * RELOAD ...) runs before or after that, because those threads may need a partition. {@link TransactionPlan} says when.
 */
public final class Transactions {
    private static final StateKey<Call, Transactions> KEY = new StateKey<>();
    private static final Gate OPEN = () -> true;

    private final ServerState server;
    private final CommandRegistry registry;
    private final Call call;
    private final WriteLog log;
    private final Execution execution;
    private final Admission admission;
    private final TransactionPlan plan;
    private final Reservations reservations;
    private final AdmissionCheck combinations;
    private final Ending exec = this::exec;
    private boolean isRunningPart;

    /** Whether a command of the current transaction has run. */
    private boolean hasStarted;

    /** Whether the watches outlast the command that ends MULTI: a cross-shard step that has not committed. */
    private boolean keepsWatches;

    public Transactions(ServerState server, Call call, WriteLog log, Execution execution) {
        this.admission = Admission.of(call);
        this.server = server;
        this.registry = server.commands();
        this.call = call;
        this.log = log;
        this.execution = execution;
        this.plan = new TransactionPlan(call);
        this.reservations = Reservations.of(server);
        this.combinations = CombinationChecks.ofCommands(call);
        call.states().set(KEY, this);
    }

    static void register(CommandRegistry.Builder commands) {
        commands.on("multi", call -> of(call).multi())
                .on("exec", call -> of(call).exec())
                .on("discard", call -> of(call).discard())
                .on("watch", Locking.KEYS, call -> of(call).watch())
                .on("unwatch", call -> of(call).unwatch());
    }

    /** Returns the object of an event loop. */
    static Transactions of(Call call) {
        return call.states().get(KEY);
    }

    /** Forgets the queued commands and watched keys of a client. Locks as it goes. */
    static void end(Client client) {
        client.endTransaction();
        WatchedKeys.forget(client);
    }

    /** Ends the transaction of a refused EXEC. A cross-shard step keeps its watches, because the proxy may retry. */
    static void endRefused(Call call) {
        if (call.spec().has(Trait.CROSS_SHARD)) {
            call.client().endTransaction();
        } else {
            end(call.client());
        }
    }

    /** Whether MULTI queues a command. */
    boolean isQueued(CommandSpec spec) {
        return !spec.has(Trait.NOT_QUEUED);
    }

    /** @param hash the hash of the command's key, if it has exactly one */
    void queue(Transaction transaction, long hash) {
        if (!transaction.isAborted() && !transaction.add(call, call.spec(), hash)) {
            transaction.abort();
            call.reply().error(Errors.TRANSACTION_TOO_LARGE);
            return;
        }
        call.reply().queued();
    }

    /** Shows a check each command that EXEC would run, and returns its first objection. */
    Verdict checkQueued(AdmissionCheck check) {
        Transaction transaction = call.client().transaction();
        Verdict verdict = Verdict.RUN;
        if (transaction != null && !transaction.isAborted()) {
            Call.Request outer = call.request();
            for (long at = transaction.first(); at != 0 && verdict instanceof Verdict.Run; at = KeptRequest.next(at)) {
                pointAt(call.client(), at, call.nowMs());
                verdict = check.check(call, KeptRequest.keyHash(at), AdmissionCheck.Context.QUEUED);
            }
            call.request(outer);
        }
        return verdict;
    }

    // ---- the commands

    void multi() {
        Client client = call.client();
        if (client.transaction() != null) {
            call.reply().error(Errors.NESTED_MULTI);
            return;
        }
        client.transaction(new Transaction(client.connection().memory()));
        call.reply().ok();
    }

    void discard() {
        Client client = call.client();
        if (client.transaction() == null) {
            call.reply().error(Errors.DISCARD_WITHOUT_MULTI);
            return;
        }
        end(client);
        call.reply().ok();
    }

    /** Watches the keys of the call, whose partitions are locked. */
    void watch() {
        Client client = call.client();
        if (client.transaction() != null) {
            call.reply().error(Errors.WATCH_INSIDE_MULTI);
            return;
        }
        if (!(WatchGate.of(server).enter(call) instanceof WatchedKeys watched)) {
            return;
        }
        for (int i = 1; i < call.count(); i++) {
            Key key = call.key(i);
            if (!watched.add(call.partition(key), call.db(), key.hash(), call.bytes(i), call.nowMs())) {
                call.reply().error(Errors.TOO_MANY_WATCHED);
                return;
            }
        }
        call.reply().ok();
    }

    void unwatch() {
        WatchedKeys.forget(call.client());
        call.reply().ok();
    }

    void exec() {
        endMulti(exec);
    }

    /** What a command that ends MULTI does with the transaction. */
    @FunctionalInterface
    interface Ending {
        /** Replies, or postpones the client without having run anything. The {@link #plan} is made. */
        void run(Transaction transaction, @Nullable WatchedKeys watched);
    }

    /** Runs under a transaction's locks and in its journal group, if no watched key has changed. */
    @FunctionalInterface
    interface Gate {
        /** Returns whether the commands run now. If not, it has replied or postponed the client. */
        boolean opens();
    }

    /** Takes the client's transaction and watched keys, and gives them back if the client is postponed. */
    void endMulti(Ending ending) {
        Client client = call.client();
        Transaction transaction = client.transaction();
        if (transaction == null) {
            call.reply().error(Errors.EXEC_WITHOUT_MULTI);
        } else if (transaction.isAborted()) {
            endRefused(call);
            call.reply().error(Errors.EXEC_ABORTED);
        } else {
            client.transaction(null);
            hasStarted = false;
            keepsWatches = call.spec().has(Trait.CROSS_SHARD);
            WatchedKeys watched = WatchedKeys.take(client); // the transaction's own changes do not matter
            try {
                planAndEnd(transaction, watched, ending);
            } finally {
                if (client.postponed() && !hasStarted) {
                    client.transaction(transaction);
                    keepsWatches = true;
                } else {
                    transaction.free();
                }
                if (watched != null && keepsWatches) {
                    watched.giveBack(client);
                } else if (watched != null) {
                    watched.forget();
                }
            }
        }
    }

    private void planAndEnd(Transaction transaction, @Nullable WatchedKeys watched, Ending ending) {
        Client client = call.client();
        Call.Request outer = call.request();
        client.inExec(true);
        call.watching(watched != null);
        try {
            String refusal = plan.make(transaction, watched);
            if (refusal == null) {
                ending.run(transaction, watched);
            } else {
                call.reply().error(Errors.execAborted(refusal));
            }
        } finally {
            client.inExec(false);
            call.watching(false);
            call.request(outer);
            plan.forgetMoved();
        }
    }

    TransactionPlan plan() {
        return plan;
    }

    private void exec(Transaction transaction, @Nullable WatchedKeys watched) {
        if (plan.runsAhead(transaction) && plan.begin() != plan.end() && reservations.arePossible()) {
            reservations.runWithoutAny(call, () -> run(transaction, watched, OPEN));
        } else {
            run(transaction, watched, OPEN);
        }
    }

    /**
     * Runs the commands of a prepared part that other shards have committed, as of the time at which it was prepared.
     * They were admitted then, and its keys are reserved for them.
     */
    void runPart(Transaction commands, Part part, Gate gate) {
        Client client = call.client();
        long nowMs = call.nowMs();
        call.begin(client, call.spec(), part.createdMs());
        isRunningPart = true;
        try {
            planAndEnd(commands, null, (_, _) -> {
                plan.locks().add(SlotSet.firstHash(part.slot()));
                call.watching(true); // the part is no fill, and may depend on what the client has read
                run(commands, null, gate);
            });
        } finally {
            isRunningPart = false;
            call.begin(client, call.spec(), nowMs);
        }
    }

    boolean isRunningPart() {
        return isRunningPart;
    }

    /** Runs the planned transaction. */
    void run(Transaction transaction, @Nullable WatchedKeys watched, Gate gate) {
        Client client = call.client();
        long nowMs = call.nowMs();
        boolean runsAhead = plan.runsAhead(transaction);
        if (runsAhead) {
            call.reply().array(transaction.count());
        }
        runInOrder(client, transaction.first(), plan.begin(), nowMs);
        List<MovedCommand> moved = plan.moved();
        for (int i = 0; i < moved.size(); i++) {
            if (moved.get(i).runsAhead()) {
                runMoved(client, moved.get(i), nowMs);
            }
        }
        if (!runLockedPart(transaction, watched, gate, runsAhead, nowMs)) {
            return;
        }
        client.lastWrite(log.endPosition());
        for (int i = 0; i < moved.size(); i++) {
            if (!moved.get(i).runsAhead() && moved.get(i).hasPlace()) {
                runMoved(client, moved.get(i), nowMs);
            }
        }
        runInOrder(client, plan.end(), 0, nowMs);
    }

    /**
     * Returns false if the commands have not run.
     *
     * @param hasBegun whether the reply has begun, because commands have run ahead. No keys are watched or reserved
     */
    private boolean runLockedPart(
            Transaction transaction, @Nullable WatchedKeys watched, Gate gate, boolean hasBegun, long nowMs) {
        Client client = call.client();
        LockSet locks = plan.locks();
        execution.ready().lock(locks);
        execution.hold(locks);
        try {
            if (client.isKilled() || !hasBegun && isReserved(transaction, watched)) {
                return false;
            }
            if (watched != null && (watched.isChanged(nowMs) || hasLeft(watched))) {
                if (log.hasReadLeases()) {
                    log.sawAll(); // the failure reveals a write
                }
                call.reply().nullArray();
                return false;
            }
            log.beginGroup();
            try {
                if (!gate.opens()) {
                    return false;
                }
                keepsWatches = false;
                if (!hasBegun) {
                    call.reply().array(transaction.count());
                }
                runLockedCommands(client, nowMs);
                return true;
            } finally {
                log.endGroup();
            }
        } finally {
            execution.letGo(locks);
            locks.unlock();
            execution.ready().deliver();
        }
    }

    /** Whether a watched key has moved to another shard, where it can change unnoticed. */
    private boolean hasLeft(WatchedKeys watched) {
        return server.cluster() instanceof Cluster cluster
                && cluster.view() instanceof ClusterView view
                && view.shards().size() > 1
                && watched.keys().stream().anyMatch(key -> !view.has(key.homeSlot(server.keyspace())));
    }

    /** Returns true after postponing or refusing a transaction whose keys a cross-shard one reserves. */
    private boolean isReserved(Transaction transaction, @Nullable WatchedKeys watched) {
        if (isRunningPart) {
            return false;
        }
        int home = reservations.any() ? plan.firstHome(transaction) : Homes.NO_SLOT;
        if (plan.usesAnyKey()) {
            return reservations.holdUpForAll(call, home);
        }
        return reservations.any()
                && reservations.holdUp(call, reservations.holderOf(plan.hashSlots(transaction, watched)), home);
    }

    private void runLockedCommands(Client client, long nowMs) {
        long from = plan.begin();
        for (int i = 0; i < plan.moved().size(); i++) {
            MovedCommand moved = plan.moved().get(i);
            runInOrder(client, from, moved.request, nowMs);
            if (moved.runsAhead() || begin(client, moved.request, nowMs)) {
                moved.takePlace(client.protocol());
            }
            from = KeptRequest.next(moved.request);
        }
        runInOrder(client, from, plan.end(), nowMs);
        // Waiting clients come last, so that they do not see values which the transaction has removed again.
        execution.serve(plan.locks());
    }

    /**
     * Runs queued commands. The caller holds all locks that they need.
     *
     * @param end the first {@link KeptRequest} that does not run, or 0
     */
    private void runInOrder(Client client, long first, long end, long nowMs) {
        for (long at = first; at != end; at = KeptRequest.next(at)) {
            if (begin(client, at, nowMs)) {
                runBegun(at, nowMs);
            }
            if (client.replyMode() == Client.ReplyMode.OFF) {
                call.reply().output().suppress();
            }
        }
    }

    /** Runs a command that holds no locks, with an output of its own. */
    private void runMoved(Client client, MovedCommand moved, long nowMs) {
        Reply reply = call.reply();
        Output outer = reply.output();
        Output own = new Output(client.connection().memory());
        try {
            reply.begin(own, moved.hasPlace() ? moved.protocol() : client.protocol());
            if (moved.hasPlace()) { // its rights were checked there
                pointAt(client, moved.request, nowMs);
                runBegun(moved.request, nowMs);
            } else if (begin(client, moved.request, nowMs)) {
                runBegun(moved.request, nowMs);
            }
            moved.keep(own);
        } finally {
            own.close();
            reply.begin(outer, client.protocol());
        }
    }

    /** Points the call at a queued command. Replies and returns false if the client has lost the right to it. */
    private boolean begin(Client client, long request, long nowMs) {
        pointAt(client, request, nowMs);
        if (isRunningPart) {
            admission.assumeAdmitted();
            if (registry.isScript(call.spec())) { // notes the first key, with which the script's others are reported
                combinations.check(call, KeptRequest.keyHash(request), AdmissionCheck.Context.EXEC);
            }
            return true;
        }
        if (admission.check(KeptRequest.keyHash(request), AdmissionCheck.Context.EXEC)
                instanceof Verdict.Refuse refusal) {
            call.reply().error(refusal.error());
            return false;
        }
        return true;
    }

    private void pointAt(Client client, long request, long nowMs) {
        call.queuedArguments(request);
        call.begin(client, registry.spec(KeptRequest.specIndex(request)), nowMs);
    }

    private void runBegun(long request, long nowMs) {
        CommandSpec spec = call.spec();
        hasStarted = true;
        execution.runLocked(spec, Objects.requireNonNull(registry.handler(spec)), KeptRequest.keyHash(request), nowMs);
    }
}
