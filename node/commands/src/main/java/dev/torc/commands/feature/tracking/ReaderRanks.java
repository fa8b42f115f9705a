package dev.torc.commands.feature.tracking;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Clients;
import dev.torc.commands.call.client.QuotaOwner;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.quota.QuotaItem;
import dev.torc.commands.feature.quota.QuotaUsage;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Ranks the tracking clients by their {@link QuotaUsage} of tracked keys. A read only adds to its client's own counter.
 * The ranks are made from these counters now and then, and only while the table is full. Any thread.
 */
final class ReaderRanks {
    /** The rank of a client that tracks no keys any more. */
    static final int GONE = Integer.MAX_VALUE;

    /** Least number of evictions for which the ranks stay the same. */
    private static final int EVICTIONS_MIN = 256;

    private static final StateKey<Client, AtomicLong> PLACES = new StateKey<>(client -> new AtomicLong());

    record Ranks(Map<Long, Integer> byClient, Clients connected) {
        /** Returns a number that is higher for a larger holder. */
        int of(long client) {
            return byClient.get(client) instanceof Integer rank ? rank : connected.get(client) == null ? GONE : 0;
        }
    }

    private final Clients clients;
    private final AtomicLong evictionsLeft = new AtomicLong();
    private volatile Ranks ranks;

    ReaderRanks(Clients clients) {
        this.clients = clients;
        this.ranks = new Ranks(Map.of(), clients);
    }

    /** Counts places in the table that a client takes or, if negative, gives back. */
    static void count(Client client, long places) {
        client.states().get(PLACES).addAndGet(places);
    }

    /** Notes that the table is empty. */
    void clear() {
        for (Client client : clients.all()) {
            AtomicLong places = client.states().find(PLACES);
            if (places != null) {
                places.set(0);
            }
        }
        evictionsLeft.set(0);
    }

    /** Returns the ranks for one eviction. */
    Ranks next() {
        if (evictionsLeft.getAndDecrement() <= 0) {
            evictionsLeft.set(EVICTIONS_MIN); // other threads go on with the old ranks
            evictionsLeft.addAndGet(rank());
        }
        return ranks;
    }

    /** Returns how many clients it has visited. */
    private int rank() {
        QuotaUsage<QuotaItem> holdings = new QuotaUsage<>();
        Map<Long, Integer> byClient = new HashMap<>();
        for (Client client : clients.all()) {
            AtomicLong counter = client.states().find(PLACES);
            long places = counter == null ? 0 : counter.get();
            if (places <= 0) {
                byClient.put(client.id(), 0);
            } else if (ClientTracking.of(client) != null) {
                holdings.add(new QuotaItem(QuotaOwner.of(client)), places);
            }
        }
        int rank = 0;
        for (QuotaItem holding : holdings.ranked()) {
            byClient.put(holding.holder().connection(), ++rank);
        }
        ranks = new Ranks(byClient, clients);
        return byClient.size();
    }
}
