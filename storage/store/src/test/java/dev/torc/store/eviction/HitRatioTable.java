package dev.torc.store.eviction;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Prints hit ratios of the store's policies and of exact references on recorded and synthetic traces, as a Markdown
 * table: objects/bytes in per cent.
 *
 * <p>Arguments, if wanted: a part of a trace's name, to restrict the table to; then files of recorded traces, as
 * {@link Trace#load} reads them.
 */
public final class HitRatioTable {
    /** Budgets of recorded traces, as shares of what all keys cost. */
    private static final List<Double> SHARES = List.of(0.01, 0.05, 0.1, 0.3);

    private static final double REQUESTS_PER_SECOND = 50_000;

    private HitRatioTable() {}

    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        List<Trace> traces = new ArrayList<>();
        for (int i = 1; i < arguments.length; i++) {
            Path file = Path.of(arguments[i]);
            Trace recorded = Trace.load(file.getFileName().toString(), file, 0);
            for (double share : SHARES) {
                traces.add(recorded.named(recorded.name() + " " + Math.round(100 * share) + " %")
                        .withBudgetShare(share));
            }
        }
        traces.addAll(SyntheticTraces.all());
        String wanted = arguments.length > 0 ? arguments[0] : "";
        traces.removeIf(trace -> !trace.name().contains(wanted));
        List<EvictionPolicy> policies = new ArrayList<>();
        for (EvictionPolicy policy : EvictionPolicy.values()) {
            if (policy.evicts() && !policy.volatileOnly()) {
                policies.add(policy);
            }
        }
        StringBuilder head = new StringBuilder("| trace | entries |");
        for (ReferencePolicy policy : ReferencePolicy.values()) {
            head.append(' ').append(policy.name().replace('_', '-')).append(" |");
        }
        for (EvictionPolicy policy : policies) {
            head.append(' ').append(policy.configName()).append(" |");
        }
        System.out.println(head);
        System.out.println("|---|" + "---|".repeat(ReferencePolicy.values().length + policies.size() + 1));
        try (ExecutorService workers =
                Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors())) {
            for (Trace trace : traces) {
                System.out.println(row(trace, policies, workers));
            }
        }
    }

    private static String row(Trace trace, List<EvictionPolicy> policies, ExecutorService workers)
            throws InterruptedException, ExecutionException {
        List<Future<Cache.HitRatio>> ratios = new ArrayList<>();
        for (ReferencePolicy policy : ReferencePolicy.values()) {
            ratios.add(workers.submit(() -> Cache.replay(trace, policy.cacheFor(trace))));
        }
        for (EvictionPolicy policy : policies) {
            ratios.add(workers.submit(() -> {
                try (StoreCache cache = new StoreCache(policy, trace.budget(), REQUESTS_PER_SECOND, 1)) {
                    return Cache.replay(trace, cache);
                }
            }));
        }
        long cost = 0;
        for (int key = 0; key < trace.keys(); key++) {
            cost += trace.cost(key);
        }
        StringBuilder row = new StringBuilder(
                String.format(Locale.ROOT, "| %s | %d |", trace.name(), trace.budget() * trace.keys() / cost));
        for (Future<Cache.HitRatio> ratio : ratios) {
            row.append(' ').append(ratio.get()).append(" |");
        }
        return row.toString();
    }
}
