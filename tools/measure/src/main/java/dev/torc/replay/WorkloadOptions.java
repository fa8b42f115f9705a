package dev.torc.replay;

import dev.torc.load.traffic.KeyDistribution;
import dev.torc.load.traffic.KeySpace;
import dev.torc.load.traffic.ValueSizes;
import dev.torc.replay.trace.CsvColumns;
import dev.torc.replay.trace.TraceFile;
import dev.torc.replay.trace.TraceFormat;
import dev.torc.replay.workload.GeneratedWorkload;
import dev.torc.replay.workload.KeyTraits;
import dev.torc.replay.workload.TtlRange;
import dev.torc.replay.workload.Workload;
import dev.torc.terminal.UsageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command-line options for the workload: a recorded trace, or requests generated from a seed. A picocli mixin. */
final class WorkloadOptions {
    private static final List<String> FOR_TRACES = List.of("--format", "--columns");
    private static final List<String> FOR_GENERATED = List.of("--keys", "--distribution", "--drift", "--scans");

    @Spec(Spec.Target.MIXEE)
    @SuppressWarnings("NullAway.Init")
    private CommandSpec command;

    @Parameters(
            arity = "0..1",
            paramLabel = "TRACE",
            description =
                    "a trace file, plain or gzip, or - for standard input (default: generate a workload from --seed)")
    private @Nullable Path trace;

    @Option(
            names = "--format",
            paramLabel = "NAME",
            description = "trace format: plain (key size ttl), twitter, csv or arc (default: detected)")
    private @Nullable String format;

    @Option(
            names = "--columns",
            paramLabel = "key=N[,size=N][,ttl=N]",
            description = "columns of a csv trace, the first is 1 (default: as its header names them; without one, "
                    + CsvColumns.DEFAULT + ")")
    private @Nullable String columns;

    @Option(
            names = {"-k", "--keys"},
            paramLabel = "N",
            description = "size of the popular key set (default: ${DEFAULT-VALUE})")
    private long keys = 100_000;

    @Option(
            names = "--distribution",
            paramLabel = "NAME",
            description = "popularity distribution: uniform, zipf[:THETA], sequential, hotspot[:KEYS%%:REQUESTS%%]"
                    + " (default: ${DEFAULT-VALUE})")
    private String distribution = "zipf:0.9";

    @Option(
            names = "--drift",
            paramLabel = "PERCENT",
            description = "share of popular keys replaced per million requests (default: ${DEFAULT-VALUE})")
    private double driftPercent = 20;

    @Option(
            names = "--scans",
            paramLabel = "PERCENT",
            description = "share of requests that read a key only once, like a crawler; a scan ends every 100,000"
                    + " requests (default: ${DEFAULT-VALUE})")
    private double scanPercent = 10;

    @Option(
            names = "--value-size",
            paramLabel = "SIZE[-SIZE][:WEIGHT],…",
            description = "value sizes in bytes, unless the trace has them (default:"
                    + " 32-128:60,128-512:30,512-4k:10; with a trace 0)")
    private @Nullable String valueSize;

    @Option(
            names = "--ttl",
            paramLabel = "SECONDS[-SECONDS]",
            description = "TTLs, or 0 for none, unless the trace has them (default: 3600-86400; with a trace 0)")
    private @Nullable String ttl;

    @Option(names = "--seed", paramLabel = "N", description = "random seed (default: ${DEFAULT-VALUE})")
    private long seed = 1;

    boolean generated() {
        return trace == null;
    }

    /**
     * Returns the sizes and times to live for requests that do not specify them.
     *
     * @throws UsageException if an option is wrong; the message names it and the rule
     */
    KeyTraits traits() {
        String sizes = valueSize == null && generated() ? "32-128:60,128-512:30,512-4k:10" : valueSize;
        String ttls = ttl == null && generated() ? "3600-86400" : ttl;
        return new KeyTraits(
                seed, sizes == null ? null : ValueSizes.parse(sizes), ttls == null ? null : TtlRange.parse(ttls));
    }

    /**
     * Opens the trace or creates the generated workload.
     *
     * @throws UsageException if an option is wrong; the message names it and the rule
     * @throws IOException if the trace cannot be read; the message names it
     */
    Workload open() throws IOException {
        for (String option : generated() ? FOR_TRACES : FOR_GENERATED) {
            if (command.commandLine().getParseResult().hasMatchedOption(option)) {
                throw new UsageException(
                        option + (generated() ? " (expected: a TRACE with it)" : " (expected: no TRACE with it)"));
            }
        }
        if (trace != null) {
            return TraceFile.open(
                    trace,
                    format == null ? null : TraceFormat.parse(format),
                    columns == null ? null : CsvColumns.parse(columns));
        }
        check("keys", keys, 1, KeySpace.MAX_KEYS);
        check("drift", driftPercent, 0, 1e6);
        check("scans", scanPercent, 0, 100);
        return new GeneratedWorkload(KeyDistribution.parse(distribution), keys, driftPercent, scanPercent, seed);
    }

    /** @throws UsageException if an option's value is out of its range */
    static void check(String name, double value, double least, double most) {
        if (!(value >= least && value <= most)) {
            throw new UsageException("--" + name + " " + value + " (expected: " + least + " to " + most + ")");
        }
    }
}
