package dev.torc.search.index;

import dev.torc.search.schema.Schema;
import dev.torc.store.IndexedRecords;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.SecondaryIndexes;
import dev.torc.store.SsdTier;
import dev.torc.store.hashing.Key;
import dev.torc.store.ssd.Place;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The search indexes of a server. Thread-safe.
 *
 * <h2>Why a search is correct</h2>
 *
 * <p><b>The store is authoritative, and an index only proposes candidates.</b> An index describes records regardless of
 * the time. It includes dead ones that are not yet freed, because on a replica such an entry can come back.
 *
 * <p><b>No change is missed.</b> The store reports each change of a key under its partition's lock, and the key goes
 * into that partition's {@link KeyQueue}. A {@link Batch} later reads the entry as it is then, so only the key matters
 * and not the change. The key leaves the queue when the index has the result. One thread at a time works on a
 * partition, so an older copy never replaces a newer one. Where keys are not known, the partition is scanned: for a new
 * index, and after its queue was full.
 *
 * <p><b>An acknowledged write is found.</b> Each queue counts its changes. A search reads these counts, and indexes
 * keys itself until all of them are reached. Only then does it take the read lock.
 *
 * <p><b>A dead entry is not found.</b> A delete and an eviction are changes. Expiry, tags, patterns and SSD errors
 * remove entries without one, so the {@link DocumentTable} has each entry's earliest expiry time, and whether it has
 * tags. An {@link IndexSearch} asks the store wherever that leaves a doubt, and for every entry that it reads. If the
 * entry may have changed since it was indexed, it is tested against the query again.
 *
 * <p><b>An index is complete, or it is not used.</b> FLUSHDB, SWAPDB and any failure in the middle of an update discard
 * the index's {@link Generation}, and a new one is built. Until then a search waits or fails, but never returns partial
 * results.
 *
 * <h2>Locks</h2>
 *
 * <p>The order is: a queue's turn, an index's read-write lock, a partition. A write takes only the last, so no search
 * blocks it. The read-write lock is fair, so searches and maintenance take turns.
 */
public final class Indexes implements AutoCloseable {
    private record Defined(Map<String, LiveIndex> byName, Prefixes<LiveIndex> prefixes) {
        Defined(Map<String, LiveIndex> byName) {
            this(byName, new Prefixes<>(byName.values(), index -> index.schema().prefixes()));
        }
    }

    private final IndexContext host;
    private final SecondaryIndexes hook = new Hook();

    /** The generations that have memory, including those that have ended. */
    private final Set<Generation> unfreed = ConcurrentHashMap.newKeySet();

    private volatile Defined defined = new Defined(Map.of());
    private boolean isClosed;

    /**
     * @param wallMs returns Unix milliseconds, on any thread
     * @param random is called on any thread
     */
    public Indexes(Keyspace keyspace, MaintenanceThreads upkeep, LongSupplier wallMs, LongSupplier random) {
        this.host = new IndexContext(keyspace, upkeep, wallMs, random, new Pressure());
    }

    /**
     * Makes these the only indexes. One whose schema is the same as before keeps its contents. Never waits, so the
     * caller may hold partitions' locks.
     */
    public synchronized void define(Collection<Schema> schemas) {
        if (isClosed) {
            return;
        }
        Map<String, LiveIndex> dropped = new LinkedHashMap<>(defined.byName);
        Map<String, LiveIndex> next = new LinkedHashMap<>();
        for (Schema schema : schemas) {
            LiveIndex known = dropped.get(schema.name());
            boolean stays = known != null && known.schema().equals(schema);
            next.put(schema.name(), stays ? dropped.remove(schema.name()) : new LiveIndex(host, schema, unfreed));
        }
        // The hook comes first: a search may begin to build an index as soon as it can find it.
        host.keyspace().indexes(next.isEmpty() ? null : hook);
        defined = new Defined(next);
        dropped.values().forEach(LiveIndex::drop);
        next.values().forEach(LiveIndex::buildSoon);
    }

    public @Nullable SearchIndex find(String name) {
        return defined.byName.get(name);
    }

    /** Returns the indexes in the order of their definitions. */
    public List<SearchIndex> all() {
        return List.copyOf(defined.byName.values());
    }

    /** Counts a use of keys for eviction, and lets offloaded values come back. The caller holds no partition's lock. */
    public void touch(List<String> keys) {
        Keyspace keyspace = host.keyspace();
        long nowMs = host.nowMs();
        try (KeyBuffer buffer = new KeyBuffer(keyspace.hasher())) {
            for (String name : keys) {
                Key key = buffer.set(name);
                Partition partition = keyspace.partitionOf(key);
                Place offloaded = partition.callLocked(() -> IndexedRecords.touch(partition, key, nowMs));
                if (offloaded != null && keyspace.ssd() instanceof SsdTier tier) {
                    tier.threads().prefetch(offloaded, true);
                }
            }
        }
    }

    /** Drops all indexes, waits for running searches, and frees all memory. The caller holds no partition's lock. */
    @Override
    public void close() {
        synchronized (this) {
            define(List.of());
            isClosed = true;
        }
        unfreed.forEach(Generation::free);
    }

    /** Passes the store's reports and questions on to the indexes of a key. Its loops allocate no iterator. */
    private final class Hook implements SecondaryIndexes {
        @Override
        public void changed(Partition partition, long key, int keyLength, boolean isEvicted) {
            List<LiveIndex> owners = defined.prefixes.ownersOf(key, keyLength);
            for (int i = 0; i < owners.size(); i++) {
                if (owners.get(i).current() instanceof Generation generation) {
                    generation.note(partition, key, keyLength, isEvicted);
                }
            }
        }

        @Override
        public void replaced() {
            defined.byName.values().forEach(LiveIndex::restart);
        }

        @Override
        public long bytesFor(long key, int keyLength) {
            List<LiveIndex> owners = defined.prefixes.ownersOf(key, keyLength);
            long bytes = 0;
            for (int i = 0; i < owners.size(); i++) {
                if (owners.get(i).current() instanceof Generation generation) {
                    bytes += generation.contents().bytesPerDocument();
                }
            }
            return bytes;
        }

        @Override
        public boolean willShrink() {
            return host.pressure().isAnyShrinking();
        }

        @Override
        public boolean areBehind() {
            return host.pressure().isAnyBehind();
        }

        @Override
        public boolean delays(long key, int keyLength) {
            List<LiveIndex> owners = defined.prefixes.ownersOf(key, keyLength);
            for (int i = 0; i < owners.size(); i++) {
                if (owners.get(i).current() instanceof Generation generation
                        && generation.pace().isBehind()) {
                    return true;
                }
            }
            return false;
        }

        @Override
        public boolean whenCaughtUp(Runnable task) {
            host.pressure().whenCaughtUp(task);
            return areBehind();
        }
    }
}
