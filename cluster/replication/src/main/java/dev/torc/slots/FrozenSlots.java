package dev.torc.slots;

import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.CurrentView;
import dev.torc.server.TaskThread;
import dev.torc.store.Keyspace;
import dev.torc.store.hashing.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The slots whose commands wait because their owner changes or is unknown. Several parts of the program may freeze the
 * same slot. Thread-safe.
 *
 * <p>Both shards of a move freeze its slots. Otherwise a redirected client could reach the target before the target
 * knows that it is the owner, and would be sent back.
 */
final class FrozenSlots {
    /** Commands that have waited this long get an error. Clients would time out soon anyway. */
    private static final long WAIT_MAX_MS = 5_000;

    /** Slots that one {@link #freeze} has frozen, with a number that no other hold of this server has. */
    record Hold(SlotSet slots, long number) {}

    private final CurrentView view;
    private final TaskThread timer;
    private final Keyspace keyspace;
    private final List<Hold> holds = new ArrayList<>();
    private final List<Hold> overdue = new ArrayList<>();
    private final List<Hold> leaving = new ArrayList<>();
    private SlotSet fetched = SlotSet.NONE;
    private long last;

    FrozenSlots(CurrentView view, TaskThread timer, Keyspace keyspace) {
        this.view = view;
        this.timer = timer;
        this.keyspace = keyspace;
    }

    /** Excludes the keys of these slots from expiry and eviction, because their source still decides about them. */
    synchronized void keepFetched(SlotSet slots) {
        fetched = slots;
        keepKeys();
    }

    /** Like {@link #freeze}, and leaves the expiry of the keys to their next owner, which may renew them. */
    synchronized Hold freezeLeaving(SlotSet slots) {
        Hold hold = freeze(slots);
        leaving.add(hold);
        keepKeys();
        return hold;
    }

    private void keepKeys() {
        keyspace.keepSlots(leaving.stream().map(Hold::slots).reduce(fetched, SlotSet::with));
    }

    /** Lets commands on these slots wait until {@link #thaw}. After some seconds they get an error instead. */
    Hold freeze(SlotSet slots) {
        return freeze(slots, this::expire);
    }

    /** Lets commands on these slots wait until {@link #thaw}, but at most for some seconds. */
    Hold freezeBriefly(SlotSet slots) {
        return freeze(slots, this::end);
    }

    private synchronized Hold freeze(SlotSet slots, Consumer<Hold> afterWait) {
        Hold hold = new Hold(slots, ++last);
        holds.add(hold);
        timer.after(TimeUnit.MILLISECONDS.toNanos(WAIT_MAX_MS), () -> afterWait.accept(hold));
        publish();
        return hold;
    }

    private synchronized void expire(Hold hold) {
        if (holds.contains(hold)) {
            overdue.add(hold);
            publish();
        }
    }

    /** Ends a hold. Commands hear of it after the next {@link #publish}. */
    synchronized void thaw(@Nullable Hold hold) {
        holds.remove(hold);
    }

    /** Ends a hold if it still runs, and lets its commands go on. */
    synchronized void end(@Nullable Hold hold) {
        if (holds.remove(hold)) {
            publish();
        }
    }

    /** Ends holds and shows commands a new topology, both at once. */
    synchronized void show(ClusterView next, List<Hold> ended) {
        holds.removeAll(ended);
        view.show(next);
        publish();
    }

    synchronized boolean has(@Nullable Hold hold) {
        return holds.contains(hold);
    }

    /** Shows commands which slots are frozen now. */
    synchronized void publish() {
        overdue.retainAll(holds);
        if (leaving.retainAll(holds)) {
            keepKeys();
        }
        view.freeze(holds.stream().map(Hold::slots).reduce(SlotSet.NONE, SlotSet::with), !overdue.isEmpty());
    }
}
