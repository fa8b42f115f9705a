package dev.torc.coordination;

import dev.torc.transport.ClientSockets;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.slf4j.LoggerFactory;

/**
 * The result of opening a connection that will be needed only after a failure. Nothing announces a new firewall rule,
 * and established connections often survive it, so such links have to be probed periodically.
 */
public enum LinkProbe {
    ACCEPTED,
    REFUSED,
    UNREACHABLE;

    /** Allows for one lost packet. */
    private static final int CONNECT_MILLIS = 1_500;

    private static final Duration WHILE_HEALTHY = Duration.ofSeconds(4);
    private static final Duration WHILE_FAILING = Duration.ofMillis(500);

    public static LinkProbe of(String host, int port) {
        try (Socket _ = ClientSockets.connect(host, port, null, CONNECT_MILLIS, CONNECT_MILLIS)) {
            return ACCEPTED;
        } catch (IOException e) {
            return e instanceof ConnectException failure && ClientSockets.isRefusal(failure) ? REFUSED : UNREACHABLE;
        }
    }

    /**
     * Starts a thread that repeats a round of probes until it is interrupted.
     *
     * @param round returns whether all is well
     */
    public static Thread repeat(BooleanSupplier round) {
        return Thread.ofPlatform().name("link-probes").daemon().start(() -> {
            try {
                while (true) {
                    Thread.sleep(pauseAfter(round));
                }
            } catch (InterruptedException _) {
                // The process is stopping.
            }
        });
    }

    private static Duration pauseAfter(BooleanSupplier round) {
        try {
            return round.getAsBoolean() ? WHILE_HEALTHY : WHILE_FAILING;
        } catch (RuntimeException e) {
            if (!Thread.currentThread().isInterrupted()) {
                LoggerFactory.getLogger(LinkProbe.class).warn("Cannot probe the links to other processes", e);
            }
            return WHILE_HEALTHY;
        }
    }
}
