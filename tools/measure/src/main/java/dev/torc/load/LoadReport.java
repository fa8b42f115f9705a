package dev.torc.load;

import com.google.errorprone.annotations.FormatMethod;
import dev.torc.load.report.Latency;
import dev.torc.terminal.Json;
import dev.torc.terminal.TextTable;
import dev.torc.text.Plural;
import java.util.Locale;

/** Formats a run's result for people and as JSON. */
record LoadReport(LoadPlan plan, LoadResult result) {

    String text() {
        StringBuilder out = new StringBuilder();
        line(out, "%s: %s", plan.endpoint().name(), shape());
        TextTable table = Latency.table("request", "count", "per second", "nulls", "errors");
        Tally tally = result.tally();
        tally.rows().forEach(row -> table.row(cells(row)));
        if (tally.rows().size() > 1) {
            table.row(cells(tally.total()));
        }
        out.append('\n').append(table).append('\n');
        line(
                out,
                "%.2f s; the client used %.0f %% of one core",
                result.elapsedNanos() / 1e9,
                result.clientCpuPercent());
        if (!plan.pace().closedLoop()) {
            line(out, "latencies count from the moment a request was due");
        }
        if (result.unsent() > 0) {
            line(
                    out,
                    "the server did not keep up: %s never sent, and not included in the latencies",
                    Plural.grouped(result.unsent(), "request that was due was", "requests that were due were"));
        }
        if (tally.redirects > 0) {
            line(out, "followed %s, included in the latencies", Plural.grouped(tally.redirects, "redirect"));
        }
        out.append(tally.errorTexts().text());
        return out.toString();
    }

    private String shape() {
        String pace = plan.pace().closedLoop()
                ? "closed loop, pipeline " + plan.pipeline()
                : String.format(
                        Locale.ROOT,
                        "%,.0f requests/s%s, at most %d in flight per connection",
                        plan.pace().ratePerSecond(),
                        plan.pace().poisson() ? " (Poisson)" : "",
                        plan.pipeline());
        return String.format(
                Locale.ROOT,
                "%s, %s, %s, %s, seed %d",
                Plural.grouped(plan.connections(), "connection"),
                Plural.of(plan.threads(), "thread"),
                pace,
                Plural.grouped(plan.keys().keys(), "key"),
                plan.seed());
    }

    private String[] cells(Tally.Row row) {
        return row.latency.cells(
                row.name,
                String.format(Locale.ROOT, "%,d", row.latency.count()),
                String.format(Locale.ROOT, "%,.0f", result.perSecond(row.latency.count())),
                String.format(Locale.ROOT, "%,d", row.nulls),
                String.format(Locale.ROOT, "%,d", row.errors));
    }

    @FormatMethod
    private static void line(StringBuilder out, String format, Object... values) {
        out.append(String.format(Locale.ROOT, format, values)).append('\n');
    }

    Json json() {
        Tally tally = result.tally();
        Json commands = new Json();
        tally.rows().forEach(row -> commands.put(row.name, json(row)));
        return new Json()
                .put("endpoint", plan.endpoint().name())
                .put("connections", plan.connections())
                .put("threads", plan.threads())
                .put("pipeline", plan.pipeline())
                .put("rate", plan.pace().ratePerSecond())
                .put("keys", plan.keys().keys())
                .put("seed", plan.seed())
                .put("elapsed_s", result.elapsedNanos() / 1e9)
                .put("client_cpu_s", result.clientCpuNanos() / 1e9)
                .put("unsent", result.unsent())
                .put("redirects", tally.redirects)
                .put("total", json(tally.total()))
                .put("requests", commands)
                .put("errors", tally.errorTexts().counts());
    }

    private Json json(Tally.Row row) {
        return new Json()
                .put("count", row.latency.count())
                .put("per_second", result.perSecond(row.latency.count()))
                .put("nulls", row.nulls)
                .put("errors", row.errors)
                .put("latency", row.latency.json());
    }
}
