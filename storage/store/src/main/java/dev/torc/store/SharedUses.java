package dev.torc.store;

import dev.torc.memory.Memory;
import dev.torc.store.eviction.EvictionPolicy;
import dev.torc.store.hashing.Key;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tells the other nodes of a shard which keys were read, so that the primary does not evict what its replicas serve,
 * and its successor knows the hot keys. Thread-safe.
 *
 * <p>A read is reported only if it changes the key's eviction state, so a hot key costs about as much as a cold one.
 * Reports are hints: they bypass the journal, and a full batch takes no more. Each is a database and a length, as two
 * big-endian bytes each, and the key. A hash would not do, because each node has its own seed.
 *
 * <p>A replica also reports the values that it needs in plain form, and marks these reports as {@link #COSTLY}. The
 * primary then keeps them plain too and evicts for them, which frees the same room on the replica.
 *
 * <p>A read notes its key under the partition lock that it already holds. The links gather these notes, and skip a
 * locked partition, because a long script must not delay heartbeats or acknowledgements.
 */
public final class SharedUses {
    private static final int BATCH_BYTES = 64 << 10;
    private static final int KEY_BYTES_MAX = 1 << 10;
    private static final int HEADER_BYTES = 2 * Character.BYTES;

    /**
     * A flag in a report's database. Version 1.2.0 skips such a report, because it has no such database. With more
     * databases than this, nothing is flagged.
     */
    private static final int COSTLY = 0x8000;

    private final Keyspace keyspace;

    /** The peers that get reports. This object's monitor guards the set and their batches. */
    private final Set<Peer> peers = new HashSet<>();

    /** Each partition's reports, guarded by its lock; null until a peer asks for any. */
    private volatile ByteBuffer @Nullable [] byPartition;

    /** Rotates, so that full batches do not always leave out the same partitions. */
    private int firstPartition;

    SharedUses(Keyspace keyspace) {
        this.keyspace = keyspace;
    }

    /** Returns whether this node may have to evict soon, if only to make compressed values plain. */
    public boolean areNeeded() {
        long limit = keyspace.memory().maxmemory();
        return limit != 0
                && keyspace.memory().plainBytesNow() > limit / 4 * 3
                && keyspace.partition(0).evictor().policy() != EvictionPolicy.NOEVICTION;
    }

    public Peer newPeer() {
        return new Peer();
    }

    /** Notes a read of a key in a locked partition. */
    void read(int partition, int db, Key key) {
        if (byPartition instanceof ByteBuffer[] all
                && key.length() <= KEY_BYTES_MAX
                && all[partition].remaining() >= HEADER_BYTES + key.length()) {
            ByteBuffer reports = all[partition].putChar((char) db).putChar((char) key.length());
            Memory.copy(key.address(), reports.array(), reports.arrayOffset() + reports.position(), key.length());
            reports.position(reports.position() + key.length());
        }
    }

    /** Notes a read, in a locked partition, of a value that is too costly to keep compressed. */
    void readAtCost(int partition, int db, Key key) {
        read(partition, db | costlyFlag(), key);
    }

    private int costlyFlag() {
        return keyspace.databases() <= COSTLY ? COSTLY : 0;
    }

    private synchronized byte[] takeFor(Peer peer) {
        ByteBuffer[] all = byPartition;
        if (all == null) {
            all = new ByteBuffer[keyspace.partitions()];
            int bytes = Math.max(BATCH_BYTES / all.length, HEADER_BYTES + KEY_BYTES_MAX);
            Arrays.setAll(all, _ -> ByteBuffer.allocate(bytes));
            byPartition = all;
        }
        peers.add(peer);
        firstPartition = (firstPartition + 1) % all.length;
        for (int i = 0; i < all.length; i++) {
            Partition partition = keyspace.partition((firstPartition + i) % all.length);
            if (partition.tryLock()) {
                try {
                    ByteBuffer reports = all[partition.number()];
                    share(reports, null);
                    reports.clear();
                } finally {
                    partition.unlock();
                }
            }
        }
        byte[] batch = peer.batch.toByteArray();
        peer.batch.reset();
        return batch;
    }

    /** Adds the reports before a buffer's position to the batches that have room for them. */
    private synchronized void share(ByteBuffer reports, @Nullable Peer source) {
        for (Peer peer : peers) {
            if (!peer.equals(source) && peer.batch.size() + reports.position() <= BATCH_BYTES) {
                peer.batch.write(reports.array(), reports.arrayOffset(), reports.position());
            }
        }
    }

    private synchronized void remove(Peer peer) {
        if (peers.remove(peer) && peers.isEmpty()) {
            byPartition = null;
        }
    }

    /** The exchange with one other node. */
    public final class Peer implements AutoCloseable {
        private final ByteArrayOutputStream batch = new ByteArrayOutputStream();

        /** These four belong to the thread that calls {@link #receive}. */
        private final ReadAhead ahead = new ReadAhead(keyspace);

        private final Key[] keys = new Key[ReadAhead.KEYS_MAX];
        private final int[] dbs = new int[ReadAhead.KEYS_MAX];
        private final boolean[] areCostly = new boolean[ReadAhead.KEYS_MAX];

        private Peer() {
            Arrays.setAll(keys, _ -> new Key());
        }

        /** Returns the reports since the last call, and collects the next batch. */
        public byte[] take() {
            return takeFor(this);
        }

        /** Applies this node's reports up to the first malformed one. Passes them on if there is none. */
        public void receive(long address, long length, long nowMs) {
            ByteBuffer reports = ByteBuffer.wrap(Memory.toArray(address, (int) Math.min(length, BATCH_BYTES)));
            while (reports.remaining() >= HEADER_BYTES) {
                if (!applySome(reports, address, nowMs)) {
                    return;
                }
            }
            share(reports, this);
        }

        /**
         * Applies the next few reports, and returns false at a malformed one. This node has not read these keys, so it
         * prefetches them together.
         */
        private boolean applySome(ByteBuffer reports, long address, long nowMs) {
            int count = 0;
            boolean isWellFormed = true;
            while (isWellFormed && count < keys.length && reports.remaining() >= HEADER_BYTES) {
                int flagged = reports.getChar();
                int db = flagged & ~costlyFlag();
                int keyBytes = reports.getChar();
                isWellFormed = keyBytes <= reports.remaining();
                if (isWellFormed) {
                    Key key = keys[count].set(address + reports.position(), keyBytes, keyspace.hasher());
                    reports.position(reports.position() + keyBytes);
                    if (db < keyspace.databases()) {
                        areCostly[count] = db != flagged;
                        dbs[count++] = db;
                        ahead.add(db, key.hash());
                    }
                }
            }
            ahead.run();
            for (int i = 0; i < count; i++) {
                ahead.hint(i, keys[i]);
                touch(dbs[i], keys[i], nowMs, areCostly[i]);
            }
            return isWellFormed;
        }

        private void touch(int db, Key key, long nowMs, boolean isCostly) {
            Partition partition = keyspace.partitionOf(key);
            if (!partition.tryLock()) {
                return;
            }
            try {
                partition.touch(db, key, nowMs, isCostly);
            } finally {
                partition.unlock();
            }
        }

        /** Stops collecting until the next {@link #take}. */
        @Override
        public void close() {
            remove(this);
        }
    }
}
