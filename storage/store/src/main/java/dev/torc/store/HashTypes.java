package dev.torc.store;

import dev.torc.memory.NativeBuffer;
import dev.torc.store.hashing.Key;
import dev.torc.values.Collection;

/**
 * Changes a hash into one whose fields may expire, and back. Files have a hash without any such field as a plain one,
 * whatever it was in memory. So after a restart a server and its journal or its replicas may know it by different
 * types.
 */
final class HashTypes {
    private HashTypes() {}

    static boolean areHashes(long record, int type) {
        return Record.plainType(record) == Record.HASH && (type == Record.HASH || type == Record.EXPIRING_HASH);
    }

    /** Gives the key a hash of the other type with the same fields. Returns its record. */
    static long change(Partition partition, int db, Key key, long record, int type, long nowMs) {
        long layout = Record.layout(record);
        long extension = Record.extension(record, layout);
        try (CollectionBuffer buffer = new CollectionBuffer(partition.keyspace);
                NativeBuffer copy = NativeBuffer.copyOf(Extension.toArray(extension))) {
            Collection from = new CollectionView().open(partition, record);
            Collection to = buffer.begin(type);
            to.putAll(from);
            extension = extension == 0 ? 0 : copy.address(); // the record is about to go
            long expireAtMs = Record.expireAtMs(record, layout);
            partition.setCollection(db, key, type, Record.encoding(record), to, expireAtMs, extension, nowMs);
        }
        return partition.find(db, key, Long.MIN_VALUE, Partition.Access.PEEK);
    }
}
