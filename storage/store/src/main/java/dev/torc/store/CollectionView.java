package dev.torc.store;

import dev.torc.values.Collection;
import dev.torc.values.Kind;
import dev.torc.values.Nodes;
import dev.torc.values.View;

/**
 * Opens the collections of records for reading, one after the other. The caller holds the lock of the record's
 * partition while it reads.
 */
public final class CollectionView {
    private final View view = new View();
    private final Collection collection = new Collection(view, 0);

    /**
     * Opens the collection of a record, which must not be a string. A compressed one is valid until the next one of its
     * partition is opened.
     */
    public Collection open(Partition partition, long record) {
        view.of(
                partition.compressed().plainAddress(record),
                Record.stringLength(record),
                partition.collections.nodes(),
                Nodes.LIVE);
        return collection.open(Kind.of(Record.type(record)), null);
    }
}
