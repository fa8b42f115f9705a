package dev.torc.store;

/** Checks that a {@link Partition}'s counters, indexes, records and nodes agree. */
final class PartitionCheck {
    private PartitionCheck() {}

    /** Checks the whole partition. Throws AssertionError at the first broken invariant. */
    static void check(Partition partition) {
        LargeCollections collections = partition.collections;
        partition.heap.check();
        partition.classes.check();
        long[] nodeBytes = new long[1];
        for (int db = 0; db < partition.databases.count(); db++) {
            Index index = partition.index(db);
            if (index != null) {
                new IndexCheck(index, partition.heap).run();
                long[] expiring = new long[1];
                index.forEach(record -> {
                    expiring[0] += Record.hasExpiry(record) ? 1 : 0;
                    nodeBytes[0] += collections.check(partition, record);
                });
                if (expiring[0] != partition.stats().volatileKeys[db]) {
                    throw new AssertionError("keys with expiry in db " + db + ": counted "
                            + partition.stats().volatileKeys[db] + ", found " + expiring[0]);
                }
            }
        }
        nodeBytes[0] += partition.discarded.nodeBytes();
        if (nodeBytes[0] != collections.nodes().liveBytes()) {
            throw new AssertionError("nodes of collections: counted "
                    + collections.nodes().liveBytes() + " bytes, found " + nodeBytes[0]);
        }
    }
}
