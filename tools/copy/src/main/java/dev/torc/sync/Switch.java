package dev.torc.sync;

import dev.torc.copy.Audit;
import dev.torc.copy.CopyAgainException;
import dev.torc.copy.FatalException;
import dev.torc.copy.Loss;
import dev.torc.copy.scan.Filter;
import dev.torc.nodes.NodeClient;
import dev.torc.protocol.client.RespValue;
import dev.torc.text.Plural;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Switches applications over to the target. All keys are compared while the source's writers still go on. Then the
 * writers are paused, the target catches up, and the keys that have changed there meanwhile are compared. So the pause
 * does not grow with the number of keys. Before the pause ends, a {@link WriteFence} makes the paused writes fail.
 */
final class Switch {
    private static final long LOOK_MS = 20;

    /** The writers are paused when so few keys are left to compare, or after {@link #ROUNDS_MAX} rounds. */
    private static final int FEW = 1_000;

    private static final int ROUNDS_MAX = 5;
    private static final int NAMED_MAX = 5;

    /** How long a temporary fence outlasts the pause, for the requests that were pipelined behind a paused one. */
    private static final long DRAIN_MS = 1_000;

    private final Job job;
    private final boolean fences;
    private final int seconds;
    private final Set<Loss> accepted;
    private final Progress progress;
    private final Audit audit;

    private final List<Node> paused = new CopyOnWriteArrayList<>();
    private final List<WriteFence> raised = new CopyOnWriteArrayList<>();
    private String pausedProcesses = "";
    private long pausedNanos;
    private @Nullable IOException failure;
    private String verdict = "";

    /** @param seconds how long writers are paused */
    Switch(Job job, int seconds, boolean fences, Set<Loss> accepted, Progress progress, Audit audit) {
        this.job = job;
        this.seconds = seconds;
        this.fences = fences;
        this.accepted = accepted;
        this.progress = progress;
        this.audit = audit;
    }

    /** Fails if the source cannot be fenced, so that the user need not wait for the copy to learn that. */
    void requirePossible() throws IOException {
        for (Node node : fences && seconds > 0 ? job.from().map().primaries() : List.<Node>of()) {
            new WriteFence(job.from().access(), node).requirePossible();
        }
    }

    /** Runs beside the copy, and ends it. */
    void run() {
        try (ChangedKeys changed = new ChangedKeys(job.to());
                Comparison comparison =
                        new Comparison(job.from(), job.to(), job.filter(), accepted, progress.losses(), _ -> {
                            progress.checkStopped();
                            changed.listen();
                        })) {
            awaitCaughtUp(progress);
            requireAccepted();
            compare(comparison, changed, FEW);
            requireAccepted();
            if (!changed.areTold()) {
                job.messages().accept("the target refuses CLIENT TRACKING, so the pause compares all keys");
            }
            pause();
            progress.end();
            while (!progress.hasEnded()) {
                progress.checkStopped();
                Progress.pause(LOOK_MS);
            }
            compare(comparison, changed, 0);
            comparison.confirm();
            requireAccepted();
            progress.losses().adopt(comparison.excused());
            verdict = verdict(comparison);
        } catch (IOException e) {
            failure = progress.isStopped() ? null : e;
            progress.stop();
        }
    }

    static void awaitCaughtUp(Progress progress) throws FatalException {
        while (!progress.isCaughtUp() && !progress.hasEnded()) {
            progress.checkStopped();
            Progress.pause(LOOK_MS);
        }
    }

    /** Compares the keys that have changed, at first all, in rounds until they are few. */
    private void compare(Comparison comparison, ChangedKeys changed, int few) throws IOException {
        long count = Long.MAX_VALUE;
        for (int i = 0; count > few && i < (changed.areTold() ? ROUNDS_MAX : 1); i++) {
            Set<String> names = changed.take(comparison.streams());
            if (names == null || comparison.hasOverflowed()) {
                comparison.compareAll(job.mayEmpty());
                count = comparison.keys();
            } else {
                comparison.compareAgain(names);
                count = names.size();
            }
            awaitCaughtUp(progress);
        }
    }

    private void requireAccepted() throws IOException {
        audit.run();
        progress.losses().requireOnly(accepted);
    }

    private void pause() throws IOException {
        pausedProcesses = audit.sourceProcesses();
        List<Node> primaries = job.from().now().primaries(); // there may have been a failover
        pausedNanos = System.nanoTime();
        for (Node node : primaries) {
            try (NodeClient client = job.from().access().connect(node)) {
                if (client.info("replication").text("role").equals("slave")) {
                    throw new IOException(client.address()
                            + " is a replica (expected: --from names the primary, whose writers are paused)");
                }
                byte[][] pause = NodeClient.words("CLIENT", "PAUSE", seconds * 1_000L, "WRITE");
                client.ask((Object[]) pause);
                paused.add(node);
                pauseBetweenTransactions(client, pause);
            }
        }
    }

    /**
     * A pause also holds a prepared part of a transaction across shards, which another shard may have committed. So the
     * pause is repeated within a transaction that needs all keys, and therefore waits for such parts. Shards are paused
     * in the order in which they are prepared, so no part waits for a paused shard.
     */
    private void pauseBetweenTransactions(NodeClient client, byte[][] pause) throws IOException {
        while (hasPreparedParts(client) && secondsLeft() > 0) {
            client.call("CLIENT", "UNPAUSE");
            List<RespValue> replies = client.attemptAll(
                    List.of(NodeClient.words("MULTI"), NodeClient.words("DBSIZE"), pause, NodeClient.words("EXEC")));
            if (replies.getLast().isError()) {
                Progress.pause(LOOK_MS);
                client.ask((Object[]) pause);
            }
        }
    }

    private static boolean hasPreparedParts(NodeClient client) throws IOException {
        return client.info("cluster").number("cluster_prepared_transactions") > 0;
    }

    private String verdict(Comparison comparison) throws IOException {
        if (comparison.count() > 0) {
            throw new IOException(String.format(
                    Locale.ROOT,
                    "%,d of %s %s (torc sync check names all):%n%s",
                    comparison.count(),
                    Plural.grouped(comparison.keys(), "key"),
                    comparison.count() == 1 ? "differs" : "differ",
                    String.join("\n", comparison.lines(NAMED_MAX))));
        }
        for (Node node : paused) {
            try (NodeClient client = job.from().access().connect(node)) {
                if (hasPreparedParts(client)) {
                    throw new IOException(
                            client.address() + " is in the middle of a transaction across shards. Start again");
                }
            }
        }
        for (Node node : fences ? paused : List.<Node>of()) {
            raised.add(new WriteFence(job.from().access(), node));
            raised.getLast().raise();
        }
        if (!audit.sourceProcesses().equals(pausedProcesses)) {
            throw new IOException("the source has changed primaries, whose writers are not paused. Start again");
        }
        double left = secondsLeft();
        if (left <= 0) {
            throw new IOException(
                    "the target caught up only after the source's writers had resumed (expected: within --switch "
                            + seconds + "). Start again with more seconds");
        }
        return String.format(
                Locale.ROOT,
                "Now: the target has %s. Writers at the source wait for %.1f more seconds: let applications use %s. %s",
                progress.losses().count() == 0 ? "everything" : "all but what is named as not copied",
                left,
                job.to(),
                afterThePause());
    }

    private double secondsLeft() {
        return seconds - (System.nanoTime() - pausedNanos) / 1e9;
    }

    private String afterThePause() {
        String notCopied = "What is written to the source later is not copied.";
        if (raised.isEmpty()) {
            return notCopied;
        }
        return keepsOtherKeys()
                ? "Then their writes fail, and this command exits. " + notCopied
                : "Then the source refuses all writes, until its primaries get "
                        + raised.getFirst().liftCommand() + ".";
    }

    private boolean keepsOtherKeys() {
        return !job.filter().equals(Filter.ALL);
    }

    /** After a switch of only some keys, waits until the paused writes have failed, and lets the source continue. */
    void releaseOtherKeys() throws IOException {
        if (verdict.isEmpty() || raised.isEmpty() || !keepsOtherKeys()) {
            return;
        }
        try {
            while (secondsLeft() > 0 && !progress.isStopped()) {
                Progress.pause(LOOK_MS);
            }
            unpause();
            Progress.pause(DRAIN_MS);
        } finally {
            liftFences();
        }
    }

    /**
     * Returns the message that applications can use the target now, or an empty text if the user has stopped the copy.
     *
     * @throws IOException if there is no switch
     */
    String result() throws IOException {
        if (failure != null) {
            throw failure instanceof CopyAgainException
                    ? failure
                    : new IOException("no switch: " + failure.getMessage(), failure);
        }
        return verdict;
    }

    /** Lets the source's writers go on, unless the switch has succeeded. */
    void resumeUnlessDone() {
        if (verdict.isEmpty()) {
            liftFences();
            unpause();
        }
    }

    private void liftFences() {
        for (WriteFence fence : raised) {
            try {
                fence.lift();
            } catch (IOException e) {
                job.messages().accept("the source refuses writes until " + fence.liftCommand() + ": " + e.getMessage());
            }
        }
    }

    private void unpause() {
        for (Node node : paused) {
            try (NodeClient client = job.from().access().connect(node)) {
                client.call("CLIENT", "UNPAUSE");
            } catch (IOException e) {
                job.messages().accept("writers wait until the pause is over: " + e.getMessage());
            }
        }
    }
}
