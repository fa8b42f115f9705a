package dev.torc.app.cluster;

import dev.torc.manager.ClusterObserver;
import dev.torc.manager.ClusterReport;
import dev.torc.nodes.Work;
import dev.torc.terminal.ProgressLine;
import dev.torc.terminal.Terminal;
import dev.torc.topology.Move;
import dev.torc.topology.Pulse;
import dev.torc.topology.Shard;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Shows the managers' progress with a request until it is done. Ctrl-C ends only the display, not the request.
 *
 * @param howToStop sentence for a user who presses Ctrl-C
 */
record Waiting(ClusterObserver observer, Terminal terminal, String howToStop) {
    private static final long LOOK_MS = 250;

    ClusterReport until(Predicate<ClusterReport> done, Function<ClusterReport, String> state) throws IOException {
        ProgressLine progress = terminal.progress();
        Thread farewell = new Thread(() -> {
            progress.end();
            System.err.println("The operation continues in the cluster. " + howToStop);
        });
        Runtime.getRuntime().addShutdownHook(farewell);
        String shown = "";
        try {
            while (true) {
                ClusterReport report = observer.look();
                if (done.test(report)) {
                    return report;
                }
                if (progress.due()) {
                    String line = state.apply(report);
                    if (!line.equals(shown)) { // does not fill a log file with equal lines
                        progress.show(line);
                        shown = line;
                    }
                }
                Work.pause(LOOK_MS, TimeUnit.MILLISECONDS);
            }
        } finally {
            try {
                Runtime.getRuntime().removeShutdownHook(farewell);
            } catch (IllegalStateException e) {
                // The process is ending and says so itself.
            }
            progress.end();
        }
    }

    /** Shows the progress until every slot has reached its shard. */
    ClusterReport untilBalanced(ClusterReport first) throws IOException {
        MoveProgress progress = new MoveProgress(new SlotsToMove(first.topology()).count());
        long startNanos = System.nanoTime();
        return until(
                report -> report.topology().isBalanced()
                        && report.topology().shards().stream().allMatch(shard -> shard.weight() > 0),
                report -> progress.line(
                        new SlotsToMove(report.topology()).count(),
                        report.topology().moves(),
                        move -> sent(report, move),
                        System.nanoTime() - startNanos));
    }

    /** Returns the part of a move that its source has sent, from 0 to 1. A source reports only its current move. */
    private static double sent(ClusterReport report, Move move) {
        Shard source = report.shard(move.from());
        Pulse pulse = source == null ? null : report.pulses().get(source.primary());
        return pulse != null && pulse.leaving().totalBytes() > 0
                ? (double) pulse.leaving().bytes() / pulse.leaving().totalBytes()
                : 0;
    }
}
