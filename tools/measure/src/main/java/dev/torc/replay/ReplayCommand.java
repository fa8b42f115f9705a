package dev.torc.replay;

import static dev.torc.replay.WorkloadOptions.check;

import dev.torc.load.wire.Endpoint;
import dev.torc.load.wire.EndpointOptions;
import dev.torc.replay.prediction.Prediction;
import dev.torc.replay.prediction.PredictionOptions;
import dev.torc.replay.workload.TraceRequest;
import dev.torc.replay.workload.Workload;
import dev.torc.terminal.Interruption;
import dev.torc.terminal.ProgressLine;
import dev.torc.terminal.TerminalCommand;
import dev.torc.text.Plural;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code torc replay}: plays a workload against a server as a cache-aside client, and prints the hit ratio. */
@Command(
        name = "replay",
        description = "Replay a cache-aside workload, and report the hit ratio.",
        footer = {
            "",
            "Examples:",
            "  torc replay --server localhost:7000                a million generated requests",
            "  torc replay --keys 1000000 -n 10000000 --seed 7    more of them, for ten times as many keys",
            "  zstd -dc P6.lis.zst | torc replay -                a recorded trace",
            "  torc replay --ssd 200gb --maxmemory 8gb TRACE      predict an SSD's benefit, offline",
            "bench/traces/README.md in Torc's sources says where to get traces.",
            "",
            "Each miss is followed by a SET, and requests for one key keep their order. Within a batch,",
            "evictions may happen a few requests late; --batch 1 prevents that.",
            "",
            "Redis's LRU clock ticks once per second and its LFU decays once per minute, so an" + " unthrottled replay",
            "understates both: give --rate, or quote both figures.",
            "",
            "Exit code: 0 after a complete replay, even with error replies, which are counted;",
            "1 if the trace is malformed, or the server is unreachable or stops responding; 2 for an"
                    + " invalid option."
        })
public final class ReplayCommand extends TerminalCommand {
    private static final int MAX_CONNECTIONS = 10_000;
    private static final int MAX_BATCH = 100_000;
    private static final long GENERATED_REQUESTS = 1_000_000;

    @Mixin
    private WorkloadOptions source = new WorkloadOptions();

    @Mixin
    private EndpointOptions target = new EndpointOptions();

    @Mixin
    private PredictionOptions model = new PredictionOptions();

    @Option(
            names = {"-P", "--batch", "--pipeline"},
            paramLabel = "N",
            description = "pipeline depth, for distinct keys (default: ${DEFAULT-VALUE})")
    private int batch = 16;

    @Option(
            names = {"-c", "--connections"},
            paramLabel = "N",
            description = "connections, over which the keys are spread (default: ${DEFAULT-VALUE})")
    private int connections = 1;

    @Option(names = "--rate", paramLabel = "PER-SECOND", description = "requests per second (default: unthrottled)")
    private double rate;

    @Option(
            names = {"-n", "--limit"},
            paramLabel = "N",
            description = "stop after N requests (default: 1000000, or the end of the trace)")
    private @Nullable Long limit;

    @Option(
            names = "--size-scale",
            paramLabel = "FACTOR",
            description = "multiply all sizes (default: ${DEFAULT-VALUE})")
    private double sizeScale = 1;

    @Option(names = "--key-prefix", paramLabel = "TEXT", description = "prefix for every key")
    private String keyPrefix = "";

    @Option(names = "--flush", description = "first delete ALL data on the server, or in the address's database")
    private boolean flush;

    @Option(names = "--json", description = "print one JSON object instead of the tables")
    private boolean json;

    @Override
    protected int work() throws IOException {
        ReplayPlan plan = plan();
        try (Workload workload = source.open()) {
            return model.isWanted() ? predict(plan, workload) : play(plan, workload);
        }
    }

    private int play(ReplayPlan plan, Workload workload) throws IOException {
        Endpoint endpoint = plan.endpoint();
        if (plan.flush()) {
            ServerFigures.flush(endpoint);
        }
        ServerFigures before = ServerFigures.ask(endpoint);
        try (ReplayRun replay = new ReplayRun(plan, workload, terminal.progress());
                Interruption _ = new Interruption(replay::stop)) {
            ReplayResult result = replay.run();
            ReplayReport report = new ReplayReport(plan, workload.name(), result, before, ServerFigures.ask(endpoint));
            terminal.println(json ? report.json() : report.text());
        }
        return 0;
    }

    private int predict(ReplayPlan plan, Workload workload) throws IOException {
        AtomicBoolean stopped = new AtomicBoolean();
        ProgressLine progress = terminal.progress();
        try (Prediction prediction = model.open(plan.ratePerSecond());
                Interruption _ = new Interruption(() -> stopped.set(true))) {
            try {
                for (long played = 0; played < plan.limit() && !stopped.get(); played++) {
                    TraceRequest request = workload.next();
                    if (request == null) {
                        break;
                    }
                    prediction.play(plan.adapted(request));
                    if (progress.due()) {
                        double fraction = Math.max(workload.fraction(), (double) played / plan.limit());
                        progress.show(
                                "predict " + ProgressLine.bar(fraction) + "  " + Plural.grouped(played, "request"));
                    }
                }
            } finally {
                progress.end();
            }
            terminal.println(json ? prediction.json(workload.name()) : prediction.text(workload.name()));
        }
        return 0;
    }

    private ReplayPlan plan() throws IOException {
        long requests = limit != null ? limit : source.generated() ? GENERATED_REQUESTS : Long.MAX_VALUE;
        check("connections", connections, 1, MAX_CONNECTIONS);
        check("batch", batch, 1, MAX_BATCH);
        check("rate", rate, 0, 1e8);
        check("limit", (double) requests, 1, Long.MAX_VALUE);
        check("size-scale", sizeScale, 0, 1e6);
        return new ReplayPlan(
                target.endpoint(), connections, batch, rate, requests, source.traits(), sizeScale, keyPrefix, flush);
    }
}
