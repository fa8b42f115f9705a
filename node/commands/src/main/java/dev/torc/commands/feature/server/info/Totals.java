package dev.torc.commands.feature.server.info;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.feature.cluster.LocalReads;
import dev.torc.commands.feature.stats.Activity;
import dev.torc.commands.feature.stats.CommandStats;
import dev.torc.commands.feature.stats.CommandTimings;
import dev.torc.commands.feature.stats.LoopStats;
import dev.torc.commands.feature.stats.LoopTraffic;
import dev.torc.commands.feature.survey.LoadSurvey;
import dev.torc.commands.feature.users.Users;
import dev.torc.store.Keyspace;
import dev.torc.store.PartitionStats;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.HdrHistogram.Histogram;

/**
 * Sums of the counters of all event loops and partitions since the start or CONFIG RESETSTAT. They may be a moment old.
 */
public final class Totals {
    private final ServerState server;
    private final ReplicaStats replicas;

    public Totals(ServerState server) {
        this(server, ReplicaStats.NONE);
    }

    Totals(ServerState server, ReplicaStats replicas) {
        this.server = server;
        this.replicas = replicas;
    }

    private long overLoops(ToLongFunction<CommandStats> counter) {
        long sum = 0;
        for (CommandStats loop : LoopStats.of(server).all()) {
            sum += counter.applyAsLong(loop);
        }
        return sum;
    }

    public long overPartitions(ToLongFunction<PartitionStats> counter) {
        Keyspace keyspace = server.keyspace();
        long sum = 0;
        for (int i = 0; i < keyspace.partitions(); i++) {
            sum += counter.applyAsLong(keyspace.partition(i).stats());
        }
        return sum;
    }

    // ---- commands

    /** Returns every command that was called or refused. Of containers it returns the subcommands. */
    public List<CommandSpec> commandsUsed() {
        List<CommandSpec> used = new ArrayList<>();
        for (CommandSpec spec : server.commands().table().all()) {
            used.add(spec);
            used.addAll(spec.subcommands());
        }
        used.removeIf(spec -> calls(spec) == 0 && failed(spec) == 0 && rejected(spec) == 0);
        return used;
    }

    public long calls(CommandSpec spec) {
        return overLoops(loop -> loop.calls(spec)) + replicas.calls(spec);
    }

    public long failed(CommandSpec spec) {
        return overLoops(loop -> loop.failed(spec));
    }

    public long rejected(CommandSpec spec) {
        return overLoops(loop -> loop.rejected(spec));
    }

    /** Returns the microseconds spent in a command. */
    public long micros(CommandSpec spec) {
        return overLoops(loop -> loop.nanos(spec)) / 1000 + replicas.micros(spec);
    }

    /** Returns the calls of all commands. */
    public long calls() {
        return overLoops(CommandStats::calls) + replicas.sum("calls:");
    }

    /** Returns the microseconds spent in all commands. */
    long micros() {
        return overLoops(CommandStats::nanos) / 1000 + replicas.sum("usec:");
    }

    /** Returns how many commands were refused before they ran. */
    public long rejected() {
        return overLoops(CommandStats::rejected);
    }

    /** Whether {@link #latencies} has any. That allocates a histogram, and most commands are never used. */
    public boolean hasLatencies(CommandSpec spec, CommandTimings.Phase phase) {
        return overLoops(loop -> loop.timings().has(phase, spec.index()) ? 1 : 0) > 0;
    }

    /** Returns a command's latencies in nanoseconds; empty if none was recorded. */
    public Histogram latencies(CommandSpec spec, CommandTimings.Phase phase) {
        Histogram sum = CommandTimings.emptyHistogram();
        for (CommandStats loop : LoopStats.of(server).all()) {
            loop.timings().addTo(sum, phase, spec.index());
        }
        return sum;
    }

    // ---- errors

    public long errorReplies() {
        return overLoops(CommandStats::errorReplies);
    }

    /** Returns how many error replies there were by their first word, in the order of the words. */
    public Map<String, Long> errorsByCode() {
        Map<String, Long> sums = new TreeMap<>();
        for (CommandStats loop : LoopStats.of(server).all()) {
            loop.errorsByCode().forEach((code, count) -> sums.merge(code, count.sum(), Long::sum));
        }
        return sums;
    }

    // ---- network

    public long traffic(ToLongFunction<LoopTraffic> counter) {
        return overLoops(loop -> loop.sinceReset(counter));
    }

    // ---- keys

    long hits() {
        return overPartitions(PartitionStats::hits) + replicas.count(ReplicaStats.HITS);
    }

    long misses() {
        return overPartitions(PartitionStats::misses) + replicas.count(ReplicaStats.MISSES);
    }

    /** Returns how many keys all databases have. */
    public long keys() {
        Keyspace keyspace = server.keyspace();
        long sum = 0;
        for (int db = 0; db < keyspace.databases(); db++) {
            sum += keyspace.size(db);
        }
        return sum;
    }

    /** CONFIG RESETSTAT: resets all counters here, and those of connections. */
    public static void reset(ServerState server) {
        LoopStats.of(server).all().forEach(CommandStats::reset);
        Keyspace keyspace = server.keyspace();
        keyspace.forEachPartition(partition -> partition.stats().reset());
        keyspace.prefixes().reset();
        keyspace.curve().resetCounts();
        LoadSurvey.restart(server);
        server.clients().resetCounters();
        Users.of(server).log().resetCounts();
        Activity.of(server).reset();
        ReplicaStats.of(server).reset();
        LocalReads.of(server).resetCounters();
        server.persistence().resetCounters();
    }
}
