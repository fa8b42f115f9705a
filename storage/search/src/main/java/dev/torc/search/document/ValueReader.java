package dev.torc.search.document;

import dev.torc.search.schema.Schema;
import dev.torc.store.Partition;
import org.jspecify.annotations.Nullable;

/** Opens the values of one index's entries, one after the other. One thread. */
public final class ValueReader {
    /** A value that can be pointed at one record after another. */
    interface Reusable extends Value {
        /** Returns false if the record has no value of this type that can be read. */
        boolean open(Partition partition, long record, long nowMs);
    }

    private final Reusable value;

    public ValueReader(Schema schema) {
        value = schema.source() == Schema.Source.HASH ? new HashValue(schema) : new JsonValue(schema);
    }

    /**
     * Returns a record's value, which is valid until the next call. Returns null for another type, and for an
     * incomplete or damaged value.
     *
     * @param record of a partition that the caller has locked; not offloaded
     */
    public @Nullable Value open(Partition partition, long record, long nowMs) {
        return value.open(partition, record, nowMs) ? value : null;
    }
}
