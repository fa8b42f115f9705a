package dev.torc.sync;

import dev.torc.nodes.NodeClient;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Switches applications over to the target. When the target has caught up, the source's writers are paused. The copy
 * ends when the target has everything, and then some keys are compared.
 */
final class Switch {
    private static final int SAMPLE = 200;

    private final Sides.Side from;
    private final Sides.Side to;
    private final Filter filter;
    private final int seconds;
    private final Progress progress;
    private long pausedNanos;
    private boolean isPaused;
    private @Nullable IOException failure;

    /** @param seconds how long writers are paused */
    Switch(Sides.Side from, Sides.Side to, Filter filter, int seconds, Progress progress) {
        this.from = from;
        this.to = to;
        this.filter = filter;
        this.seconds = seconds;
        this.progress = progress;
    }

    /** Pauses the writers if the target has caught up. Stops the copy if that fails. */
    void look() {
        if (isPaused || progress.phase() != Progress.Phase.FOLLOWS || progress.behindSeconds() > 0.1) {
            return;
        }
        isPaused = true;
        try {
            pause();
        } catch (IOException e) {
            failure = e;
            progress.stop();
        }
    }

    /** @throws IOException if the writers could not be paused */
    void checkPause() throws IOException {
        if (failure != null) {
            throw new IOException("no switch: " + failure.getMessage(), failure);
        }
    }

    private void pause() throws IOException {
        from.owners().now(); // there may have been a failover
        pausedNanos = System.nanoTime();
        for (Node node : from.owners().primaries()) {
            try (NodeClient client = from.access().connect(node)) {
                if (Info.of(client, "replication").text("role").equals("slave")) {
                    throw new IOException(client.address()
                            + " is a replica (expected: --from names the primary, whose writers are paused)");
                }
                client.call("CLIENT", "PAUSE", Long.toString(seconds * 1_000L), "WRITE");
            }
        }
        progress.end();
    }

    /**
     * Returns the message that applications can use the target now.
     *
     * @throws IOException if the target differs from the source, or if the writers have continued too early
     */
    String now() throws IOException {
        Comparison.Result sample;
        try (Comparison comparison = new Comparison(from, to, filter, _ -> {})) {
            sample = comparison.sample(SAMPLE);
        }
        if (!sample.differences().isEmpty()) {
            resume();
            throw new IOException("no switch: " + sample.differences().size() + " of " + sample.keys()
                    + " compared keys differ. The source's writers go on (torc sync check names the keys)");
        }
        double left = seconds - (System.nanoTime() - pausedNanos) / 1e9;
        if (left <= 0) {
            throw new IOException("no switch: the target had everything only after the source's writers went on"
                    + " (expected: within --switch " + seconds + "). Start again with more seconds");
        }
        return String.format(
                Locale.ROOT,
                "Now: the target has everything. Writers at the source wait for %.1f more seconds: let applications use"
                        + " %s. What is written to the source later is not copied.",
                left,
                to.address());
    }

    private void resume() throws IOException {
        for (Node node : from.owners().primaries()) {
            try (NodeClient client = from.access().connect(node)) {
                client.call("CLIENT", "UNPAUSE");
            }
        }
    }
}
