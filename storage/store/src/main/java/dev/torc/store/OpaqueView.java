package dev.torc.store;

import dev.torc.values.opaque.OpaqueBuffer;
import dev.torc.values.opaque.OpaqueBytes;

/**
 * Opens the opaque values of records for reading, one after the other. The caller holds the lock of the record's
 * partition while it reads.
 */
public final class OpaqueView {
    private final OpaqueBytes bytes = new OpaqueBytes();

    /**
     * Opens the value of a record, which must be opaque. Each call returns the same object. A compressed value is valid
     * until the next one of its partition is opened.
     */
    public OpaqueBytes open(Partition partition, long record) {
        return bytes.of(partition.compressed().plainAddress(record), Record.stringLength(record));
    }

    /** Returns an empty buffer in the memory of a partition's keyspace, for a value's text. The caller closes it. */
    public static OpaqueBuffer newBuffer(Partition partition) {
        return new OpaqueBuffer(partition.keyspace.pages());
    }
}
