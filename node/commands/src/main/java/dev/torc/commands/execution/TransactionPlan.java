package dev.torc.commands.execution;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Locking;
import dev.torc.commands.call.client.KeptRequest;
import dev.torc.commands.call.client.Transaction;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.commands.call.spec.Trait;
import dev.torc.commands.feature.blocking.LockSet;
import dev.torc.commands.feature.blocking.WatchedKeys;
import dev.torc.store.hashing.Hasher;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.SlotSet;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The locks that EXEC takes, and the commands that run under them. One per event loop, reused for each transaction.
 *
 * <p>Usually the <i>locked part</i> is the whole transaction. But a command that {@linkplain Trait#WAITS_FOR_THREADS
 * waits for other threads} must hold no lock, so the locked part begins after the last such command that precedes all
 * commands on keys, and it ends at the first one that follows them all. Those between are <i>moved</i> after it.
 *
 * <pre>
 *   queued   CONFIG SET a   INCR x   CONFIG SET b   INCR y   CONFIG GET b   PING
 *   run      CONFIG SET a   [ INCR x   INCR y ]   CONFIG SET b   CONFIG GET b   PING
 * </pre>
 *
 * <p>After WATCH the locked part begins with the first command, because nothing may run if a watched key has changed. A
 * cluster's change of functions moves ahead of the locked part if a command there uses the functions afterwards.
 *
 * <p>A moved command keeps its position in the reply. To run it in order, EXEC would have to release its locks, and
 * other clients could write in between: updates would be lost.
 */
final class TransactionPlan {
    /** Most moved commands of a transaction. Each takes some heap until its reply is sent. */
    private static final int MOVED_MAX = 100;

    private static final String TOO_MANY_MOVED = "too many commands like CONFIG between commands on keys (expected: at"
            + " most " + MOVED_MAX + ", and any number before or after them)";
    private static final String FUNCTIONS_OUT_OF_ORDER =
            "a cluster cannot change functions between two of their uses, or between WATCH and a use"
                    + " (expected: before MULTI)";

    private final CommandRegistry registry;
    private final Call call;
    private final LockSet locks;
    private final List<MovedCommand> moved = new ArrayList<>();
    private long begin;
    private long end;
    private boolean usesAnyKey;

    TransactionPlan(Call call) {
        this.registry = call.server().commands();
        this.call = call;
        this.locks = new LockSet(call.keyspace());
    }

    /**
     * Plans a transaction. Returns why it cannot be atomic, or null. Points the call at other arguments. Call
     * {@link #forgetMoved} when EXEC ends.
     */
    @Nullable String make(Transaction transaction, @Nullable WatchedKeys watched) {
        locks.clear();
        if (watched != null) {
            watched.addPartitions(locks);
        }
        begin = transaction.first();
        end = 0;
        usesAnyKey = false;
        boolean hasBegun = watched != null;
        boolean moves = false;
        for (long at = begin; at != 0; at = KeptRequest.next(at)) {
            CommandSpec spec = pointAt(at);
            if (runsUnlocked(spec)) {
                if (!hasBegun) {
                    begin = KeptRequest.next(at);
                } else if (end == 0) {
                    end = at;
                }
            } else if (addLocks(spec, at) || spec.has(Trait.PUBLISHES)) { // who hears a message may read the keys next
                hasBegun = true;
                moves |= end != 0;
                end = 0;
            }
        }
        return moves ? findMoved(watched != null) : null;
    }

    LockSet locks() {
        return locks;
    }

    /** Whether a command may use keys that it does not name. */
    boolean usesAnyKey() {
        return usesAnyKey;
    }

    /** Whether a command runs before the locked part, so that EXEC cannot start again once it holds the locks. */
    boolean runsAhead(Transaction transaction) {
        return begin != transaction.first()
                || !moved.isEmpty() && moved.getFirst().runsAhead();
    }

    /** Returns the hash slots of the named and watched keys. Points the call at other arguments. */
    SlotSet hashSlots(Transaction transaction, @Nullable WatchedKeys watched) {
        BitSet slots = new BitSet();
        if (watched != null) {
            watched.keys().forEach(key -> slots.set(Hasher.slot(key.hash)));
        }
        for (long at = transaction.first(); at != 0; at = KeptRequest.next(at)) {
            KeyPositions keys = call.keys(pointAt(at));
            for (int i = 0; i < keys.count(); i++) {
                slots.set(Hasher.slot(call.hash(keys.position(i))));
            }
        }
        return SlotSet.of(slots);
    }

    /** Returns the home slot of a transaction's first key, or {@link Homes#NO_SLOT}. */
    int firstHome(Transaction transaction) {
        for (long at = transaction.first(); at != 0; at = KeptRequest.next(at)) {
            KeyPositions keys = call.keys(pointAt(at));
            if (keys.count() > 0) {
                return call.home(keys.position(0));
            }
        }
        return Homes.NO_SLOT;
    }

    /** Returns the first {@link KeptRequest} of the locked part, or {@link #end} if that is empty. */
    long begin() {
        return begin;
    }

    /** Returns the first {@link KeptRequest} behind the locked part, or 0. */
    long end() {
        return end;
    }

    /** Returns the commands between {@link #begin} and {@link #end} that must run without locks, in their order. */
    List<MovedCommand> moved() {
        return moved;
    }

    /** Frees the moved commands that got no place in the client's output, and lets go of the others. */
    void forgetMoved() {
        for (int i = 0; i < moved.size(); i++) {
            if (!moved.get(i).hasPlace()) {
                moved.get(i).close();
            }
        }
        moved.clear();
    }

    private CommandSpec pointAt(long request) {
        call.queuedArguments(request);
        return registry.spec(KeptRequest.specIndex(request));
    }

    private boolean runsUnlocked(CommandSpec spec) {
        return registry.waitsForThreads(spec, call) || spec.has(Trait.TELLS_POSITION);
    }

    /** Adds the partitions that the call's command needs. Returns false if it is no command on keys. */
    private boolean addLocks(CommandSpec spec, long request) {
        Locking locking = registry.locking(spec, call);
        if (locking == Locking.ALL || locking == Locking.FIRST || registry.locksAsItGoes(spec)) {
            locks.addAll();
            usesAnyKey = true;
        } else if (locking == Locking.KEY) {
            locks.add(KeptRequest.keyHash(request));
        } else if (locking == Locking.KEYS) {
            KeyPositions keys = call.keys(spec);
            for (int i = 0; i < keys.count(); i++) {
                locks.add(call.hash(keys.position(i)));
            }
        } else {
            return false;
        }
        return true;
    }

    /** Finds the moved commands, and which of them run ahead. Returns why there is no right order, or null. */
    private @Nullable String findMoved(boolean isWatched) {
        boolean mayMoveAhead = !isWatched;
        int upToChange = 0; // how many moved commands there are up to the last change of functions
        int ahead = 0;
        for (long at = begin; at != end; at = KeptRequest.next(at)) {
            CommandSpec spec = pointAt(at);
            if (runsUnlocked(spec)) {
                if (moved.size() == MOVED_MAX) {
                    return TOO_MANY_MOVED;
                }
                moved.add(new MovedCommand(at, spec, call.reply().output()));
                upToChange = spec.has(Trait.USES_FUNCTIONS) ? moved.size() : upToChange;
            } else if (spec.has(Trait.USES_FUNCTIONS)) {
                if (upToChange > ahead && !mayMoveAhead) {
                    return FUNCTIONS_OUT_OF_ORDER;
                }
                ahead = upToChange;
                mayMoveAhead = false; // this command must not see later changes
            }
        }
        moved.subList(0, ahead).stream()
                .filter(command -> !command.spec.has(Trait.TELLS_POSITION))
                .forEach(MovedCommand::moveAhead);
        return null;
    }
}
