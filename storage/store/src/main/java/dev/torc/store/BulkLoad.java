package dev.torc.store;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;

/** Sizes the indexes of all partitions for a restart or a full sync, and trims them afterwards. */
public final class BulkLoad {
    private final Keyspace keyspace;

    BulkLoad(Keyspace keyspace) {
        this.keyspace = keyspace;
    }

    /** Starts a bulk load. Until {@link #end}, indexes grow faster and use more memory. Takes the locks. */
    public void begin() {
        keyspace.forEachPartition(partition -> partition.databases.beginBulk());
    }

    /**
     * Prepares a database for about this many keys of a bulk load, if it has had none yet. A number that is too high
     * costs some bytes of memory for each key until the load ends. Takes the locks.
     */
    public void expect(int db, long keys) {
        keyspace.forEachPartition(partition -> partition.databases.expect(db, keys / keyspace.partitions()));
    }

    /**
     * Ends a bulk load and frees surplus memory. Takes each partition's lock for as long as it takes to visit its
     * indexes.
     */
    public void end() {
        end(Runnable::run);
    }

    /** Ends a bulk load like {@link #end()} with a task for each partition, and waits for them. */
    public void end(Executor executor) {
        CompletableFuture.allOf(IntStream.range(0, keyspace.partitions())
                        .mapToObj(keyspace::partition)
                        .map(CompletableFuture::completedFuture)
                        .map(partition -> partition.thenAcceptAsync(BulkLoad::endIn, executor))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
    }

    private static void endIn(Partition partition) {
        partition.runLocked(() -> {
            partition.databases.endBulk();
            partition.memory().publishNow();
        });
    }
}
