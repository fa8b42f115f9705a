package dev.torc.server;

import dev.torc.commands.call.environment.Replication;
import java.util.List;

/** Replication of a server's data, with the steps of the server's life. */
public interface ServerReplication extends Replication, AutoCloseable {
    /** Called before the server loads its files. */
    void beforeLoading();

    /** Called when the files are loaded and clients are served. */
    void start();

    /** Whether reads can be answered. They cannot during a full copy, nor by a cluster's replica that is too old. */
    boolean isReady();

    /** Returns the position after this server's last change. */
    long journalEnd();

    /** Returns the addresses of the connected replicas that have not confirmed a position, and asks them to. */
    List<String> askReplicasBehind(long position);

    /** Ends all links. The event loops still run. */
    @Override
    void close();
}
