package dev.torc.commands.feature.interest;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Wait;
import dev.torc.commands.call.client.WaitList;
import dev.torc.commands.call.state.StateKey;
import dev.torc.store.Fetcher;
import dev.torc.store.SsdTier;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Clients whose command needs values that are on the SSD. They are postponed while a {@link Fetcher} brings the values
 * to memory, and the command comes again. Any thread.
 */
public final class ValueFetches {
    private static final StateKey<ServerState, ValueFetches> KEY = new StateKey<>(_ -> new ValueFetches());

    private final WaitList waiting = new WaitList();

    private ValueFetches() {}

    public static ValueFetches of(ServerState server) {
        return server.states().get(KEY);
    }

    /** Postpones a client until all these values were read or lost. */
    public void fetch(SsdTier tier, Client client, List<SsdTier.Place> places) {
        Wait<?> wait = waiting.add(client);
        AtomicInteger left = new AtomicInteger(places.size());
        Fetcher fetcher = client.connection().fetcher(tier);
        boolean mayOffloadSoon = tier.mayOffloadSoon(places);
        for (SsdTier.Place place : places) {
            fetcher.fetch(place, mayOffloadSoon, () -> {
                if (left.decrementAndGet() == 0) {
                    wait.wake();
                }
            });
        }
    }

    /** Returns the number of clients that wait. */
    public int clients() {
        return waiting.count();
    }
}
