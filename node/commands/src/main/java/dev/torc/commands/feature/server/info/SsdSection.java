package dev.torc.commands.feature.server.info;

import dev.torc.store.SsdTier;
import dev.torc.tier.TierStats;

/** INFO's section about values on the SSD. A server without {@code ssd-dir} has none. */
final class SsdSection {
    private SsdSection() {}

    static void ssd(InfoSource now, InfoText out) {
        SsdTier tier = now.server().keyspace().ssd();
        if (tier == null) {
            return;
        }
        TierStats stats = tier.log().stats();
        out.section("SSD");
        out.bytes("ssd_size_bytes", tier.log().capacityBytes())
                .field("ssd_keys", tier.keys())
                .bytes("ssd_value_bytes", tier.valueBytes())
                .bytes("ssd_key_memory_bytes", tier.recordBytes())
                .field("ssd_waiting_clients", now.server().waitingForSsd().count())
                .field("ssd_reads", stats.reads())
                .field("ssd_read_bytes", stats.readBytes())
                .field("ssd_thread_reads", tier.threadReads())
                .field("ssd_blocking_reads", tier.blockingReads())
                .field("ssd_stored_bytes", stats.storedBytes())
                .field("ssd_written_bytes", stats.writtenBytes())
                .field("ssd_refused_busy", stats.refusedBusy())
                .field("ssd_refused_budget", stats.refusedBudget())
                .field("ssd_damaged_values", stats.damaged())
                .field("ssd_errors", stats.errors());
    }
}
