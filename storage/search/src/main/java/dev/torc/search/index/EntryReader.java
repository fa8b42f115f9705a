package dev.torc.search.index;

import static dev.torc.store.SecondaryIndexes.DB;

import dev.torc.memory.NativeBuffer;
import dev.torc.search.document.Value;
import dev.torc.search.document.ValueReader;
import dev.torc.search.schema.Schema;
import dev.torc.store.IndexedRecords;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.SsdTier;
import dev.torc.store.hashing.Key;
import dev.torc.store.ssd.Place;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Looks entries up in the store, which counts neither as a hit nor as a use. An offloaded value is read while its
 * partition is free, and stays on the SSD. One thread, which holds no partition's lock.
 */
final class EntryReader {
    /** A time at which nothing has expired. */
    private static final long BEGINNING = Long.MIN_VALUE;

    /** Receives an entry while its partition is locked. */
    @FunctionalInterface
    interface Visitor<T> {
        @Nullable T visit(Partition partition, long record, Value value);
    }

    private final Keyspace keyspace;
    private final boolean isForJson;
    private final ValueReader values;
    private int ssdReads;

    EntryReader(Keyspace keyspace, Schema schema) {
        this.keyspace = keyspace;
        this.isForJson = schema.source() == Schema.Source.JSON;
        this.values = new ValueReader(schema);
    }

    /** Returns whether entries without tags can end before their time with no report: by a pattern, or on the SSD. */
    boolean mayEndUnreported() {
        return keyspace.notes().hasPatterns() || isForJson && keyspace.ssd() != null;
    }

    /** Returns how often this reader has waited for the SSD. */
    int ssdReads() {
        return ssdReads;
    }

    boolean lives(Key key, long nowMs) {
        Partition partition = keyspace.partitionOf(key);
        partition.lock();
        try {
            return find(partition, key, nowMs) != 0;
        } finally {
            partition.unlock();
        }
    }

    private long find(Partition partition, Key key, long nowMs) {
        long record = partition.find(DB, key, nowMs, Partition.Access.OBSERVE);
        return record == 0 || nowMs != BEGINNING && keyspace.isOutdated(DB, record, nowMs) ? 0 : record;
    }

    /** Visits an entry with all of its fields, even if they have expired or a pattern has outdated it. */
    <T> void readAtAnyTime(Key key, Visitor<T> visitor) {
        read(key, BEGINNING, visitor);
    }

    /** Returns what the visitor makes of a live entry, or null if the key has none of the schema's type. */
    <T> @Nullable T read(Key key, long nowMs, Visitor<T> visitor) {
        Partition partition = keyspace.partitionOf(key);
        Place copied = null;
        NativeBuffer copy = null;
        try {
            while (true) {
                Place place;
                partition.lock();
                try {
                    long record = find(partition, key, nowMs);
                    if (record == 0 || isForJson != (Record.type(record) == Record.FIRST_OPAQUE)) {
                        return null;
                    }
                    if (!Record.isOffloaded(record)) {
                        return visit(partition, record, record, nowMs, visitor);
                    }
                    if (!isForJson) {
                        return null;
                    }
                    place = SsdTier.place(DB, key.hash(), record);
                    if (copy != null && place.equals(copied)) {
                        return visit(partition, record, copy.address(), nowMs, visitor);
                    }
                } finally {
                    partition.unlock();
                }
                SsdTier tier = Objects.requireNonNull(keyspace.ssd());
                if (place.equals(copied)) {
                    tier.drop(place); // the value has not moved, so it is lost, and its entry counts as evicted
                    return null;
                }
                close(copy);
                copy = null;
                copy = IndexedRecords.copyFromSsd(tier, place, Record.FIRST_OPAQUE, key);
                copied = place;
                ssdReads++;
            }
        } finally {
            close(copy);
        }
    }

    /** @param withValue the record itself, or a copy that has its offloaded value */
    private <T> @Nullable T visit(Partition partition, long record, long withValue, long nowMs, Visitor<T> visitor) {
        Value value = values.open(partition, withValue, nowMs);
        return value == null ? null : visitor.visit(partition, record, value);
    }

    private static void close(@Nullable NativeBuffer copy) {
        if (copy != null) {
            copy.close();
        }
    }
}
