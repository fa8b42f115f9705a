package dev.torc.commands.feature.interest;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.state.StateKey;
import dev.torc.store.Fetcher;
import dev.torc.store.SsdTier;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Clients whose command needs values that are on the SSD. They are postponed while a {@link Fetcher} brings the values
 * to memory, and the command comes again. Any thread.
 */
public final class ValueFetches {
    private static final StateKey<ServerState, ValueFetches> KEY = new StateKey<>(ValueFetches::new);

    /** The number of values that a client waits for. */
    private final Map<Client, AtomicInteger> waiting = new ConcurrentHashMap<>();

    private ValueFetches(ServerState server) {
        server.whenForgotten(waiting::remove);
    }

    public static ValueFetches of(ServerState server) {
        return server.states().get(KEY);
    }

    /** Postpones a client until all these values were read or lost. */
    public void fetch(SsdTier tier, Client client, List<SsdTier.Place> places) {
        client.postponed(true);
        AtomicInteger left = new AtomicInteger(places.size());
        waiting.put(client, left);
        Fetcher fetcher = client.connection().fetcher(tier);
        boolean mayOffloadSoon = tier.mayOffloadSoon(places);
        for (SsdTier.Place place : places) {
            fetcher.fetch(place, mayOffloadSoon, () -> {
                if (left.decrementAndGet() == 0 && waiting.remove(client, left)) {
                    client.connection().resume();
                }
            });
        }
    }

    /** Returns the number of clients that wait. */
    public int clients() {
        return waiting.size();
    }
}
