package dev.torc.store;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.memory.PageHeap;
import dev.torc.store.curve.HitCurve;
import dev.torc.store.eviction.EvictionPolicy;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.TagHash;
import java.util.SplittableRandom;
import java.util.function.IntConsumer;

/**
 * An application in front of a store that samples its keys. Keys are numbers, and time passes when the test says so.
 */
final class CacheUser implements AutoCloseable {
    final Keyspace keyspace;
    long nowMs = 1_800_000_000_000L;

    private final PageHeap pages = new PageHeap(1L << 30);
    private final SplittableRandom random = new SplittableRandom(Long.getLong("torc.seed", 1));
    private final NativeBuffer name = NativeBuffer.confined(Integer.BYTES);
    private final NativeBuffer value = NativeBuffer.confined(1_000);
    private final NativeBuffer extension = NativeBuffer.confined(Extension.BYTES_MAX);
    private final Key key = new Key();
    private long nextSecondMs = nowMs + 1_000;
    private long reads;
    private long hits;

    CacheUser(EvictionPolicy policy, long maxmemory) {
        keyspace = new Keyspace(16, 1, pages, random::nextLong, nowMs);
        keyspace.memory().maxmemory(maxmemory);
        keyspace.memory().evictionPolicy(policy, 5, 10, 1, nowMs);
        keyspace.curve().turn(true);
    }

    private Partition lock(int number) {
        Memory.putInt(name.address(), number);
        Partition partition = keyspace.partitionOf(key.set(name.address(), Integer.BYTES, keyspace.hasher()));
        partition.lock();
        return partition;
    }

    boolean read(int number) {
        Partition partition = lock(number);
        boolean isHit = partition.find(0, key, nowMs, Partition.Access.READ) != 0;
        partition.unlock();
        reads++;
        hits += isHit ? 1 : 0;
        return isHit;
    }

    /** Reads a key, and stores it if it is missing. */
    void fetch(int number, int bytes, long ttlMs) {
        if (!read(number)) {
            set(number, bytes, ttlMs, 0);
        }
    }

    /** A time to live or a tag of 0 means none. */
    void set(int number, int bytes, long ttlMs, int tag) {
        keyspace.memory().makeRoom(bytes, nowMs, random::nextLong);
        long tags = tag == 0
                ? 0
                : new Extension()
                        .beginTags(keyspace.invalidations().last())
                        .addTag(tag)
                        .write(extension.address());
        long expireAtMs = ttlMs == 0 ? Record.NEVER : nowMs + ttlMs;
        Partition partition = lock(number);
        partition.setExtended(0, key, Record.STRING, Record.RAW, value.address(), bytes, expireAtMs, tags, nowMs);
        partition.unlock();
    }

    void delete(int number) {
        Partition partition = lock(number);
        if (!partition.delete(0, key)) {
            partition.outdate(0, key);
        }
        partition.unlock();
    }

    void invalidate(int tag) {
        keyspace.invalidations().invalidate(_ -> TagHash.narrow(tag), 1, Change.Cause.COMMAND, nowMs);
    }

    /** Repeats another store's change. */
    void repeat(Change change) {
        keyspace.lockAll();
        ChangeReplay.applyLocked(keyspace, change, key, nowMs);
        keyspace.unlockAll();
    }

    /** Lets time pass, and does what a server does between requests. */
    void pass(long ms) {
        nowMs += ms;
        for (int i = 0; ms > 0 && nowMs % 10 == 0 && i < keyspace.partitions(); i++) {
            keyspace.expireSome(i, nowMs, 10_000);
        }
        if (nowMs >= nextSecondMs) {
            nextSecondMs = nowMs + 1_000;
            keyspace.invalidations().tidy(nowMs);
            keyspace.curve().everySecond(nowMs);
        }
    }

    /** Sends a request each millisecond, which is slow enough to sample all keys. */
    void slowly(int from, int to, IntConsumer request) {
        for (int number = from; number < to; number++) {
            request.accept(number);
            pass(1);
        }
    }

    HitCurve curve() {
        return keyspace.curve().curve();
    }

    double hitRatio() {
        return (double) hits / reads;
    }

    @Override
    public void close() {
        name.close();
        value.close();
        extension.close();
        pages.close();
    }
}
