package dev.torc.commands.feature.server.info;

import dev.torc.commands.feature.region.LocalRegion;
import dev.torc.commands.feature.region.RegionFigures;
import dev.torc.commands.feature.stats.RegionClocks;

/** INFO's section about other regions. Relays tell primaries, so only these have it. */
final class RegionsSection {
    private RegionsSection() {}

    static void regions(InfoSource now, InfoText out) {
        RegionClocks clocks = RegionClocks.of(now.server());
        if (clocks.others().isEmpty() || now.server().replication().primary() != null) {
            return;
        }
        out.section("Regions");
        out.field("region", now.settings().regions.region.value());
        RegionFigures figures = LocalRegion.of(now.server()).figures();
        out.field("region_events_applied", figures.applied());
        out.field("region_events_known", figures.known());
        out.field("region_events_refused", figures.refused());
        out.field("region_values_too_large", figures.tooLarge());
        out.field("region_missing_keys_bytes", figures.missingBytes());
        out.field("region_missing_keys_forgotten", figures.forgotten());
        for (String region : clocks.others()) {
            out.field(
                    "region_" + region,
                    "behind_ms=" + clocks.behindMs(region, now.nowMs()) + ",unconfirmed_ms="
                            + clocks.unconfirmedMs(region, now.nowMs()));
        }
    }
}
