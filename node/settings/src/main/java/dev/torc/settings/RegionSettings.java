package dev.torc.settings;

import static dev.torc.settings.Spec.own;

/** Settings of a cache that has sisters in other regions. They are the same on all nodes of a region's cluster. */
public final class RegionSettings extends SettingGroup {
    public final TextSetting region =
            text(own("region", "Name of the region that this server's cluster is in; empty: there is only one"));
    public final RegionNumbersSetting regions = add(new RegionNumbersSetting(
            own("regions", "All regions and their numbers, which never change, the same in all regions: eu=1 us=2")));
    public final PatternsSetting replicated = add(new PatternsSetting(own(
            "region-replicate",
            "Patterns of keys whose values other regions get; of all other keys they forget old values")));
    public final RegionHomesSetting homes = add(new RegionHomesSetting(own(
            "region-homes",
            "Patterns of keys that a single region may write, each with that region: lock:* eu queue:* us")));
    public final NumberSetting deletesSeconds = number(
            own(
                    "region-deletes-seconds",
                    "How long deleted and expired keys of replicated patterns are remembered, so that late events"
                            + " do not bring them back"),
            86_400,
            60,
            INT_MAX);
    public final NumberSetting deletesMemory = memory(
            own("region-deletes-memory", "Memory for these; if it is full, the oldest ones are forgotten earlier"),
            64 * MB,
            MB,
            LONG_MAX);

    RegionSettings() {
        super("Regions");
    }
}
