package dev.torc.commands.feature.blocking;

import dev.torc.commands.call.KeyWaiter;

/** Waits for a value that another client loads, and loads it itself if that client does not, see {@link Leases}. */
public interface ValueLoader extends KeyWaiter {
    /** Lets it take the lease. {@link #timeOver} follows. */
    void mayLoad();
}
