package dev.torc.commands.feature.server.info;

import dev.torc.store.Compression;
import dev.torc.store.Keyspace;

/** INFO's section about compression. A server that has never used compression has none. */
final class CompressionSection {
    private CompressionSection() {}

    static void compression(InfoSource now, InfoText out) {
        Keyspace keyspace = now.server().keyspace();
        Compression compression = keyspace.compression();
        if (compression == null) {
            return;
        }
        Compression.Stats stats = compression.stats();
        out.section("Compression");
        out.field("compression_enabled", compression.isOn() ? 1 : 0)
                .field("compression_in_progress", compression.hasBacklog() ? 1 : 0)
                .field("compressed_keys", stats.keys())
                .bytes("compression_plain_bytes", stats.plainBytes())
                .bytes("compression_stored_bytes", stats.storedBytes())
                .decimal("compression_ratio", stats.ratio())
                .decimal("compression_cpu_seconds", stats.cpuNs() / 1e9, 3)
                .field("compression_reads", stats.reads())
                .field("compression_incompressible_values", stats.incompressible())
                .field("compression_dictionaries", compression.dictionaries().count())
                .bytes("compression_dictionary_bytes", keyspace.memory().dictionaryBytes())
                .field("compression_trainings", stats.trainings());
    }
}
