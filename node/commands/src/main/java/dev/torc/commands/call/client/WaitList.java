package dev.torc.commands.call.client;

import java.util.Iterator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Clients whose next command waits for an event, such as the end of a pause or room in the journal. Thread-safe. */
public final class WaitingClients {
    private final Set<Client> waiting = ConcurrentHashMap.newKeySet();

    /**
     * Postpones a client. The event may have come just before, so check it again afterwards and call {@link #takeBack}
     * if so.
     */
    public void add(Client client) {
        client.postponed(true);
        waiting.add(client);
    }

    /**
     * Undoes {@link #add}.
     *
     * @return whether the client can continue at once; false if it was released meanwhile and continues when its loop
     *     hears of it
     */
    public boolean takeBack(Client client) {
        boolean waited = waiting.remove(client);
        if (waited) {
            client.postponed(false);
        }
        return waited;
    }

    /** Lets all clients continue, each on its own loop. */
    public void release() {
        Iterator<Client> each = waiting.iterator();
        while (each.hasNext()) {
            Client client = each.next();
            if (waiting.remove(client)) {
                client.connection().resume();
            }
        }
    }

    /** Forgets a client that has disconnected. */
    public void forget(Client client) {
        waiting.remove(client);
    }

    public boolean has(Client client) {
        return waiting.contains(client);
    }

    public int count() {
        return waiting.size();
    }
}
