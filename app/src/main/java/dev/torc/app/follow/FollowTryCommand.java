package dev.torc.app.follow;

import dev.torc.app.cluster.TryPlan;
import dev.torc.app.logging.Logging;
import dev.torc.app.process.LocalPorts;
import dev.torc.app.process.ReplicatedServer;
import dev.torc.app.process.Signals;
import dev.torc.commands.execution.CommandGroups;
import dev.torc.follow.apply.DatabaseFollower;
import dev.torc.follow.apply.FollowStatus;
import dev.torc.follow.postgres.LocalPostgres;
import dev.torc.follow.postgres.PostgresSource;
import dev.torc.follow.rules.Rule;
import dev.torc.follow.rules.RulesFile;
import dev.torc.nodes.Cluster;
import dev.torc.server.TorcServer;
import dev.torc.settings.Settings;
import dev.torc.terminal.TerminalCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** {@code torc follow try}: runs PostgreSQL, a server and a follower until its input ends, or until Ctrl-C. */
@Command(
        name = "try",
        description = "Start PostgreSQL, a server and a follower locally. Type an UPDATE, and watch its keys"
                + " be invalidated.",
        footer = {
            "",
            "Requires PostgreSQL 14 or later, and leaves no files behind. You can also pipe in statements:",
            "  echo 'UPDATE products SET price = 450 WHERE id = 1' | torc follow try"
        })
public final class FollowTryCommand extends TerminalCommand {
    private static final String HOST = "127.0.0.1";
    private static final int PORT_MAX = 65_535;
    private static final String NAME = "shop";

    /** A terminal's Ctrl-C reaches PostgreSQL too. Its end may be noticed by so much earlier than the signal. */
    private static final Duration SIGNAL_DELAY = Duration.ofMillis(300);

    @Option(names = "--port", paramLabel = "N", description = "Torc's port (default: a free one)")
    private int port;

    @Option(names = "--database-port", paramLabel = "N", description = "PostgreSQL's port (default: a free one)")
    private int databasePort;

    @Override
    protected int work() throws InterruptedException {
        checkPort("--port", port);
        checkPort("--database-port", databasePort);
        CompletableFuture<Boolean> end = new CompletableFuture<>();
        for (String signal : List.of("INT", "TERM", "HUP")) {
            Signals.on(signal, () -> end.complete(true));
        }
        Logging.setLevel("nothing"); // the prompt tells of the follower's problems
        try {
            Path folder = Files.createTempDirectory("torc-follow-");
            try {
                run(folder, end);
            } finally {
                TryPlan.delete(folder);
            }
        } catch (IOException | SQLException e) {
            Thread.sleep(SIGNAL_DELAY);
            if (!end.isDone()) {
                terminal.fail(e);
                return ExitCode.SOFTWARE;
            }
        }
        return ExitCode.OK;
    }

    private void checkPort(String option, int value) {
        if (value < 0 || value > PORT_MAX) {
            throw terminal.wrongOption(option + " " + value + " (expected: 1 to " + PORT_MAX + ")");
        }
    }

    private void run(Path folder, CompletableFuture<?> end) throws IOException, SQLException, InterruptedException {
        PrintWriter out = new PrintWriter(terminal.out(), true);
        out.println("Starting PostgreSQL, a Torc server and a follower");
        try (LocalPostgres postgres = LocalPostgres.startWithPassword(orFree(databasePort));
                TorcServer server = server(folder)) {
            server.start();
            String slot = PostgresSource.slotOf(NAME);
            postgres.run(TryShop.TABLE, "CREATE PUBLICATION " + slot + " FOR TABLE products");
            Cluster cluster = Cluster.at(HOST + ":" + server.port());
            List<Rule> rules = RulesFile.parse("rules.yml", TryShop.RULES);
            FollowStatus status = new FollowStatus(NAME);
            PostgresSource source = new PostgresSource(
                    new PostgresSource.Options(postgres.database(), List.of(), slot, slot, Duration.ZERO),
                    rules,
                    status);
            try (DatabaseFollower _ = DatabaseFollower.start(source, rules, cluster, status);
                    TryShop shop = new TryShop(postgres.database(), cluster)) {
                new TryPrompt(shop, status, out, end).run(postgres.database(), welcome(postgres, server.port()));
            }
        }
    }

    private TorcServer server(Path folder) throws IOException {
        Settings settings = new Settings(folder.toString());
        String lines = "bind " + HOST + "\nport " + orFree(port) + "\nsave \"\"\nevent-loops 1\nmaxmemory 100mb";
        settings.load(lines, _ -> "", _ -> true);
        return new TorcServer(settings, CommandGroups.all(), new ReplicatedServer());
    }

    private static int orFree(int given) throws IOException {
        return given != 0 ? given : LocalPorts.anyFree();
    }

    private static String welcome(LocalPostgres postgres, int serversPort) {
        return """

                The table is products (id, name, category, price). The follower's rules:
                %s
                The cache has a key for each product, a page for each category, and a home page. In another window:
                  psql %s
                  redis-cli -p %d get product:1

                Type SQL, one statement per line. Ctrl-D or Ctrl-C stops everything. Try:
                  UPDATE products SET price = 450 WHERE id = 1;
                """.formatted(TryShop.RULES.indent(2), postgres.url(), serversPort);
    }
}
