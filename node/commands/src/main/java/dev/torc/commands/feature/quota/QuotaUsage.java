package dev.torc.commands.feature.quota;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.QuotaOwner;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Tracks each client's share of one budget. The <em>largest</em> holder is the heaviest connection of the heaviest host
 * of the heaviest user. Closed connections count as one, so neither extra connections nor reconnecting gains anything.
 *
 * <p>This is hierarchical max-min fairness. Each method takes only this object's lock.
 */
public final class QuotaUsage<T extends QuotaItem> {
    /** All holders, a user, a host or a connection. It exists while it holds something. */
    private static final class Group {
        final Map<Object, Group> parts = new HashMap<>();
        long amount;

        /** The ends of a connection's list of holdings. */
        @Nullable QuotaItem oldest;

        @Nullable QuotaItem youngest;

        void append(QuotaItem holding) {
            holding.older = youngest;
            if (youngest == null) {
                oldest = holding;
            } else {
                youngest.younger = holding;
            }
            youngest = holding;
        }

        void unlink(QuotaItem holding) {
            if (holding.older == null) {
                oldest = holding.younger;
            } else {
                holding.older.younger = holding.younger;
            }
            if (holding.younger == null) {
                youngest = holding.older;
            } else {
                holding.younger.older = holding.older;
            }
            holding.older = null;
            holding.younger = null;
        }
    }

    private static final int LEVELS = 3;

    private final Group all = new Group();

    private static Object name(QuotaOwner holder, int level) {
        return level == 0 ? holder.user() : level == 1 ? holder.host() : holder;
    }

    public synchronized long total() {
        return all.amount;
    }

    /** Changes a holding's amount, and returns the new total. A holding with the amount 0 is not kept. */
    public synchronized long add(T holding, long more) {
        change(holding, more);
        return all.amount;
    }

    /** Removes a holding, and returns its amount. */
    public synchronized long remove(T holding) {
        long amount = holding.amount;
        change(holding, -amount);
        return amount;
    }

    private void change(QuotaItem holding, long more) {
        if (more == 0) {
            return;
        }
        Group group = all;
        all.amount += more;
        for (int level = 0; level < LEVELS; level++) {
            Object name = name(holding.holder, level);
            Group part = group.parts.computeIfAbsent(name, _ -> new Group());
            part.amount += more;
            if (part.amount == 0) {
                group.parts.remove(name);
            }
            group = part;
        }
        if (holding.amount == 0) {
            group.append(holding);
        }
        holding.amount += more;
        if (holding.amount == 0) {
            group.unlink(holding);
        }
    }

    /** Hands what a client holds to the closed connections of its user and host. */
    public void close(Client client) {
        QuotaOwner holder = QuotaOwner.find(client);
        if (holder != null) {
            close(holder);
        }
    }

    synchronized void close(QuotaOwner connection) {
        Group group = all;
        for (int level = 0; group != null && level < LEVELS; level++) {
            group = group.parts.get(name(connection, level));
        }
        QuotaOwner closed = connection.closed();
        while (group != null && group.oldest != null) {
            QuotaItem holding = group.oldest;
            long amount = holding.amount;
            change(holding, -amount);
            holding.holder = closed;
            change(holding, amount);
        }
    }

    /**
     * Returns the oldest holdings of the largest holder, at most so many. Visits each user, and the hosts and
     * connections on the way.
     *
     * @param asking counts as the largest among equals
     */
    public synchronized List<T> ofLargest(QuotaOwner asking, int most) {
        Group group = all;
        for (int level = 0; level < LEVELS && !group.parts.isEmpty(); level++) {
            Group largest = group.parts.get(name(asking, level));
            for (Group part : group.parts.values()) {
                largest = largest == null || part.amount > largest.amount ? part : largest;
            }
            group = Objects.requireNonNull(largest);
        }
        List<T> oldest = new ArrayList<>();
        addOldest(group, most, oldest);
        return oldest;
    }

    /** Returns all holdings, those of the smallest holder first. */
    public synchronized List<T> ranked() {
        List<T> ranked = new ArrayList<>();
        addRanked(all, ranked);
        return ranked;
    }

    private void addRanked(Group group, List<T> to) {
        addOldest(group, Integer.MAX_VALUE, to);
        group.parts.values().stream()
                .sorted(Comparator.comparingLong(part -> part.amount))
                .forEach(part -> addRanked(part, to));
    }

    @SuppressWarnings("unchecked") // only add() brings holdings
    private void addOldest(Group connection, int most, List<T> to) {
        for (QuotaItem at = connection.oldest; at != null && to.size() < most; at = at.younger) {
            to.add((T) at);
        }
    }
}
