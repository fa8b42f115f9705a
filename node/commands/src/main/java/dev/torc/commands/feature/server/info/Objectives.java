package dev.torc.commands.feature.server.info;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.feature.stats.CommandTimings;
import dev.torc.commands.feature.stats.CommandTimings.Phase;
import dev.torc.commands.feature.stats.ErrorBudget;
import dev.torc.settings.ObjectivesSetting.Objective;
import dev.torc.store.PartitionStats;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.HdrHistogram.Histogram;

/**
 * How well the setting {@code objectives} is kept.
 *
 * @param name the objective's word in the setting
 * @param target promised share of good events
 * @param events commands or look-ups since the start or CONFIG RESETSTAT
 * @param bad those that broke the promise
 * @param budgetLeft see {@link ErrorBudget#left}
 */
public record Objectives(String name, double target, long events, long bad, double budgetLeft) {
    private static final double HUNDRED = 100;
    private static final double P99 = 0.99;
    private static final int NANOS_A_MICRO = 1000;

    /** First words of errors that are the server's fault, not the client's. */
    private static final Set<String> REFUSALS = Set.of(
            "BUSY", "CLUSTERDOWN", "LOADING", "MASTERDOWN", "MISCONF", "NOREPLICAS", "OOM", "TRYAGAIN", "UNKILLABLE");

    /** Returns the objectives that are set. */
    public static List<Objectives> of(ServerState server, long nowMs) {
        Totals totals = new Totals(server);
        List<Objectives> all = new ArrayList<>();
        for (Objective objective : server.settings().observability.objectives.value()) {
            double target = objective.value() / HUNDRED;
            long events;
            long bad;
            switch (objective.kind()) {
                case AVAILABILITY -> {
                    events = totals.calls() + totals.rejected();
                    bad = Math.min(events, refused(totals));
                }
                case HIT_RATIO -> {
                    bad = totals.overPartitions(PartitionStats::misses);
                    events = totals.overPartitions(PartitionStats::hits) + bad;
                }
                default -> {
                    target = P99;
                    long limitNs = (long) (objective.value() * NANOS_A_MICRO);
                    events = count(totals, Phase.EXECUTION, 0);
                    bad = Math.min(
                            events, count(totals, Phase.EXECUTION, limitNs) + count(totals, Phase.QUEUEING, limitNs));
                }
            }
            double left = ErrorBudget.of(server).left(objective.kind(), events, bad, target, nowMs);
            all.add(new Objectives(objective.kind().word(), target, events, bad, left));
        }
        return all;
    }

    private static long refused(Totals totals) {
        return totals.errorsByCode().entrySet().stream()
                .filter(error -> REFUSALS.contains(error.getKey()))
                .mapToLong(error -> error.getValue())
                .sum();
    }

    /** Counts commands that spent more than a time in a phase. */
    private static long count(Totals totals, Phase phase, long aboveNs) {
        long count = 0;
        for (CommandSpec spec : totals.commandsUsed()) {
            Histogram times = totals.latencies(spec, phase);
            long within = aboveNs == 0 ? 0 : times.getCountBetweenValues(0, Math.min(aboveNs, CommandTimings.MAX_NS));
            count += times.getTotalCount() - within;
        }
        return count;
    }

    /** INFO's section of them. Without objectives there is none. */
    static void section(InfoSource now, InfoText out) {
        List<Objectives> all = of(now.server(), now.nowMs());
        if (!all.isEmpty()) {
            out.section("Objectives");
        }
        for (Objectives one : all) {
            out.field(
                    "objective_" + one.name.replace('-', '_'),
                    "target=" + InfoText.fixed(one.target * HUNDRED, 3) + ",events=" + one.events + ",bad=" + one.bad
                            + ",budget_left=" + InfoText.fixed(one.budgetLeft * HUNDRED, 2));
        }
    }
}
