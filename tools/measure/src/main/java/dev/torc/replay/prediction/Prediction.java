package dev.torc.replay.prediction;

import dev.torc.replay.workload.Operation;
import dev.torc.replay.workload.TraceRequest;
import dev.torc.store.eviction.EvictionPolicy;
import dev.torc.terminal.Json;
import dev.torc.terminal.Quantity;
import dev.torc.terminal.TextTable;
import dev.torc.text.Plural;
import dev.torc.tier.ValueLog;
import java.util.Locale;
import java.util.SplittableRandom;

/**
 * Plays requests on two caches with the same memory, one of which has an SSD.
 *
 * <p>Large caches are scaled down: one key in n is played, with an n-th of memory and SSD. The sample's misses are
 * multiplied by n. Its hits would be a poor estimate, because they depend on whether the few hottest keys are in it.
 */
public final class Prediction implements AutoCloseable {
    private static final long MODEL_MEMORY_MAX = 256L << 20;
    private static final long MODEL_SSD_MAX = 4L << 30;

    /** Requests a second that the clock of expiry times assumes if no rate is given. */
    private static final double DEFAULT_RATE = 10_000;

    private final long memoryBytes;
    private final long ssdBytes;
    private final EvictionPolicy policy;
    private final double ratePerSecond;
    private final long scale;
    private final ModelCache withoutSsd;
    private final ModelCache withSsd;
    private long played;
    private long reads;
    private long readBytes;

    Prediction(long memoryBytes, long ssdBytes, EvictionPolicy policy, double ratePerSecond) {
        this.memoryBytes = memoryBytes;
        this.ssdBytes = ssdBytes;
        this.policy = policy;
        this.ratePerSecond = ratePerSecond > 0 ? ratePerSecond : DEFAULT_RATE;
        this.scale = Math.max(Math.ceilDiv(memoryBytes, MODEL_MEMORY_MAX), Math.ceilDiv(ssdBytes, MODEL_SSD_MAX));
        this.withoutSsd = new ModelCache(memoryBytes / scale, 0, policy);
        this.withSsd = new ModelCache(memoryBytes / scale, Math.max(ssdBytes / scale, ValueLog.BYTES_MIN), policy);
    }

    public void play(TraceRequest request) {
        long elapsedMs = (long) (1_000 * played++ / ratePerSecond);
        if (request.operation() == Operation.FETCH || request.operation() == Operation.GET) {
            reads++;
            readBytes += request.size();
        }
        if (new SplittableRandom(request.key().hashCode()).nextLong(scale) == 0) {
            withoutSsd.play(request, elapsedMs);
            withSsd.play(request, elapsedMs);
        }
    }

    /** Returns the result for people. */
    public String text(String workload) {
        Outcome with = withSsd.outcome(scale);
        TextTable table = TextTable.ofNumbers("", "hits", "byte hit ratio", "reads from SSD", "keys now", "written");
        row(table, "memory alone", withoutSsd.outcome(scale));
        row(table, "with " + Quantity.written((double) ssdBytes) + " of SSD", with);
        StringBuilder out = new StringBuilder(String.format(
                Locale.ROOT,
                "prediction: %s, %s at %,.0f/s, maxmemory %s, %s%n%n%s",
                workload,
                Plural.grouped(played, "request"),
                ratePerSecond,
                Quantity.written((double) memoryBytes),
                policy.configName(),
                table));
        if (scale > 1) {
            out.append(String.format(Locale.ROOT, "%nEstimated from one key in %,d.", scale));
        }
        if (with.writtenBytes() < ssdBytes / 2) {
            out.append("\nThe SSD did not fill. A smaller one serves these requests as well.");
        }
        return out.toString();
    }

    private void row(TextTable table, String name, Outcome outcome) {
        table.row(
                name,
                percent(ratio(reads - outcome.misses(), reads)),
                percent(ratio(readBytes - outcome.missedBytes(), readBytes)),
                percent(ratio(outcome.ssdHits(), reads)),
                String.format(Locale.ROOT, "%,d", outcome.keys()),
                Quantity.written((double) outcome.writtenBytes()));
    }

    /** Returns the result for programs. */
    public Json json(String workload) {
        return new Json()
                .put("workload", workload)
                .put("requests", reads)
                .put("rate", ratePerSecond)
                .put("max_bytes", memoryBytes)
                .put("ssd_bytes", ssdBytes)
                .put("policy", policy.configName())
                .put("one_key_in", scale)
                .put("with_ssd", json(withSsd.outcome(scale)))
                .put("without_ssd", json(withoutSsd.outcome(scale)));
    }

    private Json json(Outcome outcome) {
        return new Json()
                .put("hit_ratio", ratio(reads - outcome.misses(), reads))
                .put("byte_hit_ratio", ratio(readBytes - outcome.missedBytes(), readBytes))
                .put("ssd_read_ratio", ratio(outcome.ssdHits(), reads))
                .put("keys_after", outcome.keys())
                .put("ssd_written_bytes", outcome.writtenBytes());
    }

    private static double ratio(long part, long whole) {
        return whole == 0 ? 0 : Math.clamp((double) part / whole, 0, 1);
    }

    private static String percent(double ratio) {
        return String.format(Locale.ROOT, "%.2f %%", 100 * ratio);
    }

    @Override
    public void close() {
        withoutSsd.close();
        withSsd.close();
    }
}
