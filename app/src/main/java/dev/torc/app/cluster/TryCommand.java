package dev.torc.app.cluster;

import dev.torc.app.logging.Logging;
import dev.torc.app.process.Signals;
import dev.torc.manager.ClusterObserver;
import dev.torc.manager.ClusterReport;
import dev.torc.terminal.Screen;
import dev.torc.terminal.TerminalCommand;
import dev.torc.text.Plural;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** {@code torc cluster try}: runs a whole cluster on this machine until Ctrl-C. */
@Command(
        name = "try",
        description = "Run a trial cluster on this machine, and show its status. Ctrl-C stops it.",
        footer = {
            "",
            "Then, in another window:",
            "  redis-cli -c -p 7000 set user:42 ann",
            "  torc cluster failover shard-1",
            "  torc cluster add-shard    (after: torc cluster try --spares 2)",
            "With --processes, kill -9 any of them, or try torc cluster restart: writes resume"
                    + " within seconds, and each",
            "process is restarted.",
        })
final class TryCommand extends TerminalCommand {
    static final int DEFAULT_PORT = 7000;
    private static final int PORT_MAX = 65_535;
    private static final int NODES_MAX = 60;
    private static final long LOOK_MS = 500;

    @Option(names = "--shards", paramLabel = "N", description = "number of shards (default: ${DEFAULT-VALUE})")
    private int shards = 3;

    @Option(names = "--replicas", paramLabel = "N", description = "replicas per shard (default: ${DEFAULT-VALUE})")
    private int replicas = 1;

    @Option(
            names = "--spares",
            paramLabel = "N",
            description = "spare nodes, for torc cluster add-shard (default: ${DEFAULT-VALUE})")
    private int spares;

    @Option(
            names = "--port",
            paramLabel = "N",
            description = "the first node's port; managers start 10,000 higher (default: ${DEFAULT-VALUE})")
    private int port = DEFAULT_PORT;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "keep the data in this directory (default: delete it on exit)")
    private @Nullable Path directory;

    @Option(names = "--processes", description = "run each node and manager in its own process")
    private boolean processes;

    private final Queue<String> news = new ConcurrentLinkedQueue<>();

    @Override
    protected int work() throws IOException, InterruptedException {
        requireAtLeast("--shards", shards, 1);
        requireAtLeast("--replicas", replicas, 0);
        requireAtLeast("--spares", spares, 0);
        if ((long) shards * (1L + replicas) + spares > NODES_MAX) {
            throw terminal.wrongOption("--shards " + shards + " --replicas " + replicas + " --spares " + spares
                    + " (expected: at most " + NODES_MAX + " nodes)");
        }
        long startNs = System.nanoTime();
        // HUP stops the cluster when the terminal is closed, since nobody could stop it later.
        CountDownLatch end = Signals.latch("INT", "TERM", "HUP");
        requireWithin("--port", port, 1, PORT_MAX - TryPlan.PORTS_ABOVE);
        Path kept = directory;
        Path used = kept == null ? Files.createTempDirectory("torc-cluster-") : Files.createDirectories(kept);
        TryPlan plan = TryPlan.of(shards, replicas, spares, port, used.toAbsolutePath());

        Logging.toFile(used.resolve("torc.log"));
        terminal.println("Starting " + TryPlan.MANAGERS + " managers and " + Plural.grouped(plan.nodes(), "node")
                + ". Data and logs: " + used);
        try (TryCluster cluster = TryCluster.start(plan, processes, news::add);
                ClusterObserver observer = ManagerAccess.observe(plan)) {
            show(plan, cluster, observer, startNs, end);
        } finally {
            if (kept == null) {
                TryPlan.delete(used);
            }
        }
        return ExitCode.OK;
    }

    private void show(TryPlan plan, TryCluster cluster, ClusterObserver observer, long startNs, CountDownLatch end)
            throws InterruptedException, IOException {
        TryPicture picture = new TryPicture(plan, cluster::pid);
        Screen screen = new Screen(terminal.out());
        boolean ready = false;
        while (!end.await(ready ? LOOK_MS : LOOK_MS / 5, TimeUnit.MILLISECONDS)) {
            String failure = cluster.failure();
            if (!ready && failure != null) {
                throw new IOException(failure);
            }
            ClusterReport report;
            try {
                report = observer.look();
            } catch (IOException e) {
                if (ready) { // before that, managers may be slow to answer
                    news.add(String.valueOf(e.getMessage()));
                }
                continue;
            } finally {
                for (String line = news.poll(); line != null; line = news.poll()) {
                    screen.print(line);
                }
            }
            if (!ready && report.isComplete()) {
                ready = true;
                screen.print(String.format(
                        Locale.ROOT,
                        "Ready after %.1f s. Try: redis-cli -c -p %d set user:42 ann",
                        (System.nanoTime() - startNs) / 1e9,
                        plan.port()));
                if (plan.port() != DEFAULT_PORT) { // torc cluster expects the managers at the default port
                    screen.print("For torc cluster: export TORC_MANAGERS="
                            + plan.managers().connectString());
                }
            }
            if (ready) {
                screen.show(picture.lines(report));
            }
        }
        screen.print("Stopping");
    }
}
