package dev.torc.load;

import dev.torc.load.traffic.CommandMix;
import dev.torc.load.traffic.KeyDistribution;
import dev.torc.load.traffic.KeySpace;
import dev.torc.load.traffic.ValueSizes;
import dev.torc.load.wire.Endpoint;
import dev.torc.load.wire.EndpointOptions;
import dev.torc.load.wire.Protocol;
import dev.torc.terminal.Interruption;
import dev.torc.terminal.TerminalCommand;
import dev.torc.terminal.UsageException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code torc bench}: sends a chosen load to a server and prints what was measured. */
@Command(
        name = "bench",
        description = "Generate load, and report throughput and latency.",
        footer = {
            "",
            "Examples:",
            "  torc bench --load --keys 1000000 --mix get:90,set:10 --distribution zipf:0.99 -P 16",
            "  torc bench --rate 50000 --duration 30 --mix get                 a fixed rate, latency from the due time",
            "  torc bench --command 'HSET user:__key__ name __value__' --value-size 16-64",
            "  torc bench --server localhost:7000 --cluster --load",
            "",
            "Without --requests and --duration a run ends after 1,000,000 requests or 60 seconds.",
            "Exit code: 0 after a complete run, even with error replies, which are counted;",
            "1 if the server is unreachable, disconnects or stops responding; 2 for an invalid option."
        })
public final class BenchCommand extends TerminalCommand {
    private static final int MAX_CONNECTIONS = 100_000;
    private static final int MAX_THREADS = 256;
    private static final int MAX_PIPELINE = 1_000_000;

    @Mixin
    private EndpointOptions target = new EndpointOptions();

    @Option(
            names = "--cluster",
            description =
                    "cluster mode: each connection opens one per primary, and requests are routed by their first key")
    private boolean cluster;

    @Option(
            names = {"-c", "--connections"},
            paramLabel = "N",
            description = "connections (default: ${DEFAULT-VALUE})")
    private int connections = 50;

    @Option(names = "--threads", paramLabel = "N", description = "client threads (default: ${DEFAULT-VALUE})")
    private int threads = 1;

    @Option(
            names = {"-P", "--pipeline"},
            paramLabel = "N",
            description = "pipeline depth (default: ${DEFAULT-VALUE})")
    private int pipeline = 1;

    @Option(
            names = {"-n", "--requests"},
            paramLabel = "N",
            description = "stop after this many requests")
    private @Nullable Long requests;

    @Option(
            names = {"-d", "--duration"},
            paramLabel = "SECONDS",
            description = "stop after this time")
    private @Nullable Double durationSeconds;

    @Option(
            names = "--rate",
            paramLabel = "PER-SECOND",
            description = "open loop: send this many requests per second, and measure latency from each request's"
                    + " scheduled time")
    private double rate;

    @Option(names = "--poisson", description = "with --rate: use Poisson arrivals")
    private boolean poisson;

    @Option(
            names = {"-m", "--mix"},
            paramLabel = "NAME[:WEIGHT],…",
            description = "requests and their shares (default: get:80,set:20, unless --command is given). Known: "
                    + CommandMix.KNOWN_NAMES + "; N is a number of keys")
    private @Nullable String mix;

    @Option(
            names = "--command",
            paramLabel = "'[WEIGHT] COMMAND…'",
            description = "a custom request; __key__, __value__ and __ttl__ are substituted. Repeatable, and"
                    + " combines with --mix")
    private List<String> commands = new ArrayList<>();

    @Option(
            names = {"-k", "--keys"},
            paramLabel = "N",
            description = "size of the key space (default: ${DEFAULT-VALUE})")
    private long keys = 100_000;

    @Option(
            names = "--key-pattern",
            paramLabel = "TEXT",
            description =
                    "key format, where the #s are the key's number (default: ${DEFAULT-VALUE}, as in redis-benchmark)")
    private String keyPattern = KeySpace.DEFAULT_PATTERN;

    @Option(
            names = "--distribution",
            paramLabel = "NAME",
            description = "how often each key is used: uniform, zipf[:THETA], sequential, hotspot[:KEYS%%:REQUESTS%%]"
                    + " (default: ${DEFAULT-VALUE}; zipf is zipf:0.99, hotspot is hotspot:1:90)")
    private String distribution = "uniform";

    @Option(
            names = "--value-size",
            paramLabel = "SIZE[-SIZE][:WEIGHT],…",
            description =
                    "value sizes in bytes, such as 100, 32-512 or 64:70,1k-4k:25,100k:5 (default: ${DEFAULT-VALUE})")
    private String valueSize = "100";

    @Option(
            names = "--ttl",
            paramLabel = "SECONDS",
            description = "TTL for setex, expire and __ttl__ (default: ${DEFAULT-VALUE})")
    private int ttlSeconds = 60;

    @Option(names = "--load", description = "preload every key; not measured")
    private boolean load;

    @Option(
            names = "--warm-up",
            paramLabel = "SECONDS",
            description = "warm up for this long; not measured (default: 0)")
    private double warmUpSeconds;

    @Option(names = "--seed", paramLabel = "N", description = "random seed (default: ${DEFAULT-VALUE})")
    private long seed = 1;

    @Option(names = "--json", description = "print one JSON object instead of the table")
    private boolean json;

    @Override
    protected int work() throws IOException {
        LoadPlan plan = plan();
        try (LoadRun run = new LoadRun(plan, terminal.progress());
                Interruption _ = new Interruption(run::stop)) {
            LoadReport report = new LoadReport(plan, run.run());
            terminal.println(json ? report.json() : report.text());
            return 0;
        }
    }

    private LoadPlan plan() throws IOException {
        requireWithin("--connections", connections, 1, MAX_CONNECTIONS);
        requireWithin("--threads", threads, 1, Math.min(MAX_THREADS, connections));
        requireWithin("--pipeline", pipeline, 1, MAX_PIPELINE);
        requireWithin("--ttl", ttlSeconds, 1, Integer.MAX_VALUE);
        if (requests != null) {
            requireWithin("--requests", requests, 1, Long.MAX_VALUE);
        }
        if (rate < 0 || rate > 1e8 || warmUpSeconds < 0 || (durationSeconds != null && durationSeconds <= 0)) {
            throw new UsageException(
                    "--rate, --warm-up or --duration out of range (expected: above 0; --rate at most 100 million)");
        }
        if (poisson && rate == 0) {
            throw new UsageException("--poisson (expected: --rate with it)");
        }
        Endpoint endpoint = target.endpoint();
        if (cluster && (endpoint.protocol() == Protocol.MEMCACHED || endpoint.socket() != null)) {
            throw new UsageException("--cluster (expected: --server and RESP with it)");
        }
        KeySpace keySpace = new KeySpace(keyPattern, keys, KeyDistribution.parse(distribution));
        CommandMix.Ingredients ingredients =
                new CommandMix.Ingredients(endpoint.protocol(), keySpace, ValueSizes.parse(valueSize), ttlSeconds);
        String named = mix != null ? mix : commands.isEmpty() ? "get:80,set:20" : "";
        return new LoadPlan(
                endpoint,
                cluster,
                connections,
                threads,
                pipeline,
                CommandMix.parse(named, commands, ingredients),
                keySpace,
                load ? CommandMix.parse("set", List.of(), ingredients) : null,
                (long) (warmUpSeconds * 1e9),
                rate == 0 ? Pace.CLOSED_LOOP : new Pace(rate, poisson),
                Limits.of(requests, durationSeconds),
                seed);
    }
}
