package dev.torc.commands.feature.server.info;

import dev.torc.commands.feature.stats.EvictionStatus;
import dev.torc.commands.feature.stats.EvictionWatch;
import dev.torc.store.ClassUsage;
import dev.torc.store.KeyClass;
import dev.torc.store.Keyspace;

/** INFO's section about the classes of keys. Under other policies than volatile-cache it appears only during OOM. */
final class EvictionSection {
    private EvictionSection() {}

    static void eviction(InfoSource now, InfoText out) {
        Keyspace keyspace = now.server().keyspace();
        EvictionStatus status = EvictionStatus.of(keyspace, now.nowMs());
        if (status.usage() == null && !status.isOutOfMemory()) {
            return;
        }
        out.section("Eviction");
        out.field("eviction_status", status.level().word());
        if (status.level() != EvictionStatus.Level.OK) {
            out.field("eviction_warning", status.warning()).field("eviction_remedy", status.remedy());
            String largest = EvictionWatch.of(now.server()).largestText();
            if (!largest.isEmpty() && now.showsKeys().getAsBoolean()) {
                out.field("eviction_largest_keys", largest);
            }
        }
        if (status.usage() instanceof ClassUsage usage) {
            out.field("cache_entry_keys", usage.keys(KeyClass.CACHE_ENTRY))
                    .field("cache_entry_bytes", usage.bytes(KeyClass.CACHE_ENTRY))
                    .field("short_lived_keys", usage.keys(KeyClass.SHORT_LIVED))
                    .field("short_lived_bytes", usage.bytes(KeyClass.SHORT_LIVED))
                    .field("short_lived_share_bytes", usage.shortLivedShareBytes())
                    .field("short_lived_evicted_keys", usage.evictedShortLived())
                    .field("state_keys", usage.keys(KeyClass.STATE))
                    .field("state_bytes", usage.bytes(KeyClass.STATE))
                    .decimal("state_memory_ratio", usage.stateRatio());
        }
    }
}
