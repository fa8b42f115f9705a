package dev.torc.replay;

import dev.torc.load.report.Latency;
import dev.torc.terminal.Json;
import dev.torc.terminal.TextTable;
import dev.torc.text.Plural;
import java.util.Locale;

/**
 * Formats a replay's result for people and as JSON.
 *
 * @param before the server's figures before the replay
 * @param after the server's figures after the replay
 */
record ReplayReport(ReplayPlan plan, String workload, ReplayResult result, ServerFigures before, ServerFigures after) {

    String text() {
        TextTable counts = TextTable.ofNumbers("", "count", "");
        counts.row("requests", count(result.requests()), "");
        counts.row("hits", count(result.hits()), percent(result.hitRatio()));
        counts.row("byte hit ratio", "", percent(result.byteHitRatio()));
        counts.row("stored after a miss", count(result.stores()), "");
        counts.row("evicted by the server", count(evicted()), "");
        counts.row("keys now", count(after.keys()), "");
        counts.row("used memory", count(after.usedBytes()), after.maxBytes() == 0 ? "no limit" : limit());

        TextTable latencies = Latency.table("request", "count");
        latencies.row(row("get", result.getLatency()));
        latencies.row(row("set", result.setLatency()));
        if (result.deleteLatency().count() > 0) {
            latencies.row(row("del", result.deleteLatency()));
        }

        StringBuilder out = new StringBuilder(head() + "\n\n" + counts + "\n" + latencies + "\n");
        out.append(String.format(
                Locale.ROOT, "%.2f s, %,.0f operations/s%n", result.elapsedSeconds(), result.operationsPerSecond()));
        if (before.keys() > 0 && !plan.flush()) {
            out.append(String.format(
                    Locale.ROOT,
                    "the server held %s at the start: not a cold cache (see --flush)%n",
                    Plural.grouped(before.keys(), "key")));
        }
        out.append(result.errors().text());
        return out.toString();
    }

    private String head() {
        return String.format(
                Locale.ROOT,
                "%s: %s, %s, batches of up to %d, %s",
                plan.endpoint().name(),
                workload,
                Plural.of(plan.connections(), "connection"),
                plan.batch(),
                plan.paced() ? String.format(Locale.ROOT, "%,.0f requests/s", plan.ratePerSecond()) : "flat out");
    }

    private String limit() {
        return "of " + count(after.maxBytes()) + (after.policy().isEmpty() ? "" : ", " + after.policy());
    }

    private long evicted() {
        return after.evicted() - before.evicted();
    }

    private static String[] row(String name, Latency latency) {
        return latency.cells(name, count(latency.count()));
    }

    private static String count(long n) {
        return String.format(Locale.ROOT, "%,d", n);
    }

    private static String percent(double ratio) {
        return String.format(Locale.ROOT, "%.2f %%", 100 * ratio);
    }

    Json json() {
        return new Json()
                .put("endpoint", plan.endpoint().name())
                .put("workload", workload)
                .put("connections", plan.connections())
                .put("batch", plan.batch())
                .put("rate", plan.ratePerSecond())
                .put("requests", result.requests())
                .put("hits", result.hits())
                .put("hit_ratio", result.hitRatio())
                .put("byte_hit_ratio", result.byteHitRatio())
                .put("stores", result.stores())
                .put("evicted", evicted())
                .put("keys_before", before.keys())
                .put("keys_after", after.keys())
                .put("used_bytes", after.usedBytes())
                .put("max_bytes", after.maxBytes())
                .put("policy", after.policy())
                .put("elapsed_s", result.elapsedSeconds())
                .put("operations_per_second", result.operationsPerSecond())
                .put("get", result.getLatency().json())
                .put("set", result.setLatency().json())
                .put("del", result.deleteLatency().json())
                .put("errors", result.errors().counts());
    }
}
