package dev.torc.follow;

import dev.torc.follow.apply.FollowStatus;
import dev.torc.follow.mysql.MysqlDatabase;
import dev.torc.follow.mysql.MysqlSource;
import dev.torc.follow.postgres.Database;
import dev.torc.follow.postgres.PostgresSource;
import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.ServerOptions;
import dev.torc.terminal.TerminalCommand;
import java.io.IOException;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;

/** {@code torc follow drop}: removes what a follower has left in the database and in the cache. */
@Command(
        name = "drop",
        description = "Remove a stopped follower's watermark from the cache, and its slot from PostgreSQL.",
        footer = {"", "With --name and without --database, it removes only the watermark."})
final class DropCommand extends TerminalCommand {
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    @Mixin
    private DatabaseOptions database = new DatabaseOptions();

    @Mixin
    private ServerOptions server = ServerOptions.server().withDatabase();

    @Override
    protected int work() throws IOException {
        try (ClusterClient client = new ClusterClient(server.cluster(), PATIENCE)) {
            String name = leaveDatabase();
            String source = new FollowStatus(name).source();
            client.atAll(node -> node.ask("REGION", "MARKS", source, "DROP"));
            terminal.println("The cache has no watermark for " + source + " any more.");
            return ExitCode.OK;
        }
    }

    /** Returns the follower's name. MySQL and MariaDB keep nothing for a follower. */
    private String leaveDatabase() throws IOException {
        if (!database.isGiven()) {
            return database.name("");
        }
        MysqlDatabase mysql = database.mysql();
        if (mysql != null) {
            String name = database.name(mysql.name());
            MysqlSource.requireStopped(mysql, name);
            return name;
        }
        Database postgres = database.database();
        String name = database.name(postgres.name());
        String slot = PostgresSource.slotOf(name);
        boolean wasThere = PostgresSource.dropSlot(postgres, slot);
        terminal.println(wasThere ? "Removed slot " + slot + "." : "There is no slot " + slot + ".");
        return name;
    }
}
