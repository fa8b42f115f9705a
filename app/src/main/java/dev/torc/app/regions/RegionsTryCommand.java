package dev.torc.app.regions;

import dev.torc.app.cluster.TryPlan;
import dev.torc.app.logging.Logging;
import dev.torc.app.process.Signals;
import dev.torc.terminal.Screen;
import dev.torc.terminal.TerminalCommand;
import dev.torc.terminal.TextTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** {@code torc regions try}: runs two regions on this machine until Ctrl-C. */
@Command(
        name = "try",
        description = "Start two regions and Kafka on this machine, and show the lag.",
        footer = {
            "",
            "Then, in another window:",
            "  redis-cli -c -p 7000 set user:42 ann     writes in region eu",
            "  redis-cli -c -p 7100 get user:42         reads in region us",
            "  kill PID                                 kill Kafka: the lag grows, then recovers",
        })
final class RegionsTryCommand extends TerminalCommand {
    private static final int DISTANCE = 100;
    private static final int BROKER_DISTANCE = 12_000;
    private static final int PORT_MAX = 65_535;
    private static final long LOOK_MS = 500;

    @Option(
            names = "--port",
            paramLabel = "N",
            description = "the first port of region eu; us starts 100 higher (default: ${DEFAULT-VALUE})")
    private int port = 7000;

    @Option(
            names = "--kafka",
            paramLabel = "HOST:PORT",
            description = "an existing broker (default: download and start one)")
    private @Nullable String kafka;

    private final Queue<String> news = new ConcurrentLinkedQueue<>();

    @Override
    protected int work() throws IOException, InterruptedException {
        requireWithin("--port", port, 1, PORT_MAX - BROKER_DISTANCE - 1);
        CountDownLatch end = Signals.latch("INT", "TERM", "HUP");
        Path used = Files.createTempDirectory("torc-regions-");
        Logging.toFile(used.resolve("torc.log"));
        try {
            run(used, end);
        } finally {
            TryPlan.delete(used);
        }
        return ExitCode.OK;
    }

    private void run(Path used, CountDownLatch end) throws IOException, InterruptedException {
        Screen screen = new Screen(terminal.out());
        String given = kafka;
        if (given != null) {
            run(used, given, null, screen, end);
            return;
        }
        KafkaJars jars = new KafkaJars(Path.of(System.getProperty("user.home")));
        if (!jars.areHere()) {
            screen.print("Fetching Kafka " + KafkaJars.VERSION + " into " + jars.folder() + ", about 100 MB");
            jars.fetch();
        }
        screen.print("Starting Kafka and two clusters. Data and logs: " + used);
        try (KeptBroker broker =
                new KeptBroker(jars.folder(), port + BROKER_DISTANCE, used.resolve("kafka"), news::add)) {
            run(used, broker.address(), broker, screen, end);
        }
    }

    private void run(Path used, String brokers, @Nullable KeptBroker broker, Screen screen, CountDownLatch end)
            throws IOException, InterruptedException {
        try (TryRegion eu = new TryRegion("eu", port, used.resolve("eu"), news::add);
                TryRegion us = new TryRegion("us", port + DISTANCE, used.resolve("us"), news::add)) {
            while (!eu.isFormed() || !us.isFormed()) {
                if (end.await(LOOK_MS, TimeUnit.MILLISECONDS)) {
                    return;
                }
            }
            eu.startRelay(brokers);
            us.startRelay(brokers);
            screen.print("Ready. Write in one region and read in the other:");
            screen.print("  redis-cli -c -p " + port + " set user:42 ann");
            screen.print("  redis-cli -c -p " + (port + DISTANCE) + " get user:42");
            if (broker != null) {
                screen.print("Kill Kafka to watch the lag grow and recover. Ctrl-C stops everything.");
            }
            while (!end.await(LOOK_MS, TimeUnit.MILLISECONDS)) {
                for (String line = news.poll(); line != null; line = news.poll()) {
                    screen.print(line);
                }
                screen.show(picture(List.of(eu, us), brokers, broker));
            }
            screen.print("Stopping");
        }
    }

    private static List<String> picture(List<TryRegion> regions, String brokers, @Nullable KeptBroker broker) {
        TextTable table = TextTable.ofWords().row("region", "address", "keys", "lacks changes for at most");
        for (TryRegion region : regions) {
            try {
                TryRegion.State state = region.state();
                table.row(
                        region.name(),
                        region.address(),
                        Long.toString(state.keys()),
                        state.behindMs() < 0 ? "?" : String.format(Locale.ROOT, "%.1f s", state.behindMs() / 1e3));
            } catch (IOException e) {
                table.row(region.name(), region.address(), "?", "?");
            }
        }
        List<String> lines = new ArrayList<>(table.lines());
        if (broker != null) {
            long pid = broker.pid();
            lines.add("Kafka at " + brokers + (pid == 0 ? " is down" : ", pid " + pid));
        }
        return lines;
    }
}
