package dev.torc.server;

import dev.torc.commands.call.environment.Replication;

/** Replication of a server's data, with the steps of the server's life. */
public interface ServerReplication extends Replication, AutoCloseable {
    /** Called before the server loads its files. */
    void beforeLoading();

    /** Called when the files are loaded and clients are served. */
    void start();

    /** Whether reads can be answered. They cannot during a full copy, nor by a cluster's replica that is too old. */
    boolean isReady();

    /** Ends all links. The event loops still run. */
    @Override
    void close();
}
