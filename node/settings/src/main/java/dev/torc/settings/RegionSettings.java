package dev.torc.settings;

import static dev.torc.settings.Spec.own;

/** Settings of a cache that has sisters in other regions. They are the same on all nodes of a region's cluster. */
public final class RegionSettings extends SettingGroup {
    public final TextSetting region = text(own("region", "This cluster's region; empty: single region"));
    public final RegionNumbersSetting regions = add(new RegionNumbersSetting(
            own("regions", "All regions with their permanent numbers; must match everywhere: eu=1 us=2")));
    public final PatternsSetting replicated = add(new PatternsSetting(own(
            "region-replicate",
            "Key patterns whose values are replicated to other regions; other keys are only invalidated there")));
    public final RegionHomesSetting homes = add(new RegionHomesSetting(
            own("region-homes", "Key patterns that only one region may write: lock:* eu queue:* us")));
    public final NumberSetting deletesSeconds = number(
            own(
                    "region-deletes-seconds",
                    "How long tombstones of replicated keys are kept, so that late events cannot revive them"),
            86_400,
            60,
            INT_MAX);
    public final NumberSetting deletesMemory = memory(
            own("region-deletes-memory", "Memory for tombstones; when it is full, the oldest are dropped early"),
            64 * MB,
            MB,
            LONG_MAX);

    RegionSettings() {
        super("Regions");
    }
}
