package dev.torc.server.hosting;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.feature.blocking.WatchedKeys;
import dev.torc.commands.feature.tracking.ClientTracking;

/** The bits that tell a proxy what would be lost with a session. */
public final class Modes {
    public static final int WATCHING = 1;
    public static final int IN_MULTI = 1 << 1;
    public static final int BLOCKED = 1 << 2;
    public static final int SUBSCRIBED = 1 << 3;

    /** CLIENT TRACKING or MONITOR is on, or the client receives another's invalidations. */
    public static final int OBSERVING = 1 << 4;

    /** CLIENT REPLY suppresses replies, so errors could not tell the client of a loss. */
    public static final int MUTED = 1 << 5;

    /** The client may be receiving a snapshot, which cannot move at all. */
    public static final int DOWNLOADING = 1 << 6;

    /** The modes whose client is disconnected when its session is lost. */
    public static final int IRRECOVERABLE = SUBSCRIBED | OBSERVING | MUTED | DOWNLOADING;

    private Modes() {}

    public static int of(Client client) {
        return (WatchedKeys.of(client) != null ? WATCHING : 0)
                | (client.transaction() != null ? IN_MULTI : 0)
                | (client.blocked() != null || client.isInBlockingWait() ? BLOCKED : 0)
                | (client.subscribed() ? SUBSCRIBED : 0)
                | (client.monitor() || ClientTracking.of(client) != null ? OBSERVING : 0)
                | (client.replyMode() != Client.ReplyMode.ON ? MUTED : 0)
                | (client.snapshotOnly() ? DOWNLOADING : 0);
    }
}
