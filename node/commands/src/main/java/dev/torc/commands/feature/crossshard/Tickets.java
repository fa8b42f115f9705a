package dev.torc.commands.feature.crossshard;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.state.StateKey;
import java.util.HashMap;
import java.util.Map;

/**
 * Fences late decisions without a clock. A connection may decide a transaction only under a ticket that this primary
 * gave it before any part was prepared. Thread-safe.
 *
 * <p>A transaction's ID is its ticket's name, a dot and a number. The ticket is revoked when a participant is told that
 * such a transaction is undecided. Tickets are not stored, and end with a failover or a migration, so any other node
 * that may be asked can truthfully answer that the transaction will never commit.
 */
public final class Tickets {
    private static final StateKey<ServerState, Tickets> KEY = new StateKey<>(Tickets::new);

    private record Ticket(Client client, ClusterView view, long departures) {}

    private final Reservations reservations;
    private final Map<String, Ticket> byName = new HashMap<>();
    private final Map<Client, String> names = new HashMap<>();

    private Tickets(ServerState server) {
        this.reservations = Reservations.of(server);
        server.whenForgotten(this::forget);
    }

    public static Tickets of(ServerState server) {
        return server.states().get(KEY);
    }

    /** Replaces a connection's ticket. Its name must never have been used before. */
    public synchronized void issue(Client client, String name, ClusterView view) {
        forget(client);
        names.put(client, name);
        byName.put(name, new Ticket(client, view, reservations.departures()));
    }

    private synchronized void forget(Client client) {
        byName.remove(names.remove(client));
    }

    /** Whether a client may decide a transaction now. The slot's partition is locked. */
    public synchronized boolean allow(Client client, String id, int slot, ClusterView now) {
        return byName.get(nameIn(id)) instanceof Ticket ticket
                && ticket.client.equals(client)
                && ticket.departures == reservations.departures()
                && ticket.view.leads(slot)
                && ticket.view.myShard() instanceof ClusterView.Shard before
                && now.myShard() instanceof ClusterView.Shard shard
                && before.id().equals(shard.id())
                && before.epoch() == shard.epoch();
    }

    /** Prevents any decision of a transaction. The partition of its slot is locked. */
    public synchronized void revoke(String id) {
        byName.remove(nameIn(id));
    }

    private static String nameIn(String id) {
        return id.substring(0, Math.max(0, id.indexOf('.')));
    }
}
