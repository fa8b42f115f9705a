package dev.torc.server.admin;

import dev.torc.store.curve.HitCurve;

/** The metrics of the hit ratio by memory. Without an estimate, there are no ratios. */
final class CurveMetrics {
    private CurveMetrics() {}

    static void write(HitCurve curve, Exposition out) {
        out.gauge("torc_curve_reads", "Recent reads that the curve describes; its weight in a cluster", curve.reads());
        out.gauge("torc_curve_sample_bytes", "Memory of the sample of keys", curve.sampleBytes());
        for (HitCurve.Point point : curve.points()) {
            out.gauge(
                    "torc_curve_hit_ratio",
                    "Estimated hit ratio with a percentage of today's memory",
                    point.hitRatio(),
                    "memory_percent",
                    Integer.toString(point.percent()));
        }
        curve.misses()
                .forEach((cause, count) -> out.gauge(
                        "torc_curve_miss_ratio",
                        "Estimated part of the recent reads that miss for a cause",
                        (double) count / curve.reads(),
                        "cause",
                        cause.word()));
    }
}
