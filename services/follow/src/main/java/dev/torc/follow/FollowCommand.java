package dev.torc.follow;

import dev.torc.follow.apply.ChangeSource;
import dev.torc.follow.apply.DatabaseFollower;
import dev.torc.follow.apply.FollowStatus;
import dev.torc.follow.debezium.DebeziumSource;
import dev.torc.follow.mysql.MysqlDatabase;
import dev.torc.follow.mysql.MysqlSource;
import dev.torc.follow.postgres.Database;
import dev.torc.follow.postgres.PostgresSource;
import dev.torc.follow.rules.Rule;
import dev.torc.follow.rules.RulesFile;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.ServerOptions;
import dev.torc.server.admin.AdminServer;
import dev.torc.terminal.Interruption;
import dev.torc.terminal.ProgressLine;
import dev.torc.terminal.TerminalCommand;
import dev.torc.terminal.UsageException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code torc follow}: invalidates the keys and tags of the rows that change in a database. */
@Command(
        name = "follow",
        description = "Invalidate keys when database rows change (CDC).",
        subcommands = {InitCommand.class, InspectCommand.class, DropCommand.class},
        footer = {
            "",
            "It is stateless. Run two, and the second stands by. See docs/database.md for the rules." + " Examples:",
            "  torc follow --database postgresql://db/shop --server localhost:7000 rules.yml",
            "  torc follow --database mysql://cache@db/shop --server localhost:7000 rules.yml",
            "  torc follow --kafka broker:9092 --topic-prefix shop --server localhost:7000 rules.yml"
        })
public final class FollowCommand extends TerminalCommand {
    private static final long LOOK_MS = 100;
    private static final int REPLAY_SECONDS_MAX = 3_600;
    private static final int PORT_MAX = 65_535;
    private static final Pattern ADDRESS = Pattern.compile("(?:\\[?(.+?)]?:)?([1-9][0-9]{0,4})");
    private static final List<String> OF_POSTGRES = List.of(
            "--database",
            "--database-password-file",
            "--publication",
            "--standby",
            "--replay-seconds",
            "--allow-unbounded-slot");

    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(arity = "0..1", paramLabel = "RULES", description = "a YAML file with the keys and tags of each table")
    private @Nullable Path rulesFile;

    @Mixin
    private DatabaseOptions database = new DatabaseOptions();

    @Option(
            names = "--publication",
            paramLabel = "NAME",
            description = "PostgreSQL publication (default: the slot's name)")
    private @Nullable String publication;

    @Option(
            names = "--standby",
            paramLabel = "URL",
            description = "a standby or replica that applications read from, which the watermark waits for; repeatable")
    private List<String> standbys = new ArrayList<>();

    @Option(
            names = "--replay-seconds",
            paramLabel = "N",
            description = "how long PostgreSQL retains applied changes, in case a shard fails over (default:"
                    + " ${DEFAULT-VALUE})")
    private int replaySeconds = 10;

    @Option(
            names = "--allow-unbounded-slot",
            description = "start although PostgreSQL has no max_slot_wal_keep_size. A stopped follower's slot can then"
                    + " fill its disk")
    private boolean allowsUnboundedSlot;

    @Mixin
    private KafkaOptions kafka = new KafkaOptions();

    @Option(
            names = "--metrics",
            paramLabel = "[HOST:]PORT",
            description = "serve Prometheus metrics here; the host defaults to 127.0.0.1 (default: off)")
    private @Nullable String metrics;

    @Mixin
    private ServerOptions server = ServerOptions.server().withDatabase();

    @Override
    protected int work() throws IOException, InterruptedException {
        if (rulesFile == null) {
            throw terminal.wrongOption("RULES is missing (expected: a file, as `torc follow init` proposes it)");
        }
        requireWithin("--replay-seconds", replaySeconds, 0, REPLAY_SECONDS_MAX);
        requireOneSource();
        Cluster cluster = server.cluster();
        if (kafka.isGiven()) {
            DebeziumSource.Options options = kafka.options(database);
            List<Rule> rules = RulesFile.read(rulesFile);
            FollowStatus status = new FollowStatus(options.name());
            return follow(new DebeziumSource(options, rules, status), rules, cluster, status);
        }
        MysqlDatabase mysql = database.mysql();
        if (mysql != null) {
            return follow(mysql, rulesFile, cluster);
        }
        Database postgres = database.database();
        List<Rule> rules = RulesFile.read(rulesFile);
        String name = database.name(postgres.name());
        FollowStatus status = new FollowStatus(name);
        return follow(postgres(postgres, name, rules, status), rules, cluster, status);
    }

    private void requireOneSource() {
        for (String option : kafka.isGiven() ? OF_POSTGRES : KafkaOptions.DETAILS) {
            if (isGiven(option)) {
                throw terminal.wrongOption(option + (kafka.isGiven() ? " with" : " without")
                        + " --kafka (expected: the options of one source, PostgreSQL or Debezium)");
            }
        }
        if (!kafka.isGiven() && !database.isGiven()) {
            throw terminal.wrongOption("--database is missing (expected: postgresql://USER@HOST/DATABASE, mysql://, or"
                    + " --kafka and --topic-prefix for Debezium's events)");
        }
    }

    private boolean isGiven(String option) {
        return Objects.requireNonNull(spec).commandLine().getParseResult().hasMatchedOption(option);
    }

    private int follow(MysqlDatabase mysql, Path file, Cluster cluster) throws IOException, InterruptedException {
        for (String option : List.of("--publication", "--replay-seconds", "--allow-unbounded-slot")) {
            if (isGiven(option)) {
                throw terminal.wrongOption(option + " with " + mysql + " (expected: only with PostgreSQL)");
            }
        }
        String name = database.name(mysql.name());
        List<MysqlDatabase> replicas = standbys.stream().map(mysql::replica).toList();
        List<Rule> rules = RulesFile.read(file);
        FollowStatus status = new FollowStatus(name);
        return follow(
                new MysqlSource(new MysqlSource.Options(mysql, replicas, name), rules, status), rules, cluster, status);
    }

    private ChangeSource postgres(Database postgres, String name, List<Rule> rules, FollowStatus status) {
        String slot = PostgresSource.slotOf(name);
        PostgresSource.Options options = new PostgresSource.Options(
                postgres,
                standbys.stream().map(postgres::standby).toList(),
                slot,
                Objects.requireNonNullElse(publication, slot),
                Duration.ofSeconds(replaySeconds),
                allowsUnboundedSlot);
        return new PostgresSource(options, rules, status);
    }

    private int follow(ChangeSource source, List<Rule> rules, Cluster cluster, FollowStatus status)
            throws IOException, InterruptedException {
        CountDownLatch end = new CountDownLatch(1);
        ProgressLine line = terminal.progress();
        try (AdminServer _ = metrics == null ? null : serve(metrics, status);
                DatabaseFollower follower = DatabaseFollower.start(source, rules, cluster, status);
                Interruption _ = new Interruption(end::countDown)) {
            terminal.println("Following " + status.source() + " into " + cluster + ".");
            rules.stream()
                    .filter(rule -> rule.tagFamilies().contains(Rule.ALL_FAMILIES))
                    .forEach(rule -> terminal.println("A TRUNCATE of " + rule.table()
                            + " invalidates all values that have any tag. To avoid that, start its tags with a word"
                            + " and a colon: category:{id}."));
            UnshieldedKeys.advice(rules, cluster).ifPresent(terminal::println);
            while (!end.await(LOOK_MS, TimeUnit.MILLISECONDS)) {
                if (!follower.isAlive()) {
                    throw new IOException("the follower has failed. The log says why");
                }
                if (line.due()) {
                    line.showStatus(status.line(System.currentTimeMillis()), status.activity(), System.nanoTime());
                }
            }
            line.end();
            terminal.println("Stopped. " + status.line(System.currentTimeMillis()));
            return ExitCode.OK;
        }
    }

    private static AdminServer serve(String address, FollowStatus status) throws IOException {
        Matcher parts = ADDRESS.matcher(address);
        if (!parts.matches() || Integer.parseInt(parts.group(2)) > PORT_MAX) {
            throw new UsageException("--metrics " + address + " (expected: PORT or HOST:PORT)");
        }
        return new AdminServer(
                Objects.requireNonNullElse(parts.group(1), "127.0.0.1"),
                Integer.parseInt(parts.group(2)),
                status::metrics,
                () -> status.problem() == null,
                LoggerFactory.getLogger(FollowCommand.class));
    }
}
