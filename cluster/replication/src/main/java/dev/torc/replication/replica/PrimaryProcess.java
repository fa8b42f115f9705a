package dev.torc.replication.replica;

import dev.torc.transport.ClientSockets;
import java.net.ConnectException;

/**
 * What a replica knows about its primary's process. If the primary closes the link and then refuses a new one, its
 * process has ended. A time-out proves nothing.
 *
 * <p>The link's thread changes this, and any thread may read it.
 */
final class PrimaryProcess {
    private enum State {
        MAY_RUN,
        CLOSED_LINK,
        ENDED
    }

    private volatile State state = State.MAY_RUN;

    boolean hasEnded() {
        return state == State.ENDED;
    }

    void connected() {
        state = State.MAY_RUN;
    }

    /** Called when an existing link broke. */
    void linkBroke(Exception cause) {
        state = ClientSockets.isClosedByPeer(cause) ? State.CLOSED_LINK : State.MAY_RUN;
    }

    /** Called when a new link could not be opened. */
    void connectFailed(ConnectException cause) {
        if (state != State.MAY_RUN) {
            state = ClientSockets.isRefusal(cause) ? State.ENDED : State.CLOSED_LINK;
        }
    }
}
