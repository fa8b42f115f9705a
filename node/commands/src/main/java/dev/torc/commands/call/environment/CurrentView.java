package dev.torc.commands.call.environment;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Wait;
import dev.torc.commands.call.client.WaitList;
import dev.torc.store.hashing.SlotSet;

/**
 * The current topology of a cluster, and the clients whose commands wait for frozen slots. Any thread; {@link #view} is
 * one volatile read.
 */
public final class CurrentView {
    private final WaitList waiting = new WaitList();
    private SlotSet frozen = SlotSet.NONE;
    private boolean refused;
    private volatile ClusterView view;

    public CurrentView(ClusterView first) {
        view = first;
    }

    public ClusterView view() {
        return view;
    }

    /** Replaces the topology. */
    public synchronized void show(ClusterView next) {
        view = next.withFrozen(frozen, refused);
        waiting.release();
    }

    /**
     * Freezes these slots instead of those before. Commands on them wait, and so do writing commands without keys.
     * Commands of the event loops' current turns may still run.
     *
     * @param refuse whether commands get an error instead of waiting, because they have waited too long
     */
    public synchronized void freeze(SlotSet slots, boolean refuse) {
        frozen = slots;
        refused = refuse;
        show(view);
    }

    /**
     * Postpones a client whose slots are frozen in a view.
     *
     * @return false if there is a newer view, which must be asked instead
     */
    public boolean postpone(Client client, ClusterView asked) {
        Wait<?> wait = waiting.add(client);
        boolean changedJustNow = view != asked;
        return !changedJustNow || !wait.takeBack();
    }
}
