package dev.torc.topology.node;

import static dev.torc.topology.node.VerifiedCoordination.NO_CONNECTION;

import dev.torc.topology.ActiveManager;
import dev.torc.topology.Coordination.Outcome;
import dev.torc.topology.Coordination.Versioned;
import dev.torc.topology.Paths;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a deposed primary from renewing a lease that came back with an older copy of the managers' state. Comparing
 * topologies cannot reveal that, because the primary is as outdated as the copy.
 *
 * <p>The state can be replaced only between two connections. The fence is therefore open on the connection on which the
 * lease was granted or last written. On any other, it opens once the {@link ActiveManager} has been seen to confirm the
 * state, and no node has offered a newer topology.
 */
final class RestoreFence {
    private final VerifiedCoordination coordination;
    private final Runnable onAnswer;
    private long openOn;
    private boolean busy;

    /** The connection on which {@link #firstVersion} was read. That version may be part of the copy. */
    private long observedOn = NO_CONNECTION;

    private int firstVersion;

    /** @param onAnswer run when the coordination service has answered */
    RestoreFence(VerifiedCoordination coordination, String shard, long epoch, Runnable onAnswer) {
        this.coordination = coordination;
        this.onAnswer = onAnswer;
        this.openOn = coordination.connectionThatSawBegin(shard, epoch);
    }

    void leaseWrittenOn(long connection) {
        openOn = connection;
    }

    /** Returns whether the fence is open. If not, it looks for a confirmation, and the caller tries again later. */
    boolean tryToPass() {
        long connection = coordination.connection();
        if (openOn != connection && !busy) {
            read(Paths.MANAGER, connection, manager -> observe(manager, connection));
        }
        return openOn == connection;
    }

    private void observe(@Nullable Versioned manager, long connection) {
        if (observedOn != connection) {
            observedOn = connection;
            firstVersion = manager == null ? -1 : manager.version();
        } else if (manager != null
                && manager.version() != firstVersion
                && ActiveManager.isConfirmation(manager.value())) {
            read(Paths.OFFER, connection, offer -> openOn = offer == null ? connection : openOn);
        }
    }

    private void read(String path, long connection, Consumer<@Nullable Versioned> next) {
        busy = true;
        coordination.read(path, (outcome, found) -> {
            busy = false;
            if (outcome == Outcome.DONE && connection == coordination.connection()) {
                onAnswer.run();
                next.accept(found);
            }
        });
    }
}
