package dev.torc.snapshot;

import dev.torc.store.Change;
import dev.torc.store.Compression;
import dev.torc.store.Keyspace;
import dev.torc.store.PackedValue;
import dev.torc.store.compression.Dictionary;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * How a snapshot writes compressed values. A base snapshot keeps them as they are while compression is on, so that a
 * restart need not compress them again. All other files get plain values. Either way, the snapshot holds on to the
 * dictionaries until it ends.
 */
final class SnapshotCompression implements AutoCloseable {
    /** Tells the loader that the data was compressed, and may not fit otherwise. */
    static final String FACT = "torc-compressed";

    private final Keyspace keyspace;
    private final boolean hasCompressedValues;
    private final boolean keepsCompressed;
    private List<Dictionary> retained;

    /** The caller holds the locks of all partitions. */
    SnapshotCompression(Keyspace keyspace, boolean isBase) {
        this.keyspace = keyspace;
        Compression compression = keyspace.compression();
        hasCompressedValues = compression != null && compression.stats().keys() > 0;
        keepsCompressed =
                hasCompressedValues && isBase && compression != null && compression.mode() != Compression.Mode.NO;
        retained = compression == null ? List.of() : compression.dictionaries().retainAll();
    }

    boolean keepsCompressed() {
        return keepsCompressed;
    }

    /** Returns the dictionaries that the file must contain. */
    List<Dictionary> dictionaries() {
        return keepsCompressed ? retained : List.of();
    }

    Map<String, String> facts() {
        if (keepsCompressed) {
            return Map.of(
                    EntryFile.DICTIONARIES,
                    retained.stream().map(each -> Integer.toString(each.id())).collect(Collectors.joining(",")));
        }
        return hasCompressedValues ? Map.of(FACT, "1") : Map.of();
    }

    /** Decompresses the value of a copied SET if the file needs that. */
    void prepare(Change copy, PackedValue buffer) {
        if (!keepsCompressed && FileDictionaries.isCompressed(copy)) {
            buffer.decompress(keyspace, copy.value(), copy.valueLength());
            copy.value(copy.type(), copy.encoding() & ~EntryFile.COMPRESSED, buffer.address(), buffer.length());
        }
    }

    @Override
    public void close() {
        retained.forEach(Dictionary::release);
        retained = List.of();
    }
}
