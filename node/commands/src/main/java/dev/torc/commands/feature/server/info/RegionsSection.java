package dev.torc.commands.feature.server.info;

import dev.torc.commands.feature.region.LocalRegion;
import dev.torc.commands.feature.region.RegionFigures;
import dev.torc.commands.feature.stats.RegionClocks;
import java.util.List;

/** INFO's section about other regions, and other sources of changes. */
final class RegionsSection {
    private RegionsSection() {}

    static void regions(InfoSource now, InfoText out) {
        RegionClocks clocks = RegionClocks.of(now.server());
        List<String> outside = clocks.outside();
        if (clocks.others().isEmpty() && outside.isEmpty()) {
            return;
        }
        out.section("Regions");
        if (!clocks.others().isEmpty()) {
            ownAndOthers(now, clocks, out);
        }
        for (String source : outside) {
            out.field("source_" + source.replace(':', '_'), "behind_ms=" + clocks.behindMs(source, now.nowMs()));
        }
    }

    private static void ownAndOthers(InfoSource now, RegionClocks clocks, InfoText out) {
        out.field("region", now.settings().regions.region.value());
        RegionFigures figures = LocalRegion.of(now.server()).figures();
        out.field("region_events_applied", figures.applied.sum());
        out.field("region_events_known", figures.known.sum());
        out.field("region_events_refused", figures.refused.sum());
        out.field("region_values_too_large", figures.tooLarge.sum());
        out.field("region_values_in_doubt", figures.inDoubt.sum());
        out.field("region_missing_keys_bytes", figures.missingBytes());
        out.field("region_missing_keys_forgotten", figures.forgotten.sum());
        out.field("region_patterns_forgotten", figures.patternsForgotten.sum());
        boolean isPrimary = now.server().replication().primary() == null; // replicas hear no confirmations
        for (String region : clocks.others()) {
            out.field(
                    "region_" + region,
                    "behind_ms=" + clocks.behindMs(region, now.nowMs())
                            + (isPrimary ? ",unconfirmed_ms=" + clocks.unconfirmedMs(region, now.nowMs()) : ""));
        }
    }
}
