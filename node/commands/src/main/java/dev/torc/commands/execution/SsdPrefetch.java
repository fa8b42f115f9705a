package dev.torc.commands.execution;

import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.Locking;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.Verdict;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Wait;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.commands.call.spec.Trait;
import dev.torc.commands.call.state.StateKey;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.SsdTier;
import dev.torc.store.hashing.Key;
import dev.torc.store.ssd.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Fetches the values of several keys from the SSD before a command with these keys runs. A command with one key needs
 * no such look ahead: it ends when it finds that the value is offloaded
 * ({@link dev.torc.store.ValueOffloadedException}).
 *
 * <p>One per event loop. Takes the locks.
 */
final class SsdPrefetch implements AdmissionCheck {
    private static final StateKey<Call, SsdPrefetch> KEY = new StateKey<>(SsdPrefetch::new);

    /** Maximum number of values that are fetched together. A command waits for the others while it runs. */
    private static final int FETCHED_MAX = 10_000;

    private final ServerState server;
    private final Call call;
    private final Key key = new Key();
    private final List<Place> places = new ArrayList<>();
    private final AdmissionCheck addQueued = (queued, _, _) -> {
        add(queued.spec(), queued.db());
        return Verdict.RUN;
    };

    private SsdPrefetch(Call call) {
        this.server = call.server();
        this.call = call;
    }

    static SsdPrefetch of(Call call) {
        return call.states().get(KEY);
    }

    @Override
    public boolean isOn() {
        return server.keyspace().ssd() != null;
    }

    @Override
    public boolean appliesTo(CommandSpec spec) {
        return server.commands().locking(spec) != Locking.KEY;
    }

    /** Postpones the client if values are offloaded, unless it has waited for them before. */
    @Override
    public Verdict check(Call call, long hash, Context context) {
        places.clear();
        if (call.client().transaction() == null) {
            add(call.spec(), call.db());
        } else if (call.spec().has(Trait.ENDS_MULTI)) {
            Transactions.of(call).checkQueued(addQueued);
        }
        if (places.isEmpty() || !call.client().mayAwaitValues()) {
            return Verdict.RUN;
        }
        await(server, Objects.requireNonNull(server.keyspace().ssd()), call.client(), List.copyOf(places));
        return Verdict.WAIT;
    }

    /** Looks up the keys of the call's arguments. */
    private void add(CommandSpec spec, int db) {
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
        places.clear();
        add(spec, client.db());
        boolean mayOffloadSoon = tier.mayOffloadSoon(places);
        for (Place place : places) {
            client.connection().fetcher(tier).prefetch(place, mayOffloadSoon);
        }
    }

    /** Postpones a client until all these values were read or lost. */
    static void await(ServerState server, SsdTier tier, Client client, List<Place> places) {
        Wait<?> wait = server.waitingForSsd().add(client);
        AtomicInteger left = new AtomicInteger(places.size());
        boolean mayOffloadSoon = tier.mayOffloadSoon(places);
        for (Place place : places) {
            client.connection().fetcher(tier).fetch(place, mayOffloadSoon, () -> {
                if (left.decrementAndGet() == 0) {
                    wait.wake();
                }
            });
        }
    }
}
