package dev.torc.commands.feature.region;

import dev.torc.store.Extension;
import dev.torc.store.Partition;
import dev.torc.store.Partition.Access;
import dev.torc.store.ProvisionalMark;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import dev.torc.store.types.ValueDigest;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Keys whose values stay in their region: an event only says which value is current. One per event loop.
 *
 * <pre>
 * 0  1  1 the key has a value, 2 it has none
 * 1  8  the value's {@link ValueDigest} with its tags and memcached's flags, if it has one
 * </pre>
 */
final class InvalidateMode {
    static final int VALUE = 1;
    static final int NO_VALUE = 2;
    private static final int VALUE_BYTES = 9;

    private final ValueDigest digests = new ValueDigest();
    private final Extension extension = new Extension();

    /** Returns the event of a key, whose partition is locked. A stale value is not the current one. */
    byte[] event(Partition partition, Key key, long nowMs) {
        long record = partition.find(RegionCommands.DB, key, nowMs, Access.OBSERVE);
        if (record == 0 || ProvisionalMark.freshUntilMs(record) < nowMs) {
            return new byte[] {NO_VALUE};
        }
        ByteBuffer event = ByteBuffer.allocate(VALUE_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        return event.put((byte) VALUE).putLong(digest(partition, record)).array();
    }

    /** Tags count, because a value that stayed with other tags would outlive their invalidation. */
    private long digest(Partition partition, long record) {
        extension.read(Record.extension(record, Record.layout(record)));
        long attributes = Integer.toUnsignedLong(extension.flags());
        for (int i = 0; i < extension.tagCount(); i++) {
            attributes += ValueDigest.mix(1L << 40, extension.tag(i));
        }
        long digest = digests.of(partition, record);
        return attributes == 0 ? digest : ValueDigest.mix(digest, attributes);
    }

    static boolean isEvent(byte[] event) {
        int length = event.length;
        int kind = length == 0 ? 0 : event[0];
        return kind == VALUE && length == VALUE_BYTES || kind == NO_VALUE && length == 1;
    }

    /** Forgets a value that is not the current one. Returns whether there was one. The key's partition is locked. */
    boolean merge(Partition partition, Key key, byte[] event, long nowMs) {
        long record = partition.find(RegionCommands.DB, key, nowMs, Access.OBSERVE);
        partition.outdate(RegionCommands.DB, key); // a client may be loading the old value, also to refresh the key
        if (record == 0) {
            return false;
        }
        if (event[0] == VALUE
                && ByteBuffer.wrap(event).order(ByteOrder.LITTLE_ENDIAN).getLong(1) == digest(partition, record)) {
            return false;
        }
        return partition.forget(RegionCommands.DB, key);
    }
}
