package dev.torc.transport.tls;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Queues the steps of one handshake in {@link Logins}, and enforces its time limit. The time in the queue does not
 * count, or a long connection storm would time out the handshakes that it delays.
 */
final class Handshake {
    static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

    /**
     * So many steps after the first are urgent, so that handshakes finish before new ones begin. A client that sends
     * byte by byte soon loses that advantage.
     */
    private static final int URGENT_STEPS = 4;

    private final TlsLoop loop;

    /** Null once the handshake is over, so that the timer keeps no closed connection on the heap. */
    private @Nullable TlsConnection connection;

    private long deadlineNs;
    private long queuedNs;
    private boolean isQueued;
    private int steps;

    Handshake(TlsLoop loop, TlsConnection connection) {
        this.loop = loop;
        this.connection = connection;
        this.deadlineNs = loop.nanoTime() + TIMEOUT_NS;
        loop.schedule(this::checkTime, TIMEOUT_NS);
    }

    void inputArrived() {
        loop.countHandshakeRead();
        if (!isQueued) {
            isQueued = true;
            queuedNs = loop.nanoTime();
            loop.logins().add(this::step, steps > 0 && steps <= URGENT_STEPS);
        }
    }

    boolean isQueued() {
        return isQueued;
    }

    /** Whether the queued input may end the handshake and contain requests. A client's first message cannot. */
    boolean mayHoldRequests() {
        return isQueued && steps > 0;
    }

    void end() {
        connection = null;
    }

    private void step() {
        isQueued = false;
        steps++;
        deadlineNs += loop.nanoTime() - queuedNs;
        if (connection != null) {
            connection.continueHandshake();
        }
    }

    private void checkTime() {
        if (connection == null) {
            return;
        }
        long leftNs = deadlineNs - loop.nanoTime();
        if (isQueued || leftNs > 0) {
            loop.schedule(this::checkTime, isQueued ? TIMEOUT_NS / 10 : leftNs);
        } else {
            connection.closeNow();
        }
    }
}
