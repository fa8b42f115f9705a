package dev.torc.follow;

import dev.torc.follow.apply.FollowStatus;
import dev.torc.follow.postgres.Database;
import dev.torc.follow.postgres.PostgresSource;
import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.ServerOptions;
import dev.torc.terminal.Terminal;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;

/** {@code torc follow drop}: removes what a follower has left in the database and in the cache. */
@Command(
        name = "drop",
        description = "Remove a stopped follower's slot from PostgreSQL, and its figure from the cache.",
        footer = {"", "With --name and without --database, it removes only the figure."})
final class DropCommand implements Callable<Integer> {
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    @Mixin
    private DatabaseOptions database = new DatabaseOptions();

    @Mixin
    private ServerOptions server = ServerOptions.server().alias("--nodes").withDatabase();

    @Mixin
    private Terminal terminal = new Terminal();

    @Override
    public Integer call() {
        try (ClusterClient client = new ClusterClient(server.cluster(), PATIENCE)) {
            Database postgres = database.isGiven() ? database.database() : null;
            String name = database.name(postgres == null ? "" : postgres.name());
            if (postgres != null) {
                String slot = PostgresSource.slotOf(name);
                boolean wasThere = PostgresSource.dropSlot(postgres, slot);
                terminal.out().println(wasThere ? "Removed slot " + slot + "." : "There is no slot " + slot + ".");
                terminal.out().flush();
            }
            String source = new FollowStatus(name).source();
            client.atAll(node -> node.ask("REGION", "MARKS", source, "DROP"));
            terminal.out().println("The cache has no figure for " + source + " any more.");
            terminal.out().flush();
            return ExitCode.OK;
        } catch (IllegalArgumentException e) {
            throw terminal.wrongOption(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            terminal.fail(e);
            return ExitCode.SOFTWARE;
        }
    }
}
