package dev.torc.replication;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.feature.maintenance.Destination;
import dev.torc.commands.feature.maintenance.Maintenance;
import dev.torc.replication.replica.Target;
import java.util.concurrent.TimeUnit;

/** The replica's side of a {@link ClientMove}: clients wait until it leads, or go back to its primary. Thread-safe. */
final class ExpectedClients {
    /** How long the clients wait at most. They relax their time-outs for a little longer. */
    static final long WAIT_NS = TimeUnit.SECONDS.toNanos(7);

    private final ServerState server;
    private final ServerRole role;
    private volatile boolean areExpected;
    private long deadlineNs;

    ExpectedClients(ServerState server, ServerRole role) {
        this.server = server;
        this.role = role;
    }

    /** Begins or ends the wait. Returns false if this server is no replica. */
    synchronized boolean expect(boolean expects) {
        if (role.isPrimary()) {
            return false;
        }
        deadlineNs = server.nanoTime() + (expects ? WAIT_NS : 0);
        if (expects) {
            areExpected = true;
            Maintenance.of(server).expectArrivals();
        }
        return true;
    }

    /** Ends the wait if this server leads or the time is up. */
    void look() {
        if (areExpected) {
            endIfDue();
        }
    }

    private synchronized void endIfDue() {
        Target primary = role.target();
        if (areExpected && (primary == null || server.nanoTime() - deadlineNs >= 0)) {
            areExpected = false;
            boolean isTls = server.settings().linksUseTlsPort();
            Maintenance.of(server)
                    .releaseArrivals(
                            primary == null ? null : new Destination(primary.host(), primary.port(), isTls, true));
        }
    }
}
