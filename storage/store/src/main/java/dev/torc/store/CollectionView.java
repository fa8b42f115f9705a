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

    /** Opens the collection of a record, which must not be a string. */
    public Collection open(Partition partition, long record) {
        long layout = Record.layout(record);
        view.of(
                Record.valueAddress(record, layout),
                Record.valueLength(layout),
                partition.collections.nodes(),
                Nodes.LIVE);
        return collection.open(Kind.of(Record.type(record)), null);
    }
}
