package dev.torc.commands.feature.server.info;

import dev.torc.store.curve.HitCurve;

/** INFO's section about the hit ratio with less or more memory, and the causes of misses. */
final class CurveSection {
    private CurveSection() {}

    static void curve(InfoSource now, InfoText out) {
        HitCurve curve = now.server().keyspace().curve().curve();
        out.section("Curve");
        out.field("curve_status", curve.status().word())
                .field("curve_reads", curve.reads())
                .field("curve_hits", curve.hits())
                .bytes("curve_memory", curve.memoryBytes())
                .field("curve_policy", curve.policy().configName())
                .field("curve_one_key_in", curve.oneKeyIn())
                .field("curve_sampled_keys", curve.sampledKeys())
                .bytes("curve_sample_memory", curve.sampleBytes());
        for (HitCurve.Point point : curve.points()) {
            out.decimal("curve_hit_ratio_at_" + point.percent(), point.hitRatio(), 4);
        }
        curve.misses().forEach((cause, count) -> out.field("curve_misses_" + cause.word(), count));
    }
}
