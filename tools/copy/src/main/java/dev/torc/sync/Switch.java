package dev.torc.sync;

import dev.torc.copy.Audit;
import dev.torc.copy.DatabaseKey;
import dev.torc.copy.Info;
import dev.torc.copy.Loss;
import dev.torc.copy.Losses;
import dev.torc.nodes.NodeClient;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Switches applications over to the target. All keys are compared while the source's writers still go on. Then the
 * writers are paused, the target catches up, and the keys that have changed meanwhile are compared. So the pause does
 * not grow with the number of keys.
 */
final class Switch {
    private static final long LOOK_MS = 20;

    /** The writers are paused when so few keys are left to compare, or after {@link #ROUNDS_MAX} rounds. */
    private static final int FEW = 1_000;

    private static final int ROUNDS_MAX = 5;
    private static final int NAMED_MAX = 5;

    private final Job job;
    private final int seconds;
    private final Set<Loss> accepted;
    private final Progress progress;
    private final Audit audit;
    private final Losses losses;
    private final List<Node> paused = new CopyOnWriteArrayList<>();
    private long pausedNanos;
    private @Nullable IOException failure;
    private String verdict = "";

    /** @param seconds how long writers are paused */
    Switch(Job job, int seconds, Set<Loss> accepted, Progress progress, Audit audit) {
        this.job = job;
        this.seconds = seconds;
        this.accepted = accepted;
        this.progress = progress;
        this.audit = audit;
        this.losses = progress.losses();
    }

    /** Runs beside the copy, and ends it. */
    void run() {
        try (Comparison comparison =
                new Comparison(job.from(), job.to(), job.filter(), accepted, losses, _ -> progress.checkStopped())) {
            awaitCaughtUp(progress);
            requireAccepted();
            for (int i = 0; i < ROUNDS_MAX && compareChanged(comparison) > FEW; i++) {
                awaitCaughtUp(progress);
            }
            requireAccepted();
            pause();
            progress.end();
            while (!progress.hasEnded()) {
                progress.checkStopped();
                Progress.pause(LOOK_MS);
            }
            compareChanged(comparison);
            comparison.confirm();
            requireAccepted();
            losses.adopt(comparison.excused());
            verdict = verdict(comparison);
        } catch (IOException e) {
            failure = progress.isStopped() ? null : e;
            progress.stop();
        }
    }

    static void awaitCaughtUp(Progress progress) throws FatalException {
        while (!progress.isCaughtUp()) {
            progress.checkStopped();
            Progress.pause(LOOK_MS);
        }
    }

    /** Compares the keys that the copy has written since the last call, at first all. Returns how many they were. */
    private long compareChanged(Comparison comparison) throws IOException {
        Set<DatabaseKey> changed = progress.changed().take();
        if (changed == null || comparison.hasOverflowed()) {
            comparison.compareAll(job.mayEmpty());
            return comparison.keys();
        }
        comparison.compareAgain(changed);
        return changed.size();
    }

    private void requireAccepted() throws IOException {
        audit.run();
        losses.requireOnly(accepted);
    }

    private void pause() throws IOException {
        List<Node> primaries = job.from().now().primaries(); // there may have been a failover
        pausedNanos = System.nanoTime();
        for (Node node : primaries) {
            try (NodeClient client = job.from().access().connect(node)) {
                if (Info.of(client, "replication").text("role").equals("slave")) {
                    throw new IOException(client.address()
                            + " is a replica (expected: --from names the primary, whose writers are paused)");
                }
                client.call("CLIENT", "PAUSE", Long.toString(seconds * 1_000L), "WRITE");
                paused.add(node);
            }
        }
    }

    private String verdict(Comparison comparison) throws IOException {
        if (comparison.count() > 0) {
            throw new IOException(String.format(
                    Locale.ROOT,
                    "%,d of %,d keys differ (torc sync check names all):%n%s",
                    comparison.count(),
                    comparison.keys(),
                    String.join("\n", comparison.lines(NAMED_MAX))));
        }
        if (!paused.equals(job.from().now().primaries())) {
            throw new IOException("the source has got other primaries, whose writers are not paused. Start again");
        }
        double left = seconds - (System.nanoTime() - pausedNanos) / 1e9;
        if (left <= 0) {
            throw new IOException("the target had caught up only after the source's writers went on"
                    + " (expected: within --switch " + seconds + "). Start again with more seconds");
        }
        return String.format(
                Locale.ROOT,
                "Now: the target has %s. Writers at the source wait for %.1f more seconds: let applications use %s. What"
                        + " is written to the source later is not copied.",
                losses.count() + comparison.excused().count() == 0
                        ? "everything"
                        : "all but what is named as not copied",
                left,
                job.to());
    }

    /**
     * Returns the message that applications can use the target now, or an empty text if the user has stopped the copy.
     *
     * @throws IOException if there is no switch
     */
    String result() throws IOException {
        if (failure != null) {
            throw new IOException("no switch: " + failure.getMessage(), failure);
        }
        return verdict;
    }

    /** Lets the source's writers go on, unless the switch has succeeded. */
    void resumeUnlessDone() {
        for (Node node : verdict.isEmpty() ? paused : List.<Node>of()) {
            try (NodeClient client = job.from().access().connect(node)) {
                client.call("CLIENT", "UNPAUSE");
            } catch (IOException e) {
                job.messages().accept("writers wait until the pause is over: " + e.getMessage());
            }
        }
    }
}
