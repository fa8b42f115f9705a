package dev.torc.server;

import dev.torc.commands.call.environment.Cluster;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/** The cluster that a server belongs to, with the steps of the server's life. */
public interface ServerCluster extends Cluster, AutoCloseable {
    /**
     * Called when the server listens and is about to load its files.
     *
     * @throws IOException if the cluster's settings are wrong; the message says which
     */
    default void beforeLoading() throws IOException {}

    /** Called when the files are loaded and replication runs: the server can take a role. */
    void start();

    /** Whether this node's keys can be served. They cannot while somebody must decide how its shard continues. */
    default boolean isReady() {
        return true;
    }

    /** Hands the primary role to an in-sync replica, if possible. The future completes when that attempt is over. */
    default CompletableFuture<?> handOver() {
        return CompletableFuture.completedFuture(false);
    }

    @Override
    void close();
}
