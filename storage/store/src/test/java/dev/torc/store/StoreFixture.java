package dev.torc.store;

import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import dev.torc.store.hashing.Key;
import dev.torc.tier.Drive;
import dev.torc.tier.MemoryDrive;
import dev.torc.tier.ReadBuffer;
import dev.torc.tier.ValueLog;
import java.lang.foreign.Arena;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** A keyspace with byte-array access, one partition locked per call. */
public final class StoreFixture implements AutoCloseable {
    static final int SCRATCH = 4 << 20;

    public final Keyspace keyspace;
    final PageHeap pages;
    final CollectionEditor editor;
    private final Arena arena = Arena.ofShared();
    private final long keyAddress = arena.allocate(SCRATCH).address();
    private final long valueAddress = arena.allocate(SCRATCH).address();
    private final Key key = new Key();

    public StoreFixture(long seed) {
        this(seed, 16);
    }

    public StoreFixture(long seed, int databases) {
        this(seed, databases, 4L << 30);
    }

    public StoreFixture(long seed, int databases, long limitBytes) {
        this(seed, databases, limitBytes, 16);
    }

    public StoreFixture(long seed, int databases, long limitBytes, int partitions) {
        this.pages = new PageHeap(limitBytes);
        SplittableRandom random = new SplittableRandom(seed);
        this.keyspace = new Keyspace(partitions, databases, pages, random::nextLong, 1_700_000_000_000L);
        this.editor = new CollectionEditor(keyspace);
    }

    /** Adds an SSD to which values leave. */
    public SsdTier addSsd(MemoryDrive drive, int segmentBytes, LongSupplier nowMs) {
        ValueLog log = new ValueLog(drive, segmentBytes, Drive.BLOCK, nowMs);
        SsdTier tier = new SsdTier(keyspace, log, Runnable::run, nowMs, new SplittableRandom(7)::nextLong);
        keyspace.ssd(tier);
        return tier;
    }

    /** Moves the value of a key in database 0 to the SSD, and returns whether the SSD took it. */
    public boolean offload(byte[] name) {
        return locked(name, (partition, key) -> {
            long slot =
                    partition.databases.indexForWriting(0).locateRecord(key.hash(), partition.findDeadOrAlive(0, key));
            return partition.offloaded().offload(Objects.requireNonNull(keyspace.ssd()), 0, slot, key.hash(), true);
        });
    }

    /** Returns the record of a found key with its value in memory, or 0 if that was lost. */
    long whole(Partition partition, int db, Key of, long record) {
        SsdTier tier = keyspace.ssd();
        return tier == null || record == 0 || !Record.isOffloaded(record) ? record : partition.fetch(db, of, record);
    }

    /** Returns a string's bytes, wherever they are. */
    byte[] string(int db, Key of, long record) {
        if (Record.isCompressed(record)) {
            return Objects.requireNonNull(PackedValue.string(keyspace.partitionOf(of), record));
        }
        SsdTier tier = keyspace.ssd();
        if (tier == null || !Record.isOffloaded(record)) {
            return value(record);
        }
        ReadBuffer buffer = tier.take();
        long value = tier.read(SsdTier.place(db, of.hash(), record), buffer);
        byte[] found = value == 0 ? new byte[0] : Memory.toArray(value, Record.stringLength(record));
        tier.give(buffer);
        return found;
    }

    public static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    Key key(byte[] name) {
        Memory.copy(name, 0, keyAddress, name.length);
        return key.set(keyAddress, name.length, keyspace.hasher());
    }

    long put(byte[] bytes) {
        Memory.copy(bytes, 0, valueAddress, bytes.length);
        return valueAddress;
    }

    /** What a caller does with a locked partition. */
    public interface Action<T extends @Nullable Object> {
        T on(Partition partition, Key key);
    }

    public <T extends @Nullable Object> T locked(byte[] name, Action<T> action) {
        Key k = key(name);
        Partition partition = keyspace.partitionOf(k);
        partition.lock();
        try {
            return action.on(partition, k);
        } finally {
            partition.unlock();
        }
    }

    public void set(int db, byte[] name, byte[] value, long expireAtMs, long nowMs) {
        locked(name, (p, k) -> p.set(db, k, Record.STRING, 0, put(value), value.length, expireAtMs, nowMs));
    }

    public byte @Nullable [] get(int db, byte[] name, long nowMs) {
        long record = locked(name, (p, k) -> whole(p, db, k, p.find(db, k, nowMs, Partition.Access.READ)));
        return record == 0 ? null : string(db, key, record); // single-threaded: nothing moves between
    }

    public boolean delete(int db, byte[] name) {
        return locked(name, (p, k) -> p.delete(db, k));
    }

    static byte[] value(long record) {
        long layout = Record.layout(record);
        return Memory.toArray(Record.valueAddress(record, layout), Record.valueLength(layout));
    }

    static String name(long record) {
        long layout = Record.layout(record);
        return Memory.toLatin1(Record.keyAddress(record, layout), Record.keyLength(layout));
    }

    @Override
    public void close() {
        arena.close();
        SsdTier tier = keyspace.ssd();
        if (tier != null) {
            tier.close();
        }
        pages.close();
    }
}
