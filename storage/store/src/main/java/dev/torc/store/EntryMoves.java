package dev.torc.store;

import dev.torc.store.hashing.Key;
import dev.torc.values.Collection;

/**
 * Copies and moves entries, with their expiry time and extension. The caller holds the locks of both keys' partitions.
 */
public final class EntryMoves {
    private EntryMoves() {}

    /** @param view the {@linkplain ValueLookup#view view} of a key in {@code source} */
    public static void copy(Partition source, long view, int db, Key to, long nowMs) {
        Keyspace keyspace = source.keyspace;
        Partition target = keyspace.partitionOf(to);
        int type = Record.type(view);
        int encoding = Record.encoding(view);
        long expireAtMs = Record.expireAtMs(view);
        long extension = Record.extension(view);
        if (LargeCollections.isLarge(view)) {
            Collection value = new CollectionView().open(source, view);
            target.setCollection(db, to, type, encoding, value, expireAtMs, extension, nowMs);
            return;
        }
        try (PackedValue plain = Record.isCompressed(view) ? new PackedValue(keyspace.pages()) : null) {
            long value = plain == null ? Record.valueAddress(view) : plain.plainAddress(keyspace, view);
            target.setExtended(db, to, type, encoding, value, Record.stringLength(view), expireAtMs, extension, nowMs);
            if (plain != null) {
                target.compressed().copied(db, to, view); // only the journal needed the plain bytes
            }
        }
    }

    /**
     * Within a partition, the nodes of a large collection are not copied.
     *
     * @param view the {@linkplain ValueLookup#view view} of the key {@code from}
     */
    public static void move(Partition source, int db, Key from, long view, int toDb, Key to, long nowMs) {
        if (source.keyspace.partitionOf(to).number() == source.number() && LargeCollections.isLarge(view)) {
            long moved = source.largeWriter.move(db, from, view, toDb, to, nowMs);
            source.extensions().deleteIfInvalidated(toDb, to, Record.extension(moved));
        } else {
            copy(source, view, toDb, to, nowMs);
            source.delete(db, from);
        }
    }
}
