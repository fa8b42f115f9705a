package dev.torc.store;

import dev.torc.memory.MemoryExhaustedException;
import dev.torc.store.Change.Cause;
import dev.torc.store.hashing.Key;
import dev.torc.values.Collection;
import dev.torc.values.EncodingLimits;
import dev.torc.values.Kind;
import dev.torc.values.Operations;

/**
 * Opens a key's collection for reading and for changes in place. {@link #close} reports all changes as one effect,
 * which contains only the changed elements. A key whose collection became empty is removed.
 *
 * <pre>
 * Collection hash = editor.open(db, key, Record.HASH, record, nowMs);
 * try {
 *     hash.put(…);
 * } finally {
 *     editor.close();
 * }
 * </pre>
 *
 * <p>One thread at a time uses an editor. It holds the lock of the key's partition from before {@link #open} until
 * after {@link #close}. Two editors must not have the same key open at once, unless both only read.
 */
public final class CollectionEditor implements AutoCloseable {
    private final Keyspace keyspace;
    private final Key key = new Key();
    private final RecordSpace space;
    private final Operations log;
    private final HashDraft draft;
    private final Collection collection;
    private Partition partition;
    private int db;
    private int type;
    private int sizeBefore;
    private long nodeBytesBefore;

    public CollectionEditor(Keyspace keyspace) {
        this.keyspace = keyspace;
        this.partition = keyspace.partition(0);
        this.space = new RecordSpace(key, partition);
        this.draft = new HashDraft(keyspace.pages());
        this.log = new Operations(keyspace.pages());
        this.collection = new Collection(space, keyspace.hasher().valueSeed());
    }

    /**
     * Opens a collection. A compressed one may get a new, plain record, so read with a {@link CollectionView} instead.
     *
     * @param of the key, whose bytes must not change until {@link #close}
     * @param ofType one of {@link Record}'s types of collections
     * @param record result of {@link Partition#find}, of this type; 0 for a missing key, which counts as an empty
     *     collection
     */
    public Collection open(int inDb, Key of, int ofType, long record, long nowMs) {
        CompressedValues values = keyspace.partitionOf(of).compressed();
        return record != 0 && values.takesDraft(inDb, of, record)
                ? open(inDb, of, ofType, record, values.plainAddress(record), nowMs)
                : open(inDb, of, ofType, values.inflate(inDb, of, record), 0, nowMs);
    }

    /**
     * Opens a collection whose record may be a compressed hash from {@link ValueLookup#toEdit}. Such a record changes
     * only with {@link #close}.
     *
     * @param plain the plain bytes of a compressed record, or else 0
     */
    public Collection open(int inDb, Key of, int ofType, long record, long plain, long nowMs) {
        key.set(of.address(), of.length(), of.hash());
        partition = keyspace.partitionOf(of);
        db = inDb;
        type = ofType;
        space.open(partition, inDb, ofType, record, nowMs);
        if (plain != 0) {
            space.useDraft(draft, plain);
        }
        collection.open(Kind.of(ofType), keyspace.sink() == null ? null : log);
        sizeBefore = record == 0 ? Change.MISSING : collection.count();
        nodeBytesBefore = record == 0 ? 0 : LargeCollections.nodeBytes(record);
        return collection;
    }

    /** Frees the memory that the editor keeps for its next use. */
    public void free() {
        log.close();
        draft.close();
    }

    /** Reports the changes, if there are any. */
    @Override
    public void close() {
        close(Cause.COMMAND);
    }

    void close(Cause cause) {
        if (!collection.isChanged()) {
            draft.trim();
            return;
        }
        if (!collection.isEmpty()) {
            commit(cause);
        }
        long record = space.record();
        if (record != 0) {
            long nodeBytes = LargeCollections.nodeBytes(record);
            partition.classes.resized(db, record, nodeBytes - nodeBytesBefore);
            if (nodeBytes > nodeBytesBefore) {
                partition.reporter.grew(db, key, nodeBytesBefore, nodeBytes);
            }
        }
        if (collection.changes() > 0) {
            partition.reporter.edit(db, key, type, sizeBefore, log, collection, cause);
        }
        log.clear();
        if (collection.isEmpty()) {
            if (record != 0) {
                partition.sampled.removed(db, key.hash(), 0, cause);
                partition.discardValue(record);
                partition.removeUnreported(db, key, record); // the edit implies it
            }
        } else {
            updateEncoding(record);
            partition.memory().publish();
            partition.sampled.changed(db, key);
            if (collection.kind() == Kind.EXPIRING_HASH) {
                partition.fields.noteExpiry(db, key.hash(), FieldExpiry.earliestMs(collection));
            }
            if (!Record.isCompressed(record)) {
                partition.compressed().written(db, key.hash(), record);
            }
            if (collection.kind() == Kind.EXPIRING_HASH) {
                partition.fields.updateOrigin(db, key, record, collection);
            }
        }
        end();
    }

    private void commit(Cause cause) {
        try {
            // Only commands can wait for the compressor. Expiry would outrun it, and evict keys.
            space.commit(cause == Cause.COMMAND && partition.compressed().isActive());
        } catch (MemoryExhaustedException e) {
            log.clear(); // the key keeps its old value
            end();
            throw e;
        }
    }

    private void end() {
        space.close();
        draft.trim();
        collection.open(collection.kind(), null); // makes a second close report nothing
    }

    /** Follows Redis, where only a list becomes compact again: when it has shrunk to half of the limits. */
    private void updateEncoding(long record) {
        EncodingLimits limits = keyspace.encodingLimits();
        if (Record.encoding(record) == Record.COMPACT) {
            if (collection.exceeds(limits)) {
                Record.setEncoding(record, Record.LARGE);
            }
        } else if (type == Record.LIST && limits.listFits(collection, 2)) {
            Record.setEncoding(record, Record.COMPACT);
        }
    }
}
