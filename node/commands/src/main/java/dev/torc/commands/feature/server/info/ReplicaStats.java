package dev.torc.commands.feature.server.info;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.cluster.LocalReads;
import dev.torc.commands.feature.cluster.LocalReads.Outcome;
import dev.torc.commands.feature.stats.LoopStats;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The local reads that replicas have reported to this primary. INFO adds them for the clients of a proxy, which see
 * only one server. Metrics leave them out, so that a sum over all nodes counts each read once. Thread-safe.
 */
public final class ReplicaStats {
    static final String HITS = "hits";
    static final String MISSES = "misses";
    static final ReplicaStats NONE = new ReplicaStats();

    private static final StateKey<ServerState, ReplicaStats> KEY = new StateKey<>(_ -> new ReplicaStats());
    private static final Pattern COUNTER =
            Pattern.compile("(?<name>hits|misses|(?:calls|usec):(?<command>[^= ]+))=(?<count>\\d{1,15})");

    private final Map<String, Long> counts = new ConcurrentHashMap<>();

    static ReplicaStats of(ServerState server) {
        return server.states().get(KEY);
    }

    /** Adds a report of a {@link Reporter}. Unknown counters are skipped, which bounds the map. */
    public static void receive(ServerState server, String report) {
        for (Matcher counter = COUNTER.matcher(report); counter.find(); ) {
            String command = counter.group("command");
            long count = Long.parseLong(counter.group("count"));
            if (command == null || server.commands().table().hasSpec(command)) {
                of(server).counts.merge(counter.group("name"), count, Long::sum);
            }
            if (counter.group().startsWith("calls")) {
                LoopStats.of(server).countAtReplicas(count);
            }
        }
    }

    long count(String name) {
        return counts.getOrDefault(name, 0L);
    }

    long calls(CommandSpec spec) {
        return counts.isEmpty() ? 0 : count("calls:" + spec.fullName());
    }

    long micros(CommandSpec spec) {
        return counts.isEmpty() ? 0 : count("usec:" + spec.fullName());
    }

    /** Returns the sum of the counters whose names begin with a prefix. */
    long sum(String prefix) {
        return counts.entrySet().stream()
                .filter(counter -> counter.getKey().startsWith(prefix))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    void reset() {
        counts.clear();
    }

    /** A replica's side: finds how its counters have grown. Only for one thread. */
    public static final class Reporter {
        private static final long INTERVAL_NS = 200_000_000;

        private final Totals totals;
        private final LocalReads reads;
        private final Map<String, Long> reported = new HashMap<>();
        private long reportedReads;
        private long reportedNs;

        public Reporter(ServerState server) {
            totals = new Totals(server);
            reads = LocalReads.of(server);
            reportedNs = server.nanoTime();
            var _ = growth();
        }

        /** Returns the next report, which is empty if none is due. */
        public String take(long nowNs) {
            if (nowNs - reportedNs < INTERVAL_NS) {
                return "";
            }
            reportedNs = nowNs;
            long answered = reads.counter(Outcome.SERVED).sum()
                    + reads.counter(Outcome.WAITED).sum();
            boolean isIdle = answered == reportedReads;
            reportedReads = answered;
            return isIdle ? "" : growth();
        }

        private String growth() {
            StringJoiner report = new StringJoiner(" ");
            add(report, HITS, totals.hits());
            add(report, MISSES, totals.misses());
            for (CommandSpec spec : totals.commandsUsed()) {
                if (LocalReads.supports(spec)) { // a redirected read has failed here, and counts at the primary
                    add(report, "calls:" + spec.fullName(), totals.calls(spec) - totals.failed(spec));
                    add(report, "usec:" + spec.fullName(), totals.micros(spec));
                }
            }
            return report.toString();
        }

        private void add(StringJoiner report, String name, long count) {
            long grown = count - Objects.requireNonNullElse(reported.put(name, count), 0L);
            if (grown > 0) {
                report.add(name + "=" + grown);
            }
        }
    }
}
