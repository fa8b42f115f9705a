package dev.torc.nodes;

import java.io.IOException;

/**
 * Thrown when a server gives a tool neither its feed nor PSYNC: it lacks the command, or the user lacks the rights. The
 * connection can be used for other commands.
 */
public final class NoFeedException extends IOException {
    private final boolean isForLackOfRights;

    public NoFeedException(String address, RefusedException cause) {
        super(address + " gives no feed: " + cause.error(), cause);
        this.isForLackOfRights = cause.error().startsWith("NOPERM");
    }

    /** Returns whether the server may have a feed for another user. */
    public boolean isForLackOfRights() {
        return isForLackOfRights;
    }
}
