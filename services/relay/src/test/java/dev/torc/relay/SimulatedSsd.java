package dev.torc.relay;

import dev.torc.memory.Memory;
import dev.torc.store.Keyspace;
import dev.torc.store.SsdTier;
import dev.torc.tier.Drive;
import dev.torc.tier.ValueLog;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;

/** A simulated server's SSD: the real tier and log on blocks in memory. Reads run on the caller's thread. */
final class SimulatedSsd implements Drive {
    private static final int SEGMENT_BYTES = 2 * BLOCK;

    final SsdTier tier;

    private final Map<Long, byte[]> blocks = new HashMap<>();
    private final Keyspace keyspace;
    private final LongSupplier clockMs;
    private final LongSupplier random;

    SimulatedSsd(Keyspace keyspace, LongSupplier clockMs, long seed) {
        this.keyspace = keyspace;
        this.clockMs = clockMs;
        this.random = new SplittableRandom(seed)::nextLong;
        ValueLog log = new ValueLog(this, SEGMENT_BYTES, BLOCK, clockMs);
        this.tier = new SsdTier(keyspace, log, Runnable::run, clockMs, random);
        keyspace.ssd(tier);
    }

    /** Moves the long values out of memory, and evicts nothing. */
    void takeValues() {
        long limit = keyspace.memory().maxmemory();
        keyspace.hold(Keyspace.Hold.PAUSE, true);
        keyspace.memory().maxmemory(1);
        while (keyspace.memory().evictSome(1, clockMs.getAsLong(), random)) {
            write();
        }
        keyspace.memory().maxmemory(limit);
        keyspace.hold(Keyspace.Hold.PAUSE, false);
    }

    /** Does the work of the thread that writes. */
    void write() {
        while (tier.work()) {}
    }

    @Override
    public long bytes() {
        return 1L << 30;
    }

    @Override
    public void read(long offset, long address, int length) {
        for (int at = 0; at < length; at += BLOCK) {
            Memory.copy(blocks.getOrDefault(offset + at, new byte[BLOCK]), 0, address + at, BLOCK);
        }
    }

    @Override
    public void write(long offset, long address, int length) {
        for (int at = 0; at < length; at += BLOCK) {
            blocks.put(offset + at, Memory.toArray(address + at, BLOCK));
        }
    }

    @Override
    public void close() {
        tier.close();
    }
}
