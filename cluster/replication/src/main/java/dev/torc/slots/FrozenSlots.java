package dev.torc.slots;

import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.CurrentView;
import dev.torc.server.TaskThread;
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
    private final List<Hold> holds = new ArrayList<>();
    private final List<Hold> overdue = new ArrayList<>();
    private long last;

    FrozenSlots(CurrentView view, TaskThread timer) {
        this.view = view;
        this.timer = timer;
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
        view.freeze(holds.stream().map(Hold::slots).reduce(SlotSet.NONE, SlotSet::with), !overdue.isEmpty());
    }
}
