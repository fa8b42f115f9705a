package dev.torc.commands.feature.blocking;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.QuotaOwner;
import dev.torc.commands.call.client.Shortage;
import dev.torc.commands.call.client.Shortages;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.quota.QuotaItem;
import dev.torc.commands.feature.quota.QuotaUsage;
import dev.torc.heap.SharedHeap;
import dev.torc.memory.Memory;
import dev.torc.protocol.text.Glob;
import dev.torc.store.Change.Cause;
import dev.torc.store.DeleteListener;
import dev.torc.store.Extension;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.PartitionTags;
import dev.torc.store.hashing.Hasher;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.SlotSet;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Load leases on missing and stale keys, which prevent cache stampedes (single flight). Of many clients that want a
 * value, one gets a lease with a token, loads the value and stores it with the token. The token becomes invalid when
 * another client or region changes or deletes the key, when one of its tags is invalidated, and when it expires. The
 * origin is therefore queried once, and a slow loader never overwrites a fresh value with a stale one. If the client
 * disconnects, the next one that asks gets the lease.
 *
 * <p>When all leases take too much memory, the oldest ones of the {@linkplain QuotaUsage largest holder} are revoked.
 * Their values are refused, and the clients that wait for them may load. Each partition reserves room for a few leases,
 * so that the usual lease writes nothing that partitions share.
 *
 * <p>Leases are in memory only: after a restart or a failover no token is valid. Callers hold the lock of the key's
 * partition.
 */
public final class Leases {
    /** One client's right to load a key's value. */
    private final class Lease extends QuotaItem implements KeyObserver {
        private final ObservedKey key;
        private final long client;
        private final long token;
        private final long endMs;
        private final long invalidation;
        private final long number;

        /** The bytes that it takes of its partition's own room, or 0 if it is among the {@link #holdings}. */
        private long ownBytes;

        /**
         * @param client the client that has the lease
         * @param token identifies the lease when the client stores the value
         * @param endMs Unix milliseconds
         * @param invalidation number of the last invalidation when loading began
         */
        Lease(ObservedKey key, QuotaOwner client, long token, long endMs, long invalidation) {
            super(client);
            this.key = key;
            this.client = client.connection();
            this.token = token;
            this.endMs = endMs;
            this.invalidation = invalidation;
            this.number = ++leasesOf(key.partition).granted;
        }

        @Override
        public void changed(Cause cause) {
            if (cause == Cause.COMMAND || cause == Cause.REGION) {
                end(this);
            }
        }

        @Override
        public void outdated() {
            end(this);
            letNextLoad(key);
        }
    }

    /** The leases of one partition. Guarded by its lock. */
    private static final class OpenLeases {
        final SequencedSet<Lease> byAge = new LinkedHashSet<>();
        final SequencedSet<Lease> byEnd = new TreeSet<>(BY_END);
        long granted;
        long ownBytes;
    }

    /** The size of each partition's own room. */
    private static final long OWN_BYTES = 8 << 10;

    private static final StateKey<ServerState, Leases> KEY = new StateKey<>(Leases::new);

    /** How far below their share the leases are brought, so that the largest holder is seldom searched. */
    private static final long ROOM_BYTES = 64 << 10;

    /** How far leases may exceed their share while other threads have the partitions of those that must end. */
    private static final long SURPLUS_BYTES = 8 << 20;

    /** Most leases of one holder that end before the largest holder is searched again. */
    private static final int ENDED_AT_ONCE = 64;

    private static final Comparator<Lease> BY_END =
            Comparator.<Lease>comparingLong(lease -> lease.endMs).thenComparingLong(lease -> lease.number);

    private final LongSupplier random;

    private final Shortages shortages;
    private final QuotaUsage<Lease> holdings = new QuotaUsage<>();

    private final List<OpenLeases> byPartition;

    public static Leases of(ServerState server) {
        return server.states().get(KEY);
    }

    private Leases(ServerState server) {
        int partitions = server.keyspace().partitions();
        this.random = server.random();
        this.shortages = server.clients().shortages();
        server.whenForgotten(holdings::close);
        this.byPartition = Stream.generate(OpenLeases::new).limit(partitions).toList();
    }

    /**
     * Grants the caller a lease.
     *
     * @return a token above 0; 0 if another client has the lease
     */
    public long grant(Call call, Key key, long ms) {
        Lease held = of(call, key);
        // A disconnected client may still return with its token, but nobody waits for it.
        if (held != null
                && held.endMs >= call.nowMs()
                && call.server().clients().get(held.client) != null) {
            return 0;
        }
        long token = random.getAsLong() >>> 1 | 1;
        QuotaOwner holder = QuotaOwner.of(call.client());
        if (held != null) {
            end(held);
        }
        long bytes = KeyNameBudget.bytesOf(key.length());
        if (bytes > KeyNameBudget.BYTES_MAX || (bytes > OWN_BYTES && !SharedHeap.PROCESS.hasRoom(bytes, 0))) {
            shortages.count(Shortage.EVICTED_LEASES, holder);
            return token; // it is void from the start, and the name is never copied to the heap
        }
        byte[] name = Memory.toArray(key.address(), key.length());
        ObservedKey interest = ObservedKeys.open(call.partition(key), call.db(), key.hash(), name);
        long invalidation = call.keyspace().invalidations().last();
        Lease lease = new Lease(interest, holder, token, call.nowMs() + ms, invalidation);
        interest.add(Leases.class, lease);
        OpenLeases open = leasesOf(interest.partition);
        open.byAge.add(lease);
        open.byEnd.add(lease);
        noteOldest(interest.partition);
        if (open.ownBytes + bytes <= OWN_BYTES) {
            open.ownBytes += bytes;
            lease.ownBytes = bytes;
        } else {
            long total = holdings.add(lease, bytes);
            boolean hasHeap = total < SURPLUS_BYTES || SharedHeap.PROCESS.hasRoom(bytes, total);
            if (total > KeyNameBudget.BYTES_MAX || !hasHeap) {
                makeRoom(lease, Math.min(total, KeyNameBudget.BYTES_MAX));
            }
        }
        return token;
    }

    /** Ends the oldest leases of the largest holders. Ends the new one if too few of those can be reached. */
    private void makeRoom(Lease added, long limit) {
        boolean hasEnded = true;
        while (hasEnded && isCrowded(limit)) {
            hasEnded = false;
            List<Lease> oldest = holdings.ofLargest(added.holder(), 2 * ENDED_AT_ONCE);
            for (Lease lease : oldest.subList(0, (oldest.size() + 1) / 2)) {
                hasEnded |= isCrowded(limit) && evict(lease, added.key.partition);
            }
        }
        if (holdings.total() > KeyNameBudget.BYTES_MAX + SURPLUS_BYTES) {
            evict(added, added.key.partition);
        }
    }

    private boolean isCrowded(long limit) {
        return holdings.total() > limit - ROOM_BYTES;
    }

    /**
     * Ends a lease early. Returns false if its partition is taken: to wait for it out of order could deadlock.
     *
     * @param locked the partition that the caller holds
     */
    private boolean evict(Lease lease, Partition locked) {
        Partition partition = lease.key.partition;
        boolean isOther = partition.number() != locked.number();
        if (isOther && !partition.tryLock()) {
            return false;
        }
        try {
            if (leasesOf(partition).byAge.contains(lease)) {
                lease.outdated();
                shortages.count(Shortage.EVICTED_LEASES, lease.holder());
            }
            return true;
        } finally {
            if (isOther) {
                partition.unlock();
            }
        }
    }

    /** Returns when the key's lease ends, Unix milliseconds; -1 if it has none. */
    public long endMs(Call call, Key key) {
        Lease lease = of(call, key);
        return lease == null ? -1 : lease.endMs;
    }

    /** Returns the number of the last invalidation of tags before the key's lease was granted; 0 if it has none. */
    public long lastInvalidation(Call call, Key key) {
        Lease lease = of(call, key);
        return lease == null ? 0 : lease.invalidation;
    }

    /**
     * Ends the caller's lease. Returns whether it may store what it has loaded.
     *
     * @param argument the argument with its token
     * @param tags the tags that the value will have
     */
    public boolean redeem(Call call, Key key, int argument, Extension tags) {
        Lease lease = own(call, key, argument);
        if (lease == null) {
            return false;
        }
        boolean stale = !call.partition(key).tags().admits(key, tags, lease.invalidation);
        end(lease);
        if (stale) {
            letNextLoad(lease.key);
        }
        return !stale;
    }

    /**
     * Ends the caller's lease without a value, so that the next waiting client may load it. Returns false if the caller
     * does not have the lease.
     */
    public boolean release(Call call, Key key, int argument) {
        Lease lease = own(call, key, argument);
        if (lease != null) {
            end(lease);
            letNextLoad(lease.key);
        }
        return lease != null;
    }

    /** Returns the key's lease if it is open and an argument is its token. */
    private static @Nullable Lease own(Call call, Key key, int argument) {
        Lease lease = of(call, key);
        if (lease == null
                || lease.endMs < call.nowMs()
                || !call.isInteger(argument)
                || call.integer(argument) != lease.token) {
            return null;
        }
        return lease;
    }

    private static @Nullable Lease of(Call call, Key key) {
        ObservedKey interest =
                ObservedKeys.find(call.partition(key), call.db(), key.hash(), key.address(), key.length());
        return interest == null ? null : (Lease) interest.observer(Leases.class);
    }

    private OpenLeases leasesOf(Partition partition) {
        return byPartition.get(partition.number());
    }

    /** Has the store remember all tags that are invalidated while a partition's oldest lease is open. */
    private void noteOldest(Partition partition) {
        SequencedSet<Lease> leases = leasesOf(partition).byAge;
        partition.tags().loadsSince(leases.isEmpty() ? PartitionTags.NO_LOADS : leases.getFirst().invalidation);
    }

    private void end(Lease lease) {
        lease.key.remove(Leases.class);
        OpenLeases open = leasesOf(lease.key.partition);
        open.byAge.remove(lease);
        open.byEnd.remove(lease);
        noteOldest(lease.key.partition);
        if (lease.ownBytes == 0) {
            holdings.remove(lease);
        }
        open.ownBytes -= lease.ownBytes;
        lease.ownBytes = 0;
        ObservedKeys.tidy(lease.key);
    }

    /**
     * Lets the first waiting client that can load a key's value do so, because the key's last lease ended without a
     * value.
     */
    private static void letNextLoad(ObservedKey key) {
        WaitQueue queue = WaitQueue.of(key);
        BlockedCommand at = queue == null ? null : queue.after(0);
        while (queue != null && at != null) {
            if (at.waiter instanceof ValueLoader loader) {
                loader.mayLoad();
                if (at.leave()) {
                    at.tell(Outcome.Plain.TIME_OVER);
                }
                return;
            }
            at = queue.after(at.number);
        }
    }

    /** Ends leases whose time is over, in a locked partition. */
    public void tidy(Partition partition, long nowMs) {
        SequencedSet<Lease> leases = leasesOf(partition).byEnd;
        while (!leases.isEmpty() && leases.getFirst().endMs < nowMs) {
            end(leases.getFirst());
        }
    }

    /**
     * Ends the leases of keys whose names match a pattern, because the values that clients are loading for them are out
     * of date. The partition is locked.
     */
    public void outdate(Partition partition, int db, byte[] pattern) {
        if (partition.deleteListener() instanceof DeleteListener withoutLeases) {
            withoutLeases.deletedMatching(db, pattern);
        }
        for (Lease lease : List.copyOf(leasesOf(partition).byAge)) {
            if (lease.key.db == db && Glob.matches(pattern, lease.key.name, false)) {
                lease.outdated();
            }
        }
    }

    /** Ends the leases of all matching keys. All partitions are locked. */
    public void outdate(Keyspace keyspace, int db, byte[] pattern) {
        for (int i = 0; i < keyspace.partitions(); i++) {
            outdate(keyspace.partition(i), db, pattern);
        }
    }

    /** Ends the leases of a range of slots, whose values may be out of date. The partition is locked. */
    public void outdate(Partition partition, int db, int firstSlot, int lastSlot) {
        if (partition.deleteListener() instanceof DeleteListener withoutLeases) {
            withoutLeases.deletedSlots(db, firstSlot, lastSlot);
        }
        for (Lease lease : List.copyOf(leasesOf(partition).byAge)) {
            int slot = Hasher.slot(lease.key.hash);
            if (lease.key.db == db && slot >= firstSlot && slot <= lastSlot) {
                lease.outdated();
            }
        }
    }

    /**
     * Ends the leases of keys whose slots have moved to another node, because this node does not hear of changes there.
     * Locks as it goes.
     */
    public void forget(Keyspace keyspace, SlotSet slots) {
        keyspace.forEachPartition(partition -> {
            for (Lease lease : List.copyOf(leasesOf(partition).byAge)) {
                if (slots.contains(keyspace.homes().of(lease.key.db, lease.key.name))) {
                    end(lease);
                }
            }
        });
    }

    /** Returns how many leases there are, including some that have just ended. Takes no lock. */
    public int count() {
        return byPartition.stream().mapToInt(open -> open.byAge.size()).sum();
    }
}
