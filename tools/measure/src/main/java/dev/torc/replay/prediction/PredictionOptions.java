package dev.torc.replay.prediction;

import dev.torc.store.eviction.EvictionPolicy;
import dev.torc.terminal.Quantity;
import dev.torc.terminal.UsageException;
import dev.torc.tier.ValueLog;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The command-line options that describe the server of a {@link Prediction}. A picocli mixin. */
public final class PredictionOptions {
    /** With a larger SSD for each byte of memory, a scaled-down cache would have too little memory to be a model. */
    private static final int SSD_PER_MEMORY_MAX = 1_000;

    @Option(
            names = "--ssd",
            paramLabel = "SIZE",
            converter = Quantity.Bytes.class,
            description = "predict the hit ratio with and without an SSD of this size, offline")
    private @Nullable Double ssd;

    @Option(
            names = "--maxmemory",
            paramLabel = "SIZE",
            converter = Quantity.Bytes.class,
            description = "with --ssd: the server's memory for data (default: a tenth of the SSD)")
    private @Nullable Double memory;

    @Option(
            names = "--maxmemory-policy",
            paramLabel = "NAME",
            description = "with --ssd: the server's eviction policy (default: volatile-cache)")
    private @Nullable String policy;

    /** Returns whether any of these options is given. */
    public boolean isWanted() {
        return ssd != null || memory != null || policy != null;
    }

    /**
     * Begins the prediction.
     *
     * @param ratePerSecond 0 if none is given
     * @throws UsageException if an option is wrong; the message names it and the rule
     */
    public Prediction open(double ratePerSecond) {
        if (ssd == null) {
            throw new UsageException(
                    (memory != null ? "--maxmemory" : "--maxmemory-policy") + " (expected: --ssd with it)");
        }
        if (ssd < ValueLog.BYTES_MIN) {
            throw new UsageException("--ssd " + Quantity.written(ssd) + " (expected: at least "
                    + Quantity.written(ValueLog.BYTES_MIN) + ")");
        }
        double memoryBytes = memory == null ? ssd / 10 : memory;
        if (memoryBytes < ssd / SSD_PER_MEMORY_MAX) {
            throw new UsageException(
                    "--maxmemory " + Quantity.written(memoryBytes) + " (expected: at least a thousandth of --ssd)");
        }
        EvictionPolicy chosen = policy == null ? EvictionPolicy.VOLATILE_CACHE : EvictionPolicy.byConfigName(policy);
        if (chosen == null || !chosen.evicts()) {
            throw new UsageException(
                    "--maxmemory-policy " + policy + " (expected: a policy that evicts, such as allkeys-lru)");
        }
        return new Prediction((long) memoryBytes, ssd.longValue(), chosen, ratePerSecond);
    }
}
