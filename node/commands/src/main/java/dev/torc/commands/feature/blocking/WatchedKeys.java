package dev.torc.commands.feature.blocking;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.ClientState;
import dev.torc.commands.call.client.QuotaOwner;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.quota.FairShare;
import dev.torc.store.Change.Cause;
import dev.torc.store.Partition;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * The keys that a client watches, and whether any has changed. Other threads report changes, each with the key's
 * partition locked. If the client has to give way to others, its keys count as changed.
 */
public final class WatchedKeys implements ClientState {
    /** A watched key. */
    private final class Watch implements KeyObserver {
        private final ObservedKey key;

        /** Whether the key existed when the client began to watch it. */
        private final boolean existed;

        Watch(ObservedKey key, boolean existed) {
            this.key = key;
            this.existed = existed;
        }

        /** Marks the key as changed. Freeing a key that had expired before WATCH is not a change. */
        @Override
        public void changed(Cause cause) {
            if (existed || cause != Cause.EXPIRED) {
                changed = true;
                end(); // further writes to the key need not visit this client
            }
        }

        @Override
        public void leaving() {
            changed |= existed;
        }

        /** If the record has expired, the key may still be absent. Then {@link #hasChangedUnnoticed} decides. */
        @Override
        public void arrived(boolean isVolatile) {
            changed |= existed || !isVolatile;
        }

        void end() {
            if (key.observer(WatchedKeys.this) != null && --key.watchers == 0) {
                distinct.decrement();
            }
            key.remove(WatchedKeys.this);
            ObservedKeys.tidy(key);
        }

        /** Returns whether the key has expired or appeared without a report. Its partition is locked. */
        boolean hasChangedUnnoticed(long nowMs) {
            return existed != key.isAlive(nowMs);
        }
    }

    private static final StateKey<Client, WatchedKeys> KEY = new StateKey<>();

    /** Like {@link #KEY}, but also set while a transaction has {@linkplain #take taken} the keys. */
    private static final StateKey<Client, WatchedKeys> LATEST = new StateKey<>();

    private static final StateKey<ServerState, LongAdder> DISTINCT = new StateKey<>(server -> new LongAdder());

    /** So many bytes of a client's keys take nothing from the {@link KeyNameBudget}, whose lock all loops share. */
    private static final int OWN_BYTES = 1 << 10;

    private final FairShare.Claim claim;
    private final LongAdder distinct;
    private final List<Watch> watches = new ArrayList<>();
    private final long openedNs;
    private volatile boolean changed;
    private volatile boolean isOpen;
    private volatile long bytes;

    /** One bit for each of the {@link WatchGate}'s ranges of slots that is home to a watched key. */
    private volatile long ranges;

    private WatchedKeys(ServerState server, Client client) {
        this.claim = KeyNameBudget.ofWatchedKeys(server).claim(QuotaOwner.of(client), () -> {
            changed = true;
            client.connection().onLoop(this::forget);
        });
        this.distinct = server.states().get(DISTINCT);
        this.openedNs = server.nanoTime();
    }

    /** Returns the keys that a client watches, if its EXEC could still succeed. Any thread. */
    static @Nullable WatchedKeys ifOpen(Client client) {
        return client.states().find(LATEST) instanceof WatchedKeys watched && watched.isOpen && !watched.changed
                ? watched
                : null;
    }

    long openedNs() {
        return openedNs;
    }

    long ranges() {
        return ranges;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // only its client's loop writes
    void addRanges(long more) {
        ranges |= more;
    }

    /** Returns the keys that a client watches, or null. */
    public static @Nullable WatchedKeys of(Client client) {
        return client.states().find(KEY);
    }

    /** Returns the keys that a client watches, made if there are none. */
    public static WatchedKeys open(ServerState server, Client client) {
        WatchedKeys known = of(client);
        if (known == null) {
            known = new WatchedKeys(server, client);
            client.states().set(KEY, known);
            client.states().set(LATEST, known);
            known.isOpen = true;
        }
        return known;
    }

    /** Detaches the watched keys from a client and returns them, or null. The caller calls {@link #forget()}. */
    public static @Nullable WatchedKeys take(Client client) {
        WatchedKeys known = of(client);
        if (known != null) {
            client.states().set(KEY, null);
        }
        return known;
    }

    /** Ends WATCH for a client. Locks as it goes. */
    public static void forget(Client client) {
        WatchedKeys known = take(client);
        if (known != null) {
            known.forget();
        }
    }

    /** Returns how many keys a client watches; none after one of them has changed. Any thread. */
    public static int count(Client client) {
        WatchedKeys known = of(client);
        return known == null || known.changed ? 0 : known.watches.size();
    }

    /** Returns how many different keys all clients watch. */
    public static int distinctKeys(ServerState server) {
        return Math.max(0, server.states().get(DISTINCT).intValue());
    }

    /** Returns whether a key that a client watches has changed, so that EXEC will do nothing. */
    public static boolean areChanged(Client client) {
        WatchedKeys known = of(client);
        return known != null && known.isChanged();
    }

    /**
     * Watches a key whose partition is locked, unless it is watched already. Returns false if all clients' watched keys
     * take too much memory, and this client the most.
     */
    @SuppressWarnings("NonAtomicVolatileUpdate") // only its client's loop writes
    public boolean add(Partition partition, int db, long hash, byte[] key, long nowMs) {
        if (changed) {
            return true; // EXEC will do nothing anyway
        }
        ObservedKey interest = ObservedKeys.open(partition, db, hash, key);
        if (interest.observer(this) != null) {
            return true;
        }
        long more = KeyNameBudget.bytesOf(key.length);
        long shared = Math.min(more, bytes + more - OWN_BYTES);
        if (shared > 0 && !claim.take(shared)) {
            ObservedKeys.tidy(interest);
            return false;
        }
        bytes += more;
        Watch watch = new Watch(interest, interest.isAlive(nowMs));
        interest.add(this, watch);
        watches.add(watch);
        if (interest.watchers++ == 0) {
            distinct.increment();
        }
        return true;
    }

    @Override
    public long bytes() {
        return bytes;
    }

    /** Makes EXEC fail, because keys were watched on another node. */
    public void assumeChanged() {
        changed = true;
    }

    public boolean isChanged() {
        return changed;
    }

    /** Returns whether any key has changed by now. The keys' partitions are locked. */
    public boolean isChanged(long nowMs) {
        return changed || watches.stream().anyMatch(watch -> watch.hasChangedUnnoticed(nowMs));
    }

    /** Returns the keys. Their partitions are locked. */
    public List<ObservedKey> keys() {
        return watches.stream().map(watch -> watch.key).toList();
    }

    /** Undoes {@link #take}. */
    public void giveBack(Client client) {
        client.states().set(KEY, this);
    }

    public void addPartitions(LockSet to) {
        watches.forEach(watch -> to.add(watch.key.hash));
    }

    /** Ends the watch on all keys. Locks as it goes. */
    public void forget() {
        isOpen = false;
        for (Watch watch : watches) {
            Partition partition = watch.key.partition;
            partition.lock();
            try {
                watch.end();
            } finally {
                partition.unlock();
            }
        }
        watches.clear();
        if (bytes > OWN_BYTES) {
            claim.keep(0);
        }
        bytes = 0;
    }
}
