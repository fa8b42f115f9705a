package dev.torc.store;

import dev.torc.memory.Memory;
import dev.torc.memory.MemoryExhaustedException;
import dev.torc.store.LargeCollections.Made;
import dev.torc.store.hashing.Key;
import dev.torc.values.Collection;

/**
 * Stores {@link LargeCollections} under keys: new ones, copies, and those of other keys. The change sink gets each of
 * them in one piece.
 *
 * <p>Guarded by the partition's lock.
 */
final class LargeCollectionWriter {
    private final Partition partition;

    LargeCollectionWriter(Partition partition) {
        this.partition = partition;
    }

    /** Builds a large collection from a packed one, and stores it like {@link Partition#set}. */
    long set(
            int db,
            Key key,
            int type,
            int encoding,
            long value,
            int valueLength,
            long expireAtMs,
            long extension,
            long nowMs) {
        try (Made made =
                partition.collections.make(type, partition.keyspace.hasher().valueSeed(), value, valueLength)) {
            long record = placeMade(db, key, type, encoding, made, expireAtMs, extension, nowMs);
            partition.reporter.setLarge(db, key, record, value, valueLength);
            return record;
        }
    }

    /** Stores a copy of a large collection. Its nodes are copied as a whole. */
    void copy(int db, Key key, int type, int encoding, Collection value, long expireAtMs, long extension, long nowMs) {
        try (PackedValue packed = packedForSink(value);
                Made made = partition.collections.copy(value)) {
            long record = placeMade(db, key, type, encoding, made, expireAtMs, extension, nowMs);
            partition.reporter.setLarge(db, key, record, packed.address(), packed.length());
        }
    }

    /**
     * Moves a large collection to another key like {@link EntryMoves#move}. Its nodes stay where they are. Returns the
     * other key's record.
     */
    long move(int db, Key from, long record, int toDb, Key to, long nowMs) {
        long layout = Record.layout(record);
        long head = Record.valueAddress(record, layout);
        int length = Record.valueLength(layout);
        int type = Record.type(record);
        int encoding = Record.encoding(record);
        long expireAtMs = Record.expireAtMs(record, layout);
        long extension = Record.extension(record, layout);
        long moved;
        try (PackedValue packed = packedForSink(new CollectionView().open(partition, record))) {
            moved = placeHead(toDb, to, type, encoding, head, length, expireAtMs, extension, nowMs);
            partition.reporter.setLarge(toDb, to, moved, packed.address(), packed.length());
        }
        partition.reporter.delete(db, from.hash(), record, Change.Cause.COMMAND);
        partition.removeUnreported(db, from, record);
        return moved;
    }

    private long placeMade(
            int db, Key key, int type, int encoding, Made made, long expireAtMs, long extension, long nowMs) {
        try {
            return placeHead(db, key, type, encoding, made.base(), made.length(), expireAtMs, extension, nowMs);
        } catch (MemoryExhaustedException e) {
            made.discard(type);
            throw e;
        }
    }

    private long placeHead(
            int db,
            Key key,
            int type,
            int encoding,
            long head,
            int length,
            long expireAtMs,
            long extension,
            long nowMs) {
        long record = partition.place(db, key, type, encoding, length, expireAtMs, extension, nowMs);
        Memory.copy(head, Record.valueAddress(record), length);
        partition.classes.resized(db, record, LargeCollections.nodeBytes(record));
        partition.memory().publish();
        partition.compressed().written(db, key.hash(), record);
        return record;
    }

    /** Returns the collection in one piece for the sink, or nothing if there is no sink. */
    private PackedValue packedForSink(Collection value) {
        PackedValue packed = new PackedValue(partition.keyspace.pages());
        return partition.keyspace.sink() == null ? packed : packed.of(value);
    }
}
