package dev.torc.replay.prediction;

import dev.torc.memory.NativeBuffer;
import dev.torc.memory.PageHeap;
import dev.torc.replay.workload.TraceRequest;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.SsdTier;
import dev.torc.store.eviction.EvictionPolicy;
import dev.torc.store.hashing.Key;
import dev.torc.store.ssd.Place;
import dev.torc.tier.ValueLog;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A server's store, used by one thread. Its values consist of zeros, and its SSD is never too slow.
 *
 * <p>This is the real store, because a separate model would have to follow every change of eviction.
 */
final class ModelCache implements AutoCloseable {
    private static final long START_MS = 1_800_000_000_000L;
    private static final long ADDRESS_BYTES = 8L << 30;
    private static final int PARTITIONS = 16;
    private static final long TIDY_EVERY_MS = 100;
    private static final int TIDIED_ENTRIES = 10_000;
    private static final int TIDIED_SEGMENTS = 16;

    // A server's default settings.
    private static final int SAMPLES = 5;
    private static final int LFU_LOG_FACTOR = 10;
    private static final int LFU_DECAY_MINUTES = 1;

    private final PageHeap pages = new PageHeap(ADDRESS_BYTES);

    private final LongSupplier random = new SplittableRandom(1)::nextLong;
    private final Keyspace keyspace = new Keyspace(PARTITIONS, 1, pages, random, START_MS);
    private final Key key = new Key();
    private final @Nullable SsdTier tier;
    private NativeBuffer name = NativeBuffer.confined(1);
    private NativeBuffer zeros = NativeBuffer.confined(1);
    private long nowMs = START_MS;
    private long tidiedMs = START_MS;
    private long misses;
    private long missedBytes;
    private long ssdHits;

    /** @param ssdBytes 0 for no SSD */
    ModelCache(long memoryBytes, long ssdBytes, EvictionPolicy policy) {
        keyspace.memory().evictionPolicy(policy, SAMPLES, LFU_LOG_FACTOR, LFU_DECAY_MINUTES, nowMs);
        keyspace.memory().maxmemory(memoryBytes);
        if (ssdBytes == 0) {
            tier = null;
        } else {
            ValueLog log = ValueLog.on(new SparseDrive(ssdBytes, ValueLog.writeBytes(ssdBytes)), () -> nowMs);
            tier = new SsdTier(keyspace, log, Runnable::run, () -> nowMs, random);
            keyspace.ssd(tier);
        }
    }

    /** @param elapsedMs time since the first request */
    void play(TraceRequest request, long elapsedMs) {
        nowMs = START_MS + elapsedMs;
        byte[] bytes = request.key().getBytes(StandardCharsets.ISO_8859_1);
        name = atLeast(name, bytes.length);
        name.put(0, bytes);
        Partition partition = keyspace.partitionOf(key.set(name.address(), bytes.length, keyspace.hasher()));
        switch (request.operation()) {
            case FETCH -> {
                if (!get(partition, request)) {
                    set(partition, request);
                }
            }
            case GET -> get(partition, request);
            case SET -> set(partition, request);
            case DELETE -> partition.runLocked(() -> partition.delete(0, key));
        }
        tidy();
    }

    private boolean get(Partition partition, TraceRequest request) {
        long record = find(partition);
        if (tier != null && record != 0 && Record.isOffloaded(record)) {
            Place place = SsdTier.place(0, key.hash(), record);
            tier.threads().fetch(place, tier.mayOffloadSoon(List.of(place)), () -> ssdHits++);
            record = find(partition);
        }
        if (record == 0) {
            misses++;
            missedBytes += request.size();
        }
        return record != 0;
    }

    private void set(Partition partition, TraceRequest request) {
        int size = request.size();
        if (size < keyspace.memory().maxmemory()
                && keyspace.memory().makeRoom((long) key.length() + size, nowMs, random)) {
            zeros = atLeast(zeros, size);
            long expireAtMs = request.ttlSeconds() == 0 ? Record.NEVER : nowMs + 1_000 * request.ttlSeconds();
            partition.runLocked(
                    () -> partition.set(0, key, Record.STRING, 0, zeros.address(), size, expireAtMs, nowMs));
        }
    }

    private long find(Partition partition) {
        return partition.callLocked(() -> partition.find(0, key, nowMs, Partition.Access.READ));
    }

    private static NativeBuffer atLeast(NativeBuffer buffer, int bytes) {
        if (buffer.size() >= bytes) {
            return buffer;
        }
        buffer.close();
        return NativeBuffer.confined(2L * bytes);
    }

    /** Does the work that a server does between requests. */
    private void tidy() {
        while (tier != null && tier.work()) {
            // The SSD catches up.
        }
        if (nowMs - tidiedMs >= TIDY_EVERY_MS) {
            tidiedMs = nowMs;
            for (int i = 0; i < PARTITIONS; i++) {
                keyspace.expireSome(i, nowMs, TIDIED_ENTRIES);
                keyspace.partition(i).sweepAges(TIDIED_SEGMENTS, nowMs);
            }
        }
    }

    /** @param scale how many keys of the workload each key of this model stands for */
    Outcome outcome(long scale) {
        long written = tier == null ? 0 : tier.log().stats().writtenBytes();
        return new Outcome(
                misses * scale, missedBytes * scale, ssdHits * scale, keyspace.size(0) * scale, written * scale);
    }

    @Override
    public void close() {
        if (tier != null) {
            tier.close();
        }
        name.close();
        zeros.close();
        pages.close();
    }
}
