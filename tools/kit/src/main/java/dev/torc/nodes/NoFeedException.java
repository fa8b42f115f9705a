package dev.torc.nodes;

import java.io.IOException;

/**
 * Thrown when a server has no feed for a tool: it is Redis, a proxy or an earlier Torc, or the user lacks the rights.
 * The connection can be used for other commands.
 */
public final class NoFeedException extends IOException {
    private static final long serialVersionUID = 1;

    private final boolean isForLackOfRights;

    NoFeedException(String address, RefusedException cause) {
        super(address + " gives no feed: " + cause.error(), cause);
        this.isForLackOfRights = cause.error().startsWith("NOPERM");
    }

    /** Returns whether the server may have a feed for another user. */
    public boolean isForLackOfRights() {
        return isForLackOfRights;
    }
}
