package dev.torc.server.hosting;

import dev.torc.commands.feature.cluster.LocalReads.Outcome;

/** Answers the reads of a proxy's clients from the replica in the same process. Only for one event loop's thread. */
public interface LocalReader {
    /** Takes the next bytes of a reply. */
    interface Sink {
        void write(long address, int length);
    }

    /** Whether this node is a replica with {@code local-reads}. */
    boolean isOn();

    /** Whether nodes close idle clients, which one that reads only here would seem to be. */
    boolean closesIdleClients();

    /** Sets whose reads follow. Returns false if this node lacks the user or the database. */
    boolean actAs(String user, int database, boolean isResp3);

    /** Runs one encoded read. Returns false, with nothing written, if the primary must answer it. */
    boolean read(long request, int length, Sink reply);

    /** Counts a read that the proxy has not tried here. */
    void skip(Outcome reason);
}
