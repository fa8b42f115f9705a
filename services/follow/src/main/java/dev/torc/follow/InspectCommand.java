package dev.torc.follow;

import dev.torc.follow.apply.FollowStatus;
import dev.torc.follow.inspect.Findings;
import dev.torc.follow.inspect.Inspector;
import dev.torc.follow.mysql.MysqlDatabase;
import dev.torc.follow.mysql.Session;
import dev.torc.follow.rules.Rule;
import dev.torc.follow.rules.RulesFile;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.ServerOptions;
import dev.torc.terminal.Age;
import dev.torc.terminal.Json;
import dev.torc.terminal.ProgressLine;
import dev.torc.terminal.TerminalCommand;
import dev.torc.terminal.VisibleText;
import dev.torc.text.Plural;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code torc follow inspect}: counts the cached values that are older than their rows. */
@Command(
        name = "inspect",
        description = "Compare a sample of the cache with the database, and count stale values.",
        footer = {
            "",
            "It only reads, and needs no follower. --database may be a jdbc: address whose driver is in TORC_PLUGINS.",
            "Exit code 1: a value was stale, or the inspection failed. 3: some could not be" + " compared, or none was."
        })
final class InspectCommand extends TerminalCommand {
    private static final int INCOMPLETE = 3;
    private static final int SAMPLES_MAX = 100_000;
    private static final Duration GRACE_MAX = Duration.ofHours(1);

    @Parameters(paramLabel = "RULES", description = "a YAML file whose rules have a query")
    private Path rulesFile = Path.of("");

    @Mixin
    private DatabaseOptions database = new DatabaseOptions();

    @Option(names = "--samples", paramLabel = "N", description = "keys per rule (default: ${DEFAULT-VALUE})")
    private int samples = 1_000;

    @Option(names = "--rate", paramLabel = "N", description = "maximum queries per second (default: ${DEFAULT-VALUE})")
    private int rate = 200;

    @Option(
            names = "--grace",
            paramLabel = "TIME",
            converter = Age.class,
            description = "time allowed for an invalidation if the watermark is missing or stalled (default: 1s)")
    private Duration grace = Duration.ofSeconds(1);

    @Option(names = "--values", description = "show the values that differ, which may be personal data")
    private boolean withValues;

    @Option(names = "--json", description = "print the report as JSON")
    private boolean asJson;

    @Mixin
    private ServerOptions server = ServerOptions.server().withDatabase();

    @Override
    protected int work() throws IOException {
        requireWithin("--samples", samples, 1, SAMPLES_MAX);
        if (rate < 1) {
            throw terminal.wrongOption("--rate " + rate + " (expected: at least 1)");
        }
        if (grace.compareTo(GRACE_MAX) > 0) {
            throw terminal.wrongOption("--grace is too long (expected: at most 1h)");
        }
        List<Rule> rules = RulesFile.read(rulesFile);
        if (rules.stream().noneMatch(InspectCommand::canBeInspected)) {
            throw new IOException(rulesFile + " has no rule with keys and a query (expected: a field like query:"
                    + " \"SELECT name, price FROM products WHERE id = {id}\")");
        }
        return conclude(rules, inspect(rules, server.cluster()));
    }

    private static boolean canBeInspected(Rule rule) {
        return rule.query() != null && !rule.keys().isEmpty();
    }

    private List<Findings> inspect(List<Rule> rules, Cluster cluster) throws IOException {
        ProgressLine line = terminal.progress();
        Consumer<Inspector.Progress> shown = progress -> line.showIfDue(() -> text(progress));
        MysqlDatabase mysql = database.mysql();
        if (mysql != null) {
            try (Session session = mysql.connect()) {
                return inspect(new Inspector(session, cluster, rules, options(mysql.name()), shown), rules, line);
            }
        }
        try (Connection connection = database.connectToAny()) {
            Inspector.Options options = options(Objects.requireNonNullElse(connection.getCatalog(), ""));
            return inspect(
                    new Inspector(connection, database.isPostgres(), cluster, rules, options, shown), rules, line);
        } catch (SQLException e) {
            throw new IOException("the database: " + e.getMessage(), e);
        }
    }

    private List<Findings> inspect(Inspector inspector, List<Rule> rules, ProgressLine line) throws IOException {
        try (inspector) {
            List<Findings> all = new ArrayList<>();
            for (Rule rule : rules) {
                if (canBeInspected(rule)) {
                    all.add(inspector.inspect(rule));
                    line.end();
                    if (!asJson) {
                        all.getLast().lines(withValues).forEach(terminal::println);
                    }
                }
            }
            return all;
        } finally {
            line.end();
        }
    }

    private Inspector.Options options(String databaseName) {
        String name = database.nameIfAny(databaseName);
        return new Inspector.Options(samples, rate, name == null ? null : new FollowStatus(name).source(), grace);
    }

    private static String text(Inspector.Progress progress) {
        return VisibleText.of(progress.table()) + ": " + progress.step().name().toLowerCase(Locale.ROOT) + ", "
                + Plural.of(progress.keys(), "key");
    }

    private int conclude(List<Rule> rules, List<Findings> all) {
        List<String> leftOut = rules.stream()
                .filter(rule -> !canBeInspected(rule))
                .map(Rule::table)
                .toList();
        int tooOld = all.stream().mapToInt(Findings::tooOld).sum();
        int compared = tooOld + all.stream().mapToInt(Findings::right).sum();
        int notComparable = all.stream().mapToInt(Findings::notComparable).sum();
        if (asJson) {
            terminal.println(Json.indented(new Json()
                    .put("compared", compared)
                    .put("too_old", tooOld)
                    .put("not_comparable", notComparable)
                    .put(
                            "rules",
                            all.stream().map(each -> each.json(withValues)).toList())
                    .put("not_inspected", leftOut)));
        } else {
            leftOut.forEach(table ->
                    terminal.println(VisibleText.of(table) + ": not inspected, since it lacks keys or a query"));
            terminal.println(
                    (compared == 0 ? "No value was compared." : "Stale: " + tooOld + " of " + compared + " compared.")
                            + (notComparable == 0 ? "" : " Not comparable: " + notComparable + "."));
        }
        if (tooOld > 0) {
            return ExitCode.SOFTWARE;
        }
        return compared == 0 || notComparable > 0 ? INCOMPLETE : ExitCode.OK;
    }
}
