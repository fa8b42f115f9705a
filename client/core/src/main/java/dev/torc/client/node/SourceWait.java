package dev.torc.client.node;

import dev.torc.client.error.ServerException;
import dev.torc.client.error.TorcException;
import dev.torc.client.error.UnavailableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Waits until the servers have all changes that a source, such as a database, has made so far.
 *
 * <p>It repeats REGION FRESH with the time that has passed since the start. REGION WAIT would hold up all calls that
 * share its connection.
 */
public final class SourceWait {
    /** By how much the clocks of the source and the servers may differ. REGION WAIT allows the same. */
    private static final long SKEW_MS = 100;

    private static final long PAUSE_MS_MIN = 10;
    private static final long PAUSE_MS_MAX = 250;

    private final Servers servers;
    private final String source;
    private final boolean withReplicas;
    private final long startNanos = System.nanoTime();
    private final Set<Node> confirmed = new HashSet<>();

    /** @param withReplicas whether replicas must have the changes too */
    public SourceWait(Servers servers, String source, boolean withReplicas) {
        this.servers = servers;
        this.source = source;
        this.withReplicas = withReplicas;
    }

    /**
     * Returns when all servers have confirmed.
     *
     * @throws UnavailableException if one has not in time
     * @throws ServerException if one refuses the question
     */
    public void await(Duration timeout) {
        Servers.sleep(SKEW_MS + 1);
        for (TorcException obstacle = ask(); obstacle != null; obstacle = ask()) {
            long elapsedMs = elapsedMs();
            if (Duration.ofMillis(elapsedMs).compareTo(timeout) >= 0) {
                throw new UnavailableException(
                        "the changes of " + source + " were not confirmed within " + timeout.toMillis() + " ms: "
                                + obstacle.getMessage(),
                        obstacle);
            }
            Servers.sleep(Math.min(PAUSE_MS_MAX, Math.max(PAUSE_MS_MIN, elapsedMs / 10)));
        }
    }

    /** Asks the servers that have not confirmed yet. Returns why one still has not, or null. */
    private @Nullable TorcException ask() {
        Topology topology;
        try {
            topology = servers.topology();
        } catch (UnavailableException e) {
            return e;
        }
        if (!topology.isComplete()) {
            return new UnavailableException("some slots have no primary");
        }
        List<Node> open = new ArrayList<>(withReplicas ? topology.members() : topology.primaries());
        open.removeAll(confirmed);
        // The server subtracts the age from a later moment than this one, so a slow request only demands more.
        Request fresh = Request.of("REGION", "FRESH", Math.max(0, elapsedMs() - SKEW_MS), source);
        List<Result> results = servers.callEach(open, fresh);
        TorcException obstacle = null;
        for (int i = 0; i < open.size(); i++) {
            TorcException failure = results.get(i).failure();
            if (failure == null) {
                confirmed.add(open.get(i));
            } else if (isLasting(failure)) {
                throw failure;
            } else {
                obstacle = failure;
            }
        }
        return obstacle;
    }

    /** A proxy answers {@code ERR not executed} while it cannot reach a shard. */
    private static boolean isLasting(TorcException failure) {
        String message = String.valueOf(failure.getMessage());
        return failure instanceof ServerException
                && !message.startsWith("STALE")
                && !message.startsWith("ERR not executed");
    }

    private long elapsedMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    }
}
