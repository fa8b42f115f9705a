package dev.torc.store;

import dev.torc.memory.NativeBuffer;
import dev.torc.store.hashing.Key;
import org.jspecify.annotations.Nullable;

/**
 * Changes the {@link Extension} of records: the tags, number and mark of a value.
 *
 * <p>Guarded by the partition's lock. Records passed to these methods must come from a {@link Partition#find} under the
 * same lock.
 */
public final class ExtensionEditor {
    private final Partition partition;
    private boolean isRepeating;

    /** Holds the result of {@link #checked}. Made when the first wrong number comes. */
    private @Nullable NativeBuffer corrected;

    ExtensionEditor(Partition partition) {
        this.partition = partition;
    }

    /**
     * Replaces a key's {@link Extension}.
     *
     * @param record result of {@link Partition#find}, not 0
     * @param given address of the extension's bytes, which must not lie in the record; 0 for none
     */
    public void set(int db, Key key, long record, long given) {
        long extension = checked(given);
        extend(db, key, record, extension);
        partition.reporter.setExtension(db, key, extension);
        deleteIfInvalidated(db, key, extension);
    }

    /**
     * Sets or removes the number of a key's value ({@link Extension#unique}), or its {@link ProvisionalMark}. The key
     * counts as unchanged, and listeners are not called.
     *
     * @param record result of {@link Partition#find}, not 0
     * @param extension the record's extension with the new number; it must not lie in the record
     * @return the record
     */
    public long number(int db, Key key, long record, long extension) {
        long target = extend(db, key, record, extension);
        partition.reporter.number(db, key, extension);
        return target;
    }

    /** Sets or removes a key's mark ({@link Extension#mark}). Neither the journal nor replicas receive this. */
    public long mark(int db, Key key, long record, long extension) {
        return extend(db, key, record, extension);
    }

    /** Sets a key's origin like {@link #mark}. */
    void origin(int db, Key key, long record, Origin origin) {
        long old = Record.extension(record);
        if (old == 0) {
            extend(db, key, record, origin.extension());
            return;
        }
        try (NativeBuffer bytes = NativeBuffer.confined(Extension.BYTES_MAX)) {
            extend(db, key, record, new Extension().read(old).origin(origin).write(bytes.address()));
        }
    }

    private long extend(int db, Key key, long record, long extension) {
        partition.tags().add(key, extension);
        int length = Extension.length(extension);
        long layout = Record.layout(record);
        long target = record;
        if (partition.databases.indexForWriting(db).isOwed(key.hash(), record)
                || Record.footprint(record, layout) - Extension.length(Record.extension(record, layout)) + length
                        > partition.heap.capacity(record)) {
            target = partition.rewrite(
                    db, key, record, Record.valueLength(layout), Record.expireAtMs(record, layout), length);
        }
        KeyClass before = partition.classes.of(db, target);
        Record.removeExtension(target);
        Record.extend(target, Record.layout(target), extension);
        partition.classes.reclassify(db, target, before);
        return target;
    }

    /**
     * Returns an extension that may be stored: the same one, or a copy with the number 0 in place of a
     * {@linkplain Invalidations wrong one}. The copy is valid until the next wrong number comes.
     */
    long checked(long extension) {
        if (extension == 0 || !partition.keyspace.invalidations().refusesNumberOf(extension)) {
            return extension;
        }
        if (corrected == null) {
            corrected = NativeBuffer.automatic(Extension.BYTES_MAX);
        }
        Extension oldest = new Extension().read(extension);
        oldest.retag(0);
        return oldest.write(corrected.address());
    }

    /** Says whether changes come from another server's journal, which has all invalidations in their order. */
    void isRepeating(boolean to) {
        isRepeating = to;
    }

    /**
     * Deletes a key whose new extension has an invalidated tag. This can happen if the extension comes from elsewhere,
     * and the sweeps would not find it. Also learns the extension's numbers, so that this server's later ones are
     * higher.
     */
    void deleteIfInvalidated(int db, Key key, long extension) {
        if (extension != 0) {
            partition.keyspace.uniqueNumbers().saw(Extension.uniqueOf(extension));
        }
        if (Extension.hasTags(extension)) {
            partition.keyspace.invalidations().saw(Extension.tagged(extension));
            PartitionTags tags = partition.tags();
            if (tags.ending(extension) != 0
                    || !isRepeating && tags.isOvertaken(extension, partition.reporter.isByRegion())) {
                partition.delete(db, key);
            }
        }
    }
}
