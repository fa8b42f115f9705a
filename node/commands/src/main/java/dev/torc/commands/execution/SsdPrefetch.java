package dev.torc.commands.execution;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Wait;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.commands.call.spec.Trait;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.SsdTier;
import dev.torc.store.hashing.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Fetches the values of several keys from the SSD before a command with these keys runs. A command with one key needs
 * no such look ahead: it ends when it finds that the value is offloaded
 * ({@link dev.torc.commands.call.ValueOffloadedException}).
 *
 * <p>One per event loop. Takes the locks.
 */
final class SsdPrefetch {
    /** Maximum number of values that are fetched together. A command waits for the others while it runs. */
    private static final int FETCHED_MAX = 10_000;

    private final ServerState server;
    private final Call call;
    private final Key key = new Key();
    private final List<SsdTier.Place> places = new ArrayList<>();

    SsdPrefetch(ServerState server, Call call) {
        this.server = server;
        this.call = call;
    }

    /** Begins another command or transaction. */
    void clear() {
        places.clear();
    }

    /** Looks up the keys of the call's arguments. */
    void add(CommandSpec spec, int db) {
        if (spec.has(Trait.NO_VALUES)) {
            return;
        }
        KeyPositions positions = call.keys(spec);
        for (int i = 0; i < positions.count() && places.size() < FETCHED_MAX; i++) {
            int at = positions.position(i);
            key.set(call.address(at), call.length(at), server.keyspace().hasher());
            Partition partition = server.keyspace().partitionOf(key);
            partition.lock();
            try {
                long record = partition.findDeadOrAlive(db, key);
                if (record != 0 && Record.isOffloaded(record)) {
                    places.add(SsdTier.place(db, key.hash(), record));
                }
            } finally {
                partition.unlock();
            }
        }
    }

    /** Begins to fetch the values of a command that will run soon, because the client waits for another value now. */
    void fetchEarly(SsdTier tier, CommandSpec spec, Client client) {
        clear();
        add(spec, client.db());
        boolean mayOffloadSoon = tier.mayOffloadSoon(places);
        for (SsdTier.Place place : places) {
            client.connection().fetcher(tier).prefetch(place, mayOffloadSoon);
        }
    }

    /**
     * Postpones the client if values are offloaded, unless it has waited for them before. Returns whether it is
     * postponed.
     */
    boolean fetch(SsdTier tier, Client client) {
        if (places.isEmpty() || !client.mayAwaitValues()) {
            return false;
        }
        await(server, tier, client, List.copyOf(places));
        return true;
    }

    /** Postpones a client until all these values were read or lost. */
    static void await(ServerState server, SsdTier tier, Client client, List<SsdTier.Place> places) {
        Wait<?> wait = server.waitingForSsd().add(client);
        AtomicInteger left = new AtomicInteger(places.size());
        boolean mayOffloadSoon = tier.mayOffloadSoon(places);
        for (SsdTier.Place place : places) {
            client.connection().fetcher(tier).fetch(place, mayOffloadSoon, () -> {
                if (left.decrementAndGet() == 0) {
                    wait.wake();
                }
            });
        }
    }
}
