package dev.torc.snapshot;

import dev.torc.journal.Replay;
import dev.torc.journal.StringLengths;
import dev.torc.memory.NativeBuffer;
import dev.torc.snapshot.rdb.Crc64;
import dev.torc.snapshot.rdb.RdbFormatException;
import dev.torc.snapshot.rdb.RdbReader;
import dev.torc.snapshot.rdb.RdbReader.Item;
import dev.torc.snapshot.rdb.RdbString;
import dev.torc.snapshot.rdb.RdbWriter;
import dev.torc.store.ChangeReplay;
import dev.torc.store.Keyspace;
import dev.torc.store.MisfitException;
import dev.torc.store.Notes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;

/**
 * Loads an RDB file into a keyspace with several threads. The calling thread reads the file and looks at the head of
 * each entry to find where it ends. The executor's threads take one {@link LoaderPart} each, compute its checksum and
 * store its entries. They lock a partition for each entry. So the file is read once, in order, and each entry is copied
 * once, into its record.
 *
 * <p>Expired entries are left out, as a Redis primary does. An {@link EntryFile} goes to {@link EntryFileLoader}
 * instead. After a failure the keyspace holds a part of the file.
 */
public final class SnapshotLoader {
    /**
     * Result of a load.
     *
     * @param loaded number of entries stored
     * @param expired number of entries left out because they had expired
     * @param bytes size of the file
     * @param hasChecksum false if the file was written without a checksum; wrong bytes within a value are not found
     *     then
     * @param aux the file's own fields, in their order
     * @param unsupported keys left out because Torc cannot store their values
     */
    public record Result(
            long loaded,
            long expired,
            long bytes,
            boolean hasChecksum,
            Map<String, String> aux,
            UnsupportedKeys unsupported) {}

    private static final int AUX_SHOWN_MAX = 1024;

    /**
     * Minimum size of an entry in bytes. It limits how many keys are expected from a file, as the number that the file
     * names may be wrong.
     */
    private static final int ENTRY_BYTES_MIN = 8;

    private final Keyspace keyspace;
    private final Executor executor;
    private final int workers;
    private final long nowMs;
    private final long expiredBeforeMs;
    private final Runnable afterEntry;
    private final BlockingQueue<LoaderPart> free;
    private final List<LoaderPart> parts = new ArrayList<>();
    private final UnsupportedKeys unsupported = new UnsupportedKeys();
    private boolean keepsLengthsOnly;
    private boolean isBase;

    /**
     * @param executor runs the parts; one that runs tasks directly loads in the calling thread, but only RDB files
     * @param workers number of the executor's threads
     * @param nowMs time from which the entries' age counts, Unix milliseconds
     * @param expiredBeforeMs entries that expired before this time are left out; {@link Long#MIN_VALUE} keeps all
     * @param afterEntry called by the executor's threads after each entry, with no partition locked
     */
    public SnapshotLoader(
            Keyspace keyspace, Executor executor, int workers, long nowMs, long expiredBeforeMs, Runnable afterEntry) {
        this.keyspace = keyspace;
        this.executor = executor;
        this.workers = workers;
        this.nowMs = nowMs;
        this.expiredBeforeMs = expiredBeforeMs;
        this.afterEntry = afterEntry;
        this.free = new ArrayBlockingQueue<>(2 * workers + 1);
    }

    /** Stores each string's length in four bytes instead of the string, for a load that only checks files. */
    public void keepLengthsOnly() {
        keepsLengthsOnly = true;
    }

    /** Trusts a file of entries whose checksums are right, like the journal that builds on its very bytes. */
    public void takeAsBase() {
        isBase = true;
    }

    /**
     * Loads a whole file. Call it only once for each loader.
     *
     * @throws RdbFormatException if the file is damaged, has a key twice or one that the keyspace has already, or has
     *     something that this version cannot load
     * @throws IOException if the source failed
     */
    public Result load(SnapshotSource source) throws IOException, InterruptedException {
        long keysBefore = keys();
        Result result = merge(source);
        long twice = result.loaded() - (keys() - keysBefore);
        if (twice != 0) {
            throw new RdbFormatException(
                    twice + " keys stand in the file or the keyspace twice, in a file that ends", result.bytes());
        }
        return result;
    }

    /** Loads a whole file like {@link #load}, and replaces keys that the keyspace already has. */
    public Result merge(SnapshotSource source) throws IOException, InterruptedException {
        PeekedSource file = new PeekedSource(source, EntryFile.HEADER_BYTES);
        return EntryFile.begins(file.first()) ? entries(file) : rdb(file);
    }

    private Result entries(SnapshotSource source) throws IOException {
        long keysBefore = keys();
        Replay.Applier applier = keepsLengthsOnly
                ? new StringLengths(keyspace)
                : (change, key, atMs) -> ChangeReplay.apply(keyspace, change, key, atMs);
        try (EntryFileReader reader = EntryFileReader.open(keyspace.pages(), source);
                CheckedEntries checked = new CheckedEntries(keyspace, applier)) {
            try {
                new EntryFileLoader(keyspace, isBase ? applier : checked, afterEntry)
                        .load(reader, source.length(), executor, workers, nowMs);
                if (!isBase) {
                    checked.checkValues();
                }
            } catch (MisfitException e) {
                throw new RdbFormatException(e.getMessage() + ", before what starts", reader.bytesRead());
            }
            return new Result(keys() - keysBefore, 0, reader.bytesRead(), true, reader.facts(), unsupported);
        }
    }

    private Result rdb(SnapshotSource source) throws IOException, InterruptedException {
        while (free.remainingCapacity() > 0) {
            LoaderPart part = new LoaderPart(keyspace, nowMs, expiredBeforeMs, afterEntry, unsupported, free);
            if (keepsLengthsOnly) {
                part.keepLengthsOnly();
            }
            parts.add(part);
            free.add(part);
        }
        long bytes;
        Scan scan = new Scan();
        keyspace.beginBulk();
        try {
            bytes = scan.run(source);
        } finally {
            // Workers use the parts' memory until all parts are back in the queue.
            try {
                for (int i = scan.held; i < parts.size(); i++) {
                    free.take();
                }
                parts.forEach(LoaderPart::close);
            } finally {
                keyspace.endBulk();
            }
        }
        long loaded = 0;
        long expired = 0;
        for (LoaderPart part : parts) {
            part.rethrow();
            loaded += part.loaded();
            expired += part.expired();
        }
        scan.verify();
        scan.notes.forEach(this::note);
        for (String library : scan.functions) {
            addFunctions(library);
        }
        return new Result(loaded, expired, bytes, scan.checksum != 0, scan.aux, unsupported);
    }

    /** Adds a {@link Notes.Note} to the keyspace. Malformed notes are ignored, like the fields of other programs. */
    private void note(String field) {
        String[] parts = field.split(" ", 3);
        if (parts.length == 3 && parts[0].matches("\\d{1,9}") && parts[1].matches("\\d{1,18}")) {
            int db = Integer.parseInt(parts[0]);
            keyspace.lockAll();
            try {
                if (db < keyspace.databases()) {
                    keyspace.note(db, parts[2], Long.parseLong(parts[1]));
                }
            } finally {
                keyspace.unlockAll();
            }
        }
    }

    private void addFunctions(String library) {
        keyspace.lockAll();
        try {
            if (!keyspace.note(0, Notes.FUNCTION + library, 1)) {
                throw new RdbFormatException(
                        "a library of functions of " + library.length() + " bytes (expected: at most "
                                + (Notes.TEXT_MAX - Notes.FUNCTION.length()) + ", and 4 MB of all libraries)",
                        0);
            }
        } finally {
            keyspace.unlockAll();
        }
    }

    private long keys() {
        long keys = 0;
        for (int db = 0; db <= keyspace.hidden(); db++) {
            keys += keyspace.size(db);
        }
        return keys;
    }

    /** Cuts the file into parts. Runs in the calling thread. */
    private final class Scan {
        final Map<String, String> aux = new LinkedHashMap<>();
        private final List<String> notes = new ArrayList<>();
        private final List<String> functions = new ArrayList<>();
        private final RdbReader reader = new RdbReader();
        private final List<LoaderPart.Sum> sums = new ArrayList<>();

        /** Number of parts that this thread holds: neither free nor with a worker. */
        private int held;

        /** Number of keys that all databases together may still announce. */
        private long keysLeft;

        private long checksum;
        private long end;

        long run(SnapshotSource source) throws IOException, InterruptedException {
            keysLeft = source.length() / ENTRY_BYTES_MIN;
            LoaderPart current = take();
            long offset = 0;
            boolean atEnd = false;
            while (true) {
                for (LoaderPart each : parts) {
                    each.rethrow();
                }
                Window window = current.window();
                atEnd = atEnd || window.fill(source);
                int version = reader.version();
                int db = reader.db();
                reader.window(window.address(), window.filled(), offset, atEnd);
                Item item = items();
                long used = reader.offset() - offset;
                if (item == Item.END) {
                    checksum = reader.checksum();
                    end = reader.offset();
                    requireEnd(source, atEnd, window.filled() - used, end);
                    used -= reader.hasChecksum() ? Long.BYTES : 0;
                    submit(current, version, db, offset, used);
                    return end;
                }
                if (used == 0) {
                    window.grow(offset);
                    continue;
                }
                LoaderPart following = take();
                following.window().carry(window, used);
                submit(current, version, db, offset, used);
                current = following;
                offset += used;
            }
        }

        private LoaderPart take() throws InterruptedException {
            LoaderPart taken = free.take();
            held++;
            return taken;
        }

        private Item items() {
            while (true) {
                Item item = reader.next();
                switch (item) {
                    case NEED_MORE, END -> {
                        return item;
                    }
                    case AUX -> {
                        String name = shown(reader.key());
                        if (name.equals(RdbWriter.NOTE)) {
                            notes.add(shown(reader.value()));
                        } else {
                            aux.put(name, shown(reader.value()));
                        }
                    }
                    case FUNCTION -> functions.add(text(reader.value()));
                    case SELECT_DB -> checkDatabase(reader, keyspace.databases());
                    case RESIZE_DB -> {
                        long keys = Math.min(reader.size(), keysLeft);
                        keysLeft -= keys;
                        keyspace.expect(reader.db(), keys);
                    }
                    case ENTRY, PASSED -> {}
                }
            }
        }

        private void submit(LoaderPart p, int version, int db, long offset, long length) {
            sums.add(p.prepare(reader, version, db, offset, length));
            executor.execute(p);
            held--;
        }

        void verify() {
            long sum = 0;
            for (LoaderPart.Sum each : sums) {
                sum = Crc64.combine(sum, each.crc, each.length);
            }
            checkSum(checksum, sum, end);
        }
    }

    /**
     * Throws if more bytes follow the file's end mark.
     *
     * @param atEnd whether the source has reported its end
     * @param left number of bytes already read beyond the end mark
     * @param end offset of the end in the file
     */
    static void requireEnd(SnapshotSource source, boolean atEnd, long left, long end) throws IOException {
        if (left > 0 || !atEnd && hasMore(source)) {
            throw new RdbFormatException("more bytes follow the file's end", end);
        }
    }

    private static boolean hasMore(SnapshotSource source) throws IOException {
        try (NativeBuffer one = NativeBuffer.confined(1)) {
            return source.read(one.address(), 1) >= 0;
        }
    }

    static void checkDatabase(RdbReader reader, int databases) {
        if (reader.db() >= databases) {
            throw new RdbFormatException(
                    "database, " + reader.db() + " (expected: below " + databases
                            + ", see the setting databases), before what starts",
                    reader.offset());
        }
    }

    /**
     * @param said checksum in the file, or 0 if the file was written without one
     * @param sum checksum of the bytes that were read
     * @param end offset of the file's end
     */
    static void checkSum(long said, long sum, long end) {
        if (said != 0 && said != sum) {
            throw new RdbFormatException(
                    "checksum, " + Long.toHexString(sum) + " (expected: " + Long.toHexString(said)
                            + " as the file says), of a file that ends",
                    end);
        }
    }

    private String shown(RdbString string) {
        if (string.length() > AUX_SHOWN_MAX) {
            return "(" + string.length() + " bytes)";
        }
        return text(string);
    }

    private static String text(RdbString string) {
        return new String(string.toArray(), StandardCharsets.ISO_8859_1);
    }
}
