package dev.torc.sql;

import dev.torc.nodes.ServerOptions;
import dev.torc.sql.keys.Limits;
import dev.torc.sql.keys.ShardReader;
import dev.torc.sql.keys.Shards;
import dev.torc.sql.process.Result;
import dev.torc.sql.process.SqlProcess;
import dev.torc.terminal.ProgressLine;
import dev.torc.terminal.Quantity;
import dev.torc.terminal.TerminalCommand;
import dev.torc.terminal.UsageException;
import dev.torc.text.Plural;
import dev.torc.text.TextFile;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code torc sql}: runs queries and prints their results. */
@Command(
        name = "sql",
        description = "Query keys and values with SQL.",
        footer = {
            "",
            "The table keys has key, type, ttl, bytes and value. A pattern in double quotes is a table too:",
            "its columns are the fields of the hashes and JSON objects that match. Examples:",
            "  torc sql --server localhost:7000 \"select count(*) from keys where key like 'user:%%'\"",
            "  torc sql 'select prefix(key), sum(bytes) from keys group by 1 order by 2 desc'",
            "  torc sql 'select city, avg(age) from \"user:*\" group by city'",
            "See docs/sql.md."
        })
public final class SqlCommand extends TerminalCommand {
    private static final int HEAP_MEGABYTES_MIN = 64;

    @Parameters(
            paramLabel = "QUERY",
            arity = "1..*",
            description = "a SELECT statement; - reads one from standard input")
    private List<String> queries = List.of();

    @Option(names = "--format", paramLabel = "NAME", description = "table, csv or json (default: ${DEFAULT-VALUE})")
    private String format = "table";

    @Option(names = "--replicas", description = "read from replicas where available")
    private boolean prefersReplicas;

    @Option(names = "--timeout", paramLabel = "SECONDS", description = "query timeout (default: ${DEFAULT-VALUE})")
    private int timeoutSeconds = Limits.DEFAULT.timeoutSeconds();

    @Option(names = "--rows", paramLabel = "N", description = "maximum rows in a result (default: ${DEFAULT-VALUE})")
    private int rows = Limits.DEFAULT.rows();

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "maximum keys scanned per second (default: ${DEFAULT-VALUE})")
    private int keysPerSecond = Limits.DEFAULT.keysPerSecond();

    @Option(
            names = "--memory",
            paramLabel = "SIZE",
            converter = Quantity.Bytes.class,
            description = "maximum memory for sorts, groups and joins (default: 256mb)")
    private double memoryBytes = SqlProcess.DEFAULT_HEAP_MEGABYTES << 20;

    @Option(
            names = "--sample",
            paramLabel = "N",
            description = "keys sampled to infer a pattern's columns (default: ${DEFAULT-VALUE})")
    private int sample = Limits.DEFAULT.sample();

    @Option(names = "--database", paramLabel = "N", description = "the database to read (default: the address's, or 0)")
    private @Nullable Integer database;

    @Mixin
    private ServerOptions server = ServerOptions.server().withDatabase();

    @Override
    protected int work() throws IOException {
        Format printer = printer();
        Limits limits = UsageException.checking("--", () -> new Limits(timeoutSeconds, rows, keysPerSecond, sample));
        try (Shards shards = new Shards(server.cluster(), prefersReplicas, database);
                SqlProcess process = new SqlProcess(heapMegabytes())) {
            shards.owners(); // reports a wrong address or password at once
            for (String query : queries) {
                String sql = query.equals("-")
                        ? TextFile.read("standard input", System.in).utf8()
                        : query;
                Result result = run(process, sql, shards, limits);
                printer.print(result, terminal.out());
                if (result.isTruncated()) {
                    terminal.fail("only the first " + Plural.of(result.rows().size(), "row is", "rows are") + " shown: "
                            + (result.rows().size() == rows
                                    ? "raise --rows, or add a LIMIT"
                                    : "the result is too large"));
                    return ExitCode.SOFTWARE;
                }
            }
            return ExitCode.OK;
        }
    }

    private Result run(SqlProcess process, String sql, Shards shards, Limits limits) throws IOException {
        ProgressLine progress = terminal.progress();
        try {
            return process.run(
                    sql,
                    new ShardReader(shards, limits),
                    limits,
                    read -> progress.showIfDue(() -> String.format(Locale.ROOT, "keys read: %,d", read)));
        } finally {
            progress.end();
        }
    }

    private Format printer() {
        try {
            return Format.valueOf(format.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw terminal.wrongOption("--format " + format + " (expected: table, csv or json)");
        }
    }

    private int heapMegabytes() {
        int megabytes = (int) (memoryBytes / (1 << 20));
        if (megabytes < HEAP_MEGABYTES_MIN) {
            throw terminal.wrongOption(
                    "--memory " + Quantity.written(memoryBytes) + " (expected: " + HEAP_MEGABYTES_MIN + "mb or more)");
        }
        return megabytes;
    }
}
