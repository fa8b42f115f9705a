package dev.torc.commands.call.client;

import java.util.Collection;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The connected clients of all event loops, by id. Any thread. */
public final class Clients {
    private final ConcurrentSkipListMap<Long, Client> byId = new ConcurrentSkipListMap<>();
    private final AtomicLong nextId = new AtomicLong(1);
    private final AtomicLong accepted = new AtomicLong();
    private final AtomicLong refused = new AtomicLong();
    private final AtomicLong evicted = new AtomicLong();

    private final Shortages shortages;

    public Clients(Shortages shortages) {
        this.shortages = shortages;
    }

    /** Returns how often clients had to give way to others. */
    public Shortages shortages() {
        return shortages;
    }

    /** Returns an id for a new client, greater than all before. */
    public long nextId() {
        return nextId.getAndIncrement();
    }

    /**
     * Adds a new client unless there are {@code most} already. Synchronized, so that two event loops cannot both take
     * the last place.
     *
     * @return whether it was added
     */
    public synchronized boolean add(Client client, long most) {
        if (byId.size() >= most) {
            return false;
        }
        byId.put(client.id(), client);
        accepted.incrementAndGet();
        return true;
    }

    /** Adds a client that may yet be refused, so it does not count as accepted. */
    public void addBeyondLimit(Client client) {
        byId.put(client.id(), client);
    }

    public void remove(Client client) {
        byId.remove(client.id(), client); // a hosted session passes its id to its successor
    }

    /** Whether a client is still connected, rather than a successor with its id. */
    public boolean contains(Client client) {
        return client.equals(byId.get(client.id()));
    }

    public @Nullable Client get(long id) {
        return byId.get(id);
    }

    /** Returns all clients in the order of their ids, weakly consistent. */
    public Collection<Client> all() {
        return byId.values();
    }

    public int count() {
        return byId.size();
    }

    /** Returns how many connections were accepted since the start or CONFIG RESETSTAT. */
    public long accepted() {
        return accepted.get();
    }

    /** Returns how many connections were refused because of {@code maxclients}. */
    public long refused() {
        return refused.get();
    }

    public void countRefused() {
        refused.incrementAndGet();
    }

    /** Returns how many connections were closed because clients took too much memory. */
    public long evicted() {
        return evicted.get();
    }

    public void countEvicted() {
        evicted.incrementAndGet();
    }

    public void resetCounters() {
        shortages.reset();
        evicted.set(0);
        accepted.set(0);
        refused.set(0);
    }
}
