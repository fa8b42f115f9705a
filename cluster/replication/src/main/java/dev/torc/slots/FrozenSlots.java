package dev.torc.slots;

import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.CurrentView;
import dev.torc.store.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The slots whose commands wait because their owner changes or is unknown. Several parts of the program may freeze the
 * same slot. Thread-safe.
 */
final class FrozenSlots {
    /** Commands that have waited this long get an error. Clients would time out soon anyway. */
    private static final long WAIT_MAX_MS = 5_000;

    /** Slots that one {@link #freeze} has frozen. */
    static final class Hold {
        private final SlotSet slots;
        private final long number;
        private final boolean isOptional;
        private boolean overdue;

        private Hold(SlotSet slots, long number, boolean isOptional) {
            this.slots = slots;
            this.number = number;
            this.isOptional = isOptional;
        }

        /** Returns a number that no other hold of this server has. */
        long number() {
            return number;
        }
    }

    private final CurrentView view;
    private final ScheduledExecutorService timer;
    private final List<Hold> holds = new ArrayList<>();
    private long last;

    FrozenSlots(CurrentView view, ScheduledExecutorService timer) {
        this.view = view;
        this.timer = timer;
    }

    /** Lets commands on these slots wait until {@link #thaw}. After some seconds they get an error instead. */
    Hold freeze(SlotSet slots) {
        return freeze(slots, false);
    }

    /** Lets commands on these slots wait until {@link #thaw}, but at most for some seconds. */
    Hold freezeBriefly(SlotSet slots) {
        return freeze(slots, true);
    }

    private synchronized Hold freeze(SlotSet slots, boolean isOptional) {
        Hold hold = new Hold(slots, ++last, isOptional);
        holds.add(hold);
        timer.schedule(() -> expire(hold), WAIT_MAX_MS, TimeUnit.MILLISECONDS);
        publish();
        return hold;
    }

    private synchronized void expire(Hold hold) {
        if (holds.contains(hold)) {
            hold.overdue = true;
            if (hold.isOptional) {
                holds.remove(hold);
            }
            publish();
        }
    }

    /** Ends a hold. Commands hear of it after the next {@link #publish}. */
    synchronized void thaw(@Nullable Hold hold) {
        holds.remove(hold);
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
        SlotSet frozen = SlotSet.NONE;
        boolean overdue = false;
        for (Hold hold : holds) {
            frozen = frozen.with(hold.slots);
            overdue |= hold.overdue;
        }
        view.freeze(frozen, overdue);
    }
}
