package dev.torc.commands.execution;

import static dev.torc.commands.feature.crossshard.CrossShardCheck.ID;
import static dev.torc.commands.feature.crossshard.CrossShardCheck.SLOT;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Locking;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.TurnWrites;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Transaction;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.WriteLog;
import dev.torc.commands.call.spec.WriteKind;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.blocking.WatchedKeys;
import dev.torc.commands.feature.crossshard.CrossShardCheck;
import dev.torc.commands.feature.crossshard.Reservations;
import dev.torc.commands.feature.crossshard.Tickets;
import dev.torc.commands.feature.crossshard.TransactionState;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Output;
import dev.torc.store.Partition;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.notes.OpenTransaction;
import dev.torc.store.notes.OpenTransaction.Decision;
import dev.torc.store.notes.OpenTransaction.Part;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The steps of a cross-shard transaction: TORC TICKET, PREPARE, DECIDE, FINISH and STATE. One per event loop. The
 * package {@link dev.torc.commands.feature.crossshard} explains the protocol.
 *
 * <p>Each step holds the lock of the partition of its slot, so the steps of one transaction never overlap on a shard.
 */
final class CrossShardCommands {
    private static final StateKey<Call, CrossShardCommands> KEY = new StateKey<>();
    private static final int SHARDS = 4;
    private static final int OTHER_SLOTS = 5;
    private static final int OUTCOME = 4;

    private static final String OUTDATED = "TRYAGAIN the transaction was planned for other shards";
    private static final String NO_TICKET = "TRYAGAIN the transaction's ticket has expired";
    private static final String WAITS_FOR_THREADS =
            "a command like CONFIG or FUNCTION in a transaction that spans slots (expected: outside of MULTI)";

    private final Call call;
    private final ServerState server;
    private final WriteLog log;
    private final Transactions transactions;
    private final TransactionPlan plan;
    private final Reservations reservations;
    private final Tickets tickets;

    CrossShardCommands(Call call, WriteLog log, Transactions transactions) {
        this.call = call;
        this.server = call.server();
        this.log = log;
        this.transactions = transactions;
        this.plan = transactions.plan();
        this.reservations = Reservations.of(server);
        this.tickets = Tickets.of(server);
    }

    void install() {
        call.states().set(KEY, this);
    }

    static void register(CommandRegistry.Builder commands) {
        commands.on("torc|ticket", call -> of(call).ticket())
                .on("torc|prepare", call -> of(call).prepare())
                .on("torc|decide", call -> of(call).decide())
                .on("torc|finish", Locking.NONE, call -> of(call).bytesOfPart(), call -> of(call).finish())
                .on("torc|state", call -> of(call).state());
    }

    private static CrossShardCommands of(Call call) {
        return call.states().get(KEY);
    }

    private void ticket() {
        tickets.issue(call.client(), call.text(ID), view());
        call.reply().ok();
    }

    /** The arguments of PREPARE and DECIDE, which are read before the call points at the queued commands. */
    private record Step(String id, int slot, long shards, List<Integer> otherSlots) {}

    private Step step() {
        if (!call.isInteger(SHARDS)
                || !IntStream.range(OTHER_SLOTS, call.count()).allMatch(i -> CrossShardCheck.isSlot(call, i))) {
            Transactions.end(call.client());
            throw new CommandException(Errors.SYNTAX);
        }
        List<Integer> others = IntStream.range(OTHER_SLOTS, call.count())
                .mapToObj(i -> (int) call.integer(i))
                .toList();
        return new Step(call.text(ID), slot(), call.integer(SHARDS), others);
    }

    private void prepare() {
        Step step = step();
        transactions.endMulti((transaction, watched) -> {
            if (plan.end() != 0 || !plan.moved().isEmpty()) {
                throw new CommandException(Errors.execAborted(WAITS_FOR_THREADS));
            }
            Part part = new Part(
                    step.id,
                    step.slot,
                    call.nowMs(),
                    step.otherSlots.getFirst(),
                    plan.usesAnyKey() ? SlotSet.ALL : plan.hashSlots(transaction, watched),
                    call.db(),
                    call.client().user(),
                    PartCommands.encode(call, transaction));
            run(step, transaction, watched, () -> {
                if (reservations.open(call, part)) {
                    call.reply().ok();
                    confirm();
                }
                return false;
            });
        });
    }

    private void decide() {
        Step step = step();
        Decision decision = new Decision(step.id, step.slot, call.nowMs(), step.otherSlots);
        transactions.endMulti((transaction, watched) -> run(step, transaction, watched, () -> {
            if (step.otherSlots.isEmpty()) {
                return true; // an ordinary transaction on several slots of this shard
            }
            if (!tickets.allow(call.client(), step.id, step.slot, view())) {
                call.reply().error(NO_TICKET);
                return false;
            }
            confirm();
            return reservations.open(call, decision);
        }));
    }

    private void run(Step step, Transaction transaction, @Nullable WatchedKeys watched, Transactions.Gate gate) {
        if (plan.runsAhead(transaction)) {
            throw new CommandException(Errors.execAborted(WAITS_FOR_THREADS));
        }
        plan.locks().add(SlotSet.firstHash(step.slot));
        transactions.run(transaction, watched, () -> isCurrent(step, watched) && gate.opens());
    }

    /** Returns false after refusing a transaction that the proxy has split by an outdated topology. */
    private boolean isCurrent(Step step, @Nullable WatchedKeys watched) {
        ClusterView view = view();
        boolean isCurrent = (step.shards == 0 || step.shards == view.shardsWithSlots())
                && server.keyspace().transactions().find(step.id) == null
                && (watched == null
                        || watched.keys().stream().allMatch(key -> view.leads(key.homeSlot(server.keyspace()))));
        if (!isCurrent) {
            call.reply().error(OUTDATED);
        }
        return isCurrent;
    }

    private long bytesOfPart() {
        return call.count() > SLOT && find() instanceof Part part
                ? part.commands().length()
                : 0;
    }

    /** Replies with the results of a committed part, and otherwise with OK. */
    private void finish() {
        boolean commits = call.is(OUTCOME, "commit");
        boolean isQuiet = call.count() == OUTCOME + 2 && call.is(OUTCOME + 1, "quiet");
        if (!commits && !call.is(OUTCOME, "abort") || call.count() > OUTCOME + 1 && !isQuiet) {
            throw new CommandException(Errors.SYNTAX);
        }
        if (commits) {
            WatchedKeys.forget(call.client());
        }
        OpenTransaction open = find();
        if (commits && open instanceof Part part) {
            commit(part, isQuiet);
        } else {
            if (open != null) {
                partitionOfSlot().runLocked(() -> end(open));
            }
            call.reply().ok();
        }
        if (!(open instanceof Decision)) {
            confirm(); // the decider forgets the transaction after this reply
        }
    }

    /** Returns false if another connection has ended the transaction meanwhile. */
    private boolean end(OpenTransaction open) {
        boolean isOpen = server.keyspace().transactions().find(open.id()) != null;
        if (isOpen) {
            reservations.end(open);
        }
        return isOpen;
    }

    private void commit(Part part, boolean isQuiet) {
        Client client = call.client();
        int db = client.db();
        String user = client.user();
        boolean isMember = client.member();
        Output output = call.reply().output();
        Output discarded = new Output(client.connection().memory());
        Transaction commands = new Transaction(client.connection().memory());
        try {
            PartCommands.decode(call, part.commands(), commands);
            client.db(Objects.checkIndex(part.db(), server.keyspace().databases()));
            client.user(part.user());
            client.member(false);
            if (isQuiet) {
                discarded.suppress();
                call.reply().begin(discarded, client.protocol());
            }
            transactions.runPart(commands, part, () -> {
                boolean isOurs = end(part);
                if (!isOurs) {
                    call.reply().ok();
                }
                return isOurs;
            });
        } finally {
            client.db(db);
            client.user(user);
            client.member(isMember);
            commands.free();
            discarded.close();
            call.reply().begin(output, client.protocol());
        }
        if (isQuiet) {
            call.reply().ok();
        }
    }

    private void state() {
        TransactionState state = partitionOfSlot().callLocked(() -> switch (find()) {
            case Part _ -> TransactionState.PREPARED;
            case Decision _ -> TransactionState.COMMITTED;
            case null -> {
                tickets.revoke(call.text(ID));
                yield TransactionState.NONE;
            }
        });
        call.reply().simple(state.name());
        confirm();
    }

    /** Returns the record with the call's ID and slot. Another slot belongs to another shard's role in it. */
    private @Nullable OpenTransaction find() {
        OpenTransaction open = server.keyspace().transactions().find(call.text(ID));
        return open != null && open.slot() == slot() ? open : null;
    }

    /** Holds this turn's replies until the replicas have all changes so far, unless {@code replicas-confirm none}. */
    private void confirm() {
        TurnWrites.of(call).add(WriteKind.INVALIDATION);
        TurnWrites.of(call).excludeFills();
        log.wroteAfterAll();
    }

    private int slot() {
        return (int) call.integer(SLOT);
    }

    private Partition partitionOfSlot() {
        return server.keyspace().partitionOf(SlotSet.firstHash(slot()));
    }

    private ClusterView view() {
        return Objects.requireNonNull(server.cluster()).view();
    }
}
