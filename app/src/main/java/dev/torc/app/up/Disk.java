package dev.torc.app.up;

import dev.torc.app.up.Greeting.Holdings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a {@link Machine} keeps across restarts, and the {@link Order}s that reach it through its directory. */
interface Disk {
    /** A standalone server's data that has passed all checks. */
    interface Adoption {
        /** Gives the data to the node. */
        void complete() throws IOException;
    }

    /** Any thread may call this. */
    Holdings holdings();

    Optional<PeerList> peers() throws IOException;

    Generation generation() throws IOException;

    void store(PeerList peers, Generation generation) throws IOException;

    /** Whether the node has been in a formed cluster. */
    boolean isInCluster();

    /** Whether the only data is that of a standalone server. */
    boolean isStandalone();

    boolean hasManagerState();

    /** Returns a warning about files that the cluster does not use, or null. */
    @Nullable String unusedFiles();

    /**
     * Checks a standalone server's data, which may take minutes. Returns null if a signal came first.
     *
     * @param hasSeat whether this machine can run a manager
     * @throws IOException if the data cannot be adopted
     */
    @Nullable Adoption prepareAdoption(Peer self, boolean hasSeat) throws IOException, InterruptedException;

    /** Leaves this machine without data or a peer list, and returns where the data is now. */
    Path setAside() throws IOException;

    void dropManagerState() throws IOException;

    boolean isPending(Order order);

    void confirm(Order order, String outcome) throws IOException;

    /** Does nothing unless the order is pending. */
    void refuse(Order order, String reason) throws IOException;
}
