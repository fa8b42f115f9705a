package dev.torc.store;

import dev.torc.memory.Memory;
import dev.torc.store.eviction.EvictionPolicy;
import dev.torc.store.hashing.Key;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells the other nodes of a shard which keys were read, so that the primary does not evict what its replicas serve,
 * and its successor knows the hot keys. Thread-safe.
 *
 * <p>A read is reported only if it changes the key's eviction state, so a hot key costs about as much as a cold one.
 * Reports are hints: they bypass the journal, and a full batch takes no more. Each is a database and a length, as two
 * big-endian bytes each, and the key. A hash would not do, because each node has its own seed.
 */
public final class SharedUses {
    private static final int BATCH_BYTES = 64 << 10;
    private static final int KEY_BYTES_MAX = 1 << 10;
    private static final int HEADER_BYTES = 2 * Character.BYTES;

    private final Keyspace keyspace;

    /** The peers whose batches have room. Reads cost nothing while there is none. */
    private volatile List<Peer> collecting = List.of();

    SharedUses(Keyspace keyspace) {
        this.keyspace = keyspace;
    }

    /** Returns whether this node may have to evict soon. */
    public boolean areNeeded() {
        long limit = keyspace.memory().maxmemory();
        return limit != 0
                && keyspace.memory().usedBytes() > limit / 4 * 3
                && keyspace.partition(0).evictor().policy() != EvictionPolicy.NOEVICTION;
    }

    public Peer newPeer() {
        return new Peer();
    }

    void read(int db, Key key) {
        report(db, key, null);
    }

    private void report(int db, Key key, @Nullable Peer source) {
        List<Peer> peers = collecting;
        for (int i = 0; i < peers.size() && key.length() <= KEY_BYTES_MAX; i++) {
            if (!peers.get(i).equals(source)) {
                peers.get(i).add(db, key);
            }
        }
    }

    private synchronized void collect(Peer peer, boolean isOn) {
        if (isOn != collecting.contains(peer)) {
            List<Peer> next = new ArrayList<>(collecting);
            if (!next.remove(peer)) {
                next.add(peer);
            }
            collecting = List.copyOf(next);
        }
    }

    /** The exchange with one other node. */
    public final class Peer implements AutoCloseable {
        private ByteBuffer batch = ByteBuffer.allocate(0);

        private Peer() {}

        private synchronized void add(int db, Key key) {
            if (batch.remaining() < HEADER_BYTES + key.length()) {
                collect(this, false);
                return;
            }
            batch.putChar((char) db).putChar((char) key.length());
            Memory.copy(key.address(), batch.array(), batch.position(), key.length());
            batch.position(batch.position() + key.length());
        }

        /** Returns the reports since the last call, and collects the next batch. */
        public synchronized byte[] take() {
            byte[] reports = Arrays.copyOf(batch.array(), batch.position());
            batch = batch.capacity() == 0 ? ByteBuffer.allocate(BATCH_BYTES) : batch.clear();
            collect(this, true);
            return reports;
        }

        /** Applies this node's reports up to the first malformed one, and passes them on. Locks as it goes. */
        public void receive(long address, long length, long nowMs) {
            ByteBuffer reports = ByteBuffer.wrap(Memory.toArray(address, (int) Math.min(length, BATCH_BYTES)));
            Key key = new Key();
            while (reports.remaining() >= HEADER_BYTES) {
                int db = reports.getChar();
                int keyBytes = reports.getChar();
                if (keyBytes > reports.remaining()) {
                    return;
                }
                key.set(address + reports.position(), keyBytes, keyspace.hasher());
                reports.position(reports.position() + keyBytes);
                if (db < keyspace.databases()) {
                    touch(db, key, nowMs);
                    report(db, key, this);
                }
            }
        }

        private void touch(int db, Key key, long nowMs) {
            Partition partition = keyspace.partitionOf(key);
            partition.lock();
            try {
                partition.touch(db, key, nowMs);
            } finally {
                partition.unlock();
            }
        }

        /** Stops collecting until the next {@link #take}. */
        @Override
        public void close() {
            collect(this, false);
        }
    }
}
