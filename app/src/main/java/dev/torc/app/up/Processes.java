package dev.torc.app.up;

import java.io.IOException;

/** The manager, node and proxy, as a {@link Machine} controls them. Only the machine's thread calls these methods. */
interface Processes {
    /** What the processes are configured for. */
    record Setup(Peer self, PeerList peers, Generation generation) {
        PeerList voters() {
            return generation.voters(peers);
        }
    }

    /** How far the machine has got since it was last configured. */
    enum Progress {
        NONE,
        /** The managers have answered, and know the cluster. */
        FORMED,
        /** Only some shards have a primary. Other machines serve no more then, so this one must admit clients. */
        PARTLY_SERVED,
        /** The proxy has served every shard. */
        SERVING
    }

    /** Follows a rotation of the passwords, and returns whether the processes must be configured again. */
    boolean refreshCredentials(RollCall roll);

    /**
     * Starts, restarts or stops the manager as needed, and has the other processes follow.
     *
     * @param isRejoining whether an operator has just chosen this cluster's surviving data, and need not be asked again
     */
    void configure(Setup setup, boolean isRejoining) throws IOException;

    /** Starts the node and the proxy. */
    void startNode();

    /** @throws IOException if a process keeps failing at startup */
    void requireAlive() throws IOException;

    /** Passes changed passwords on, and reports the processes' problems. */
    void maintain() throws IOException;

    Progress progress();

    /** Whether the manager takes part in elections. */
    boolean isManagerListening();

    /** Whether the proxy has finished its start, which one in a crash loop never does. */
    boolean hasProxy();

    /** Prints how to connect. From now on, a failing process no longer takes down the others. */
    void announceReady();

    /** Sets whether the health checks may pass. */
    void admitClients(boolean admits);

    /** Has a replica take over if the node is a primary. */
    void handOver();

    /** Stops all processes that run. */
    void stop();
}
