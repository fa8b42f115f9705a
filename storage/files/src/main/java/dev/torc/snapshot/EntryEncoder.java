package dev.torc.snapshot;

import dev.torc.journal.EntryPieces;
import dev.torc.memory.NativeBuffer;
import dev.torc.store.Change;
import dev.torc.store.Cut;
import dev.torc.store.Keyspace;
import dev.torc.store.Record;
import dev.torc.store.SsdTier;
import dev.torc.store.compression.Dictionary;
import dev.torc.store.notes.Notes;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Writes a snapshot as an {@link EntryFile}. Its blocks hold effects already, and large entries follow in pieces. */
final class EntryEncoder implements Encoder {
    private final Keyspace keyspace;
    private final Map<String, String> facts;
    private final boolean compress;
    private final List<Notes.Note> notes;
    private final SnapshotCompression compression;
    private final EntryPieces pieces;
    private @Nullable EntryFileWriter writer;
    private SnapshotSink sink = (_, _) -> {};

    /** The caller holds the locks of all partitions: this is the snapshot's moment. */
    EntryEncoder(Keyspace keyspace, Snapshot.Options options, SnapshotCompression compression) {
        this.compression = compression;
        this.keyspace = keyspace;
        this.facts = new LinkedHashMap<>(options.aux());
        this.facts.putAll(compression.facts());
        this.compress = options.compress();
        this.notes = keyspace.invalidations().notesOfSnapshot();
        this.pieces = new EntryPieces(keyspace.pages());
        for (int db = 0; db < keyspace.databases(); db++) {
            if (keyspace.size(db) > 0) {
                this.facts.put(EntryFile.KEYS + db, Long.toString(keyspace.size(db)));
            }
        }
    }

    /** Returns the writer. The first call writes the file's head and the notes. */
    private EntryFileWriter writer(SnapshotSink to) throws IOException {
        sink = to;
        if (writer == null) {
            writer = new EntryFileWriter(
                    keyspace.pages(), (address, length) -> sink.write(address, length), facts, compress);
            for (Dictionary dictionary : compression.dictionaries()) {
                writer.addDictionary(dictionary.bytes());
            }
            for (Notes.Note note : notes) {
                try (NativeBuffer text = NativeBuffer.copyOf(note.text())) {
                    writer.add(new Change().ofNote(note, text));
                }
            }
            writer.flush();
        }
        return writer;
    }

    @Override
    public void write(Block block, SnapshotSink to) throws IOException {
        EntryFileWriter file = writer(to);
        file.addBlock(block);
        Cut.Large large = block.large;
        if (large == null) {
            return;
        }
        try (pieces) {
            if (compression.keepsCompressed() && Record.isCompressed(large.record())) {
                file.add(asStored(large).history(block.largeHistory));
            } else if (pieces.open(large)) {
                pieces.all(effect -> file.add(effect.history(block.largeHistory)));
            } else if (!Objects.requireNonNull(keyspace.ssd())
                    .drop(SsdTier.place(large.partition(), large.db(), large.record()))) {
                throw new IOException("a value on the SSD cannot be read");
            }
        }
    }

    /** A compressed value is a single piece, however long it is. */
    private Change asStored(Cut.Large large) {
        long record = large.record();
        return pieces.withoutValue(large.db(), record)
                .value(
                        Record.type(record),
                        Record.effectEncoding(record) | EntryFile.COMPRESSED,
                        Record.valueAddress(record),
                        Record.storedLength(record));
    }

    @Override
    public void end(Block block, SnapshotSink to) throws IOException {
        writer(to).end();
    }

    @Override
    public void close() {
        if (writer != null) {
            writer.close();
        }
    }
}
