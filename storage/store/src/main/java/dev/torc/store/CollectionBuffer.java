package dev.torc.store;

import dev.torc.memory.PageHeap;
import dev.torc.store.hashing.Key;
import dev.torc.values.BufferSpace;
import dev.torc.values.Collection;
import dev.torc.values.CollectionBuilder;
import dev.torc.values.EncodingLimits;
import dev.torc.values.Kind;

/**
 * A collection that belongs to no key, such as a command's result or a value that is being loaded. One thread at a time
 * uses it, for one collection after another.
 */
public final class CollectionBuffer implements AutoCloseable {
    private final BufferSpace space;
    private final Collection collection;
    private final CollectionBuilder builder;
    private final EncodingLimits limits;
    private int type;

    public CollectionBuffer(Keyspace keyspace) {
        this(keyspace.pages(), keyspace.hasher().valueSeed(), keyspace.encodingLimits());
    }

    /** Creates a buffer without a keyspace, whose collections can only be read. */
    public CollectionBuffer(PageHeap pages, int seed, EncodingLimits limits) {
        this.space = new BufferSpace(pages);
        this.collection = new Collection(space, seed);
        this.builder = new CollectionBuilder(collection);
        this.limits = limits;
    }

    /** Starts an empty collection. */
    public Collection begin(int ofType) {
        type = ofType;
        space.clear();
        collection.open(Kind.of(ofType), null);
        builder.begin();
        return collection;
    }

    /** Returns an object that fills the collection which {@link #begin} has just started. */
    public CollectionBuilder builder() {
        return builder;
    }

    /** Returns the encoding that a record of the collection has. */
    public int encoding() {
        return builder.exceeds(limits) ? Record.LARGE : Record.COMPACT;
    }

    /** Copies another collection into this buffer, for reading. */
    public Collection copy(Collection of) {
        space.copy(of);
        collection.open(of.kind(), null);
        builder.begin(); // forgets what it has added to the collection before
        return collection;
    }

    public Collection collection() {
        return collection;
    }

    /**
     * Stores a copy of the collection as the key's value. The collection must not be empty, and the caller holds the
     * lock of the key's partition.
     */
    public void store(int db, Key key, Partition partition, long expireAtMs, long nowMs) {
        store(db, key, partition, expireAtMs, 0, nowMs);
    }

    /**
     * Stores a copy of the collection with an {@link Extension}, 0 for none. The collection must not be empty, and the
     * caller holds the lock of the key's partition.
     */
    public void store(int db, Key key, Partition partition, long expireAtMs, long extension, long nowMs) {
        partition.setCollection(db, key, type, encoding(), collection, expireAtMs, extension, nowMs);
    }

    /** Stores a copy of the collection with the expiry time and extension of a SET. A large encoding stays so. */
    public void store(int db, Key key, Partition partition, Change set, long nowMs) {
        int encoding = builder.exceeds(limits) ? Record.LARGE : set.encoding();
        partition.setCollection(db, key, type, encoding, collection, set.expireAtMs(), set.extension(), nowMs);
    }

    /** Empties the buffer and frees its memory, except for a small part. */
    public void clear() {
        begin(type == 0 ? Record.SET : type);
    }

    @Override
    public void close() {
        space.close();
    }
}
