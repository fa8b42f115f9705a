package dev.torc.snapshot;

import dev.torc.journal.EffectChunk;
import dev.torc.journal.Replay;
import dev.torc.snapshot.rdb.Crc64;
import dev.torc.snapshot.rdb.RdbFormatException;
import dev.torc.snapshot.rdb.RdbReader;
import dev.torc.snapshot.rdb.RdbReader.Item;
import dev.torc.snapshot.rdb.RdbString;
import dev.torc.snapshot.rdb.RdbWriter;
import dev.torc.store.Keyspace;
import dev.torc.store.notes.Notes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * Loads one RDB file with the workers of a {@link Replay}. The format has no marks, so the calling thread looks at the
 * lengths in each entry to cut the file into parts of whole items. The workers read the file, compute the checksums of
 * the parts, and decode and store their entries.
 */
final class RdbLoader {
    /** The field of a file whose entries have their {@link dev.torc.store.Origin}, so that none is assumed. */
    static final String HAS_ORIGINS = "torc-origins";

    private static final int AUX_SHOWN_MAX = 1024;

    /**
     * Minimum size of an entry in bytes. It limits how many keys are expected from a file, as the number that the file
     * names may be wrong.
     */
    private static final int ENTRY_BYTES_MIN = 8;

    private final RdbDecoder.Load load;
    private final Keyspace keyspace;
    private final RdbReader reader = new RdbReader();
    private final List<RdbDecoder> decoders = new ArrayList<>();
    private final ArrayDeque<RdbDecoder> idle = new ArrayDeque<>();
    private final Map<String, String> aux = new LinkedHashMap<>();
    private final List<String> notes = new ArrayList<>();
    private final List<String> functions = new ArrayList<>();

    /** Number of keys that all databases together may still announce. */
    private long keysLeft;

    /** The checksum of the parts that are decoded. */
    private long sum;

    private long searchIndexes;

    RdbLoader(RdbDecoder.Load load) {
        this.load = load;
        this.keyspace = load.keyspace();
    }

    SnapshotLoader.Result load(SnapshotSource source, Executor executor, int workers) throws IOException {
        keysLeft = source.length() / ENTRY_BYTES_MIN;
        keyspace.bulkLoad().begin();
        try (Replay replay = new Replay(keyspace, load, executor, workers, load.nowMs());
                ChunkWindows windows = new ChunkWindows(source, replay)) {
            cut(windows, replay);
            replay.finish();
        } finally {
            decoders.forEach(RdbDecoder::close);
            keyspace.bulkLoad().end(executor);
        }
        SnapshotLoader.checkSum(reader.checksum(), sum, reader.offset());
        notes.forEach(this::note);
        functions.forEach(this::addFunctions);
        return new SnapshotLoader.Result(
                decoders.stream().mapToLong(RdbDecoder::loaded).sum(),
                decoders.stream().mapToLong(RdbDecoder::expired).sum(),
                reader.offset(),
                reader.checksum() != 0,
                aux,
                load.unsupported(),
                searchIndexes);
    }

    /** Cuts the file into parts, and submits them. */
    private void cut(ChunkWindows windows, Replay replay) throws IOException {
        ChunkWindows.View window = windows.first();
        for (long offset = 0; ; offset = reader.offset()) {
            RdbDecoder decoder = idleDecoder();
            decoder.reader().resume(reader, reader.version(), reader.db());
            reader.window(window.address(), window.length(), offset, window.isLast());
            boolean isLast = items() == Item.END;
            decoder.assumesOrigins(!aux.containsKey(HAS_ORIGINS));
            long used = reader.offset() - offset;
            if (isLast && (used < window.length() || windows.hasMoreThan(window))) {
                throw SnapshotLoader.moreBytes(reader.offset());
            }
            ChunkWindows.View following = isLast ? window : windows.next(window, used, reader.offset());
            long summed = used - (isLast && reader.hasChecksum() ? Long.BYTES : 0);
            decoder.reader().items(window.address(), summed, offset);
            replay.submit(window.chunk(), window.length(), new Part(decoder, window.address(), summed));
            if (isLast) {
                return;
            }
            window = following;
        }
    }

    private RdbDecoder idleDecoder() {
        if (idle.isEmpty()) {
            decoders.add(new RdbDecoder(load));
            return decoders.getLast();
        }
        return idle.pop();
    }

    /** Passes all items of the window, and takes those that are not entries. */
    private Item items() {
        while (true) {
            Item item = reader.next();
            if (item == Item.NEED_MORE || item == Item.END) {
                return item;
            }
            if (item != Item.ENTRY) {
                take(item);
            }
        }
    }

    private void take(Item item) {
        switch (item) {
            case AUX -> {
                String name = shown(reader.key());
                if (name.equals(RdbWriter.NOTE) && reader.value().length() <= Notes.TEXT_MAX + RdbWriter.ITEM_ROOM) {
                    notes.add(text(reader.value()));
                } else {
                    aux.put(name, shown(reader.value()));
                }
                if (name.equals(SnapshotCompression.FACT)) {
                    load.keyspace().compressionStarter().prepare();
                }
            }
            case FUNCTION -> functions.add(text(reader.value()));
            case SEARCH_INDEXES -> searchIndexes = reader.size();
            case SELECT_DB -> SnapshotLoader.checkDatabase(reader, keyspace.databases());
            case RESIZE_DB -> {
                long keys = Math.min(reader.size(), keysLeft);
                keysLeft -= keys;
                keyspace.bulkLoad().expect(reader.db(), keys);
            }
            case ENTRY, PASSED, NEED_MORE, END -> {}
        }
    }

    /** Whole items of the file. */
    private final class Part implements Replay.Part {
        private final RdbDecoder decoder;
        private final long address;
        private final long length;
        private long crc;

        Part(RdbDecoder decoder, long address, long length) {
            this.decoder = decoder;
            this.address = address;
            this.length = length;
        }

        @Override
        public void read(EffectChunk chunk) {
            crc = Crc64.update(0, address, length);
            decoder.decode(chunk);
        }

        @Override
        public boolean accept() {
            sum = Crc64.combine(sum, crc, length);
            idle.push(decoder);
            return true;
        }
    }

    /** Adds a {@link Notes.Note} to the keyspace. Malformed notes are ignored, like the fields of other programs. */
    private void note(String field) {
        String[] parts = field.split(" ", 3);
        if (parts.length == 3 && parts[0].matches("\\d{1,9}") && parts[1].matches("\\d{1,18}")) {
            int db = Integer.parseInt(parts[0]);
            keyspace.runAllLocked(() -> {
                if (db < keyspace.databases()) {
                    keyspace.note(db, parts[2], Long.parseLong(parts[1]));
                }
            });
        }
    }

    private void addFunctions(String library) {
        keyspace.runAllLocked(() -> {
            if (!keyspace.note(0, Notes.FUNCTION + library, 1)) {
                throw new RdbFormatException(
                        "a library of functions of " + library.length() + " bytes (expected: at most "
                                + (Notes.TEXT_MAX - Notes.FUNCTION.length()) + ", and 4 MB of all libraries)",
                        0);
            }
        });
    }

    private static String shown(RdbString string) {
        if (string.length() > AUX_SHOWN_MAX) {
            return "(" + string.length() + " bytes)";
        }
        return text(string);
    }

    private static String text(RdbString string) {
        return new String(string.toArray(), StandardCharsets.ISO_8859_1);
    }
}
