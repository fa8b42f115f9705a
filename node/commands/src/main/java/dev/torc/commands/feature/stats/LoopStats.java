package dev.torc.commands.feature.stats;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.state.StateKey;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToLongFunction;

/** The counters of all event loops. */
public final class LoopStats {
    private static final StateKey<ServerState, LoopStats> KEY = new StateKey<>(LoopStats::new);

    private final ServerState server;
    private final Activity activity;
    private final List<CommandStats> all = new CopyOnWriteArrayList<>();

    private final AtomicLong atReplicas = new AtomicLong();
    private final ToLongFunction<Rates.Metric> sums =
            metric -> metric == Rates.Metric.REPLICA_READS ? atReplicas.get() : metric.sum(all);

    private LoopStats(ServerState server) {
        this.server = server;
        this.activity = Activity.of(server);
    }

    public static LoopStats of(ServerState server) {
        return server.states().get(KEY);
    }

    /** Creates the counters of a new event loop. */
    public CommandStats add() {
        CommandStats stats = new CommandStats(
                server.commands().table().indexLimit(),
                server.settings().observability.latencyTracking,
                new KeySampler(server.keyspace().databases(), server.random().getAsLong()));
        all.add(stats);
        return stats;
    }

    public List<CommandStats> all() {
        return all;
    }

    /** Counts reads that this primary's replicas have answered. */
    public void countAtReplicas(long reads) {
        atReplicas.addAndGet(reads);
    }

    /** Takes INFO's samples that are due each tenth of a second. Called by one loop. */
    public void sample(long nowNs) {
        activity.peakUsedBytes(server.keyspace().memory().usedBytesNow());
        if (activity.rates().isDue(nowNs)) {
            activity.rates().sample(nowNs, sums);
        }
    }

    /** Lets the counts of hot keys decay. Called once a second by one loop. */
    public void everySecond() {
        all.forEach(loop -> loop.keys().hotKeys().decay());
    }
}
