package dev.torc.snapshot;

import dev.torc.journal.Replay;
import dev.torc.journal.StringLengths;
import dev.torc.memory.NativeBuffer;
import dev.torc.snapshot.rdb.RdbFormatException;
import dev.torc.snapshot.rdb.RdbReader;
import dev.torc.store.ChangeReplay;
import dev.torc.store.Compression;
import dev.torc.store.DivergedValueException;
import dev.torc.store.Keyspace;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * Loads an RDB file ({@link RdbLoader}) or an {@link EntryFile} ({@link EntryFileLoader}) into a keyspace with several
 * threads. Expired entries of an RDB file are left out, as a Redis primary does. After a failure the keyspace holds a
 * part of the file.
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
     * @param searchIndexes number of Redis's search indexes, whose definitions are left out
     */
    public record Result(
            long loaded,
            long expired,
            long bytes,
            boolean hasChecksum,
            Map<String, String> aux,
            UnsupportedKeys unsupported,
            long searchIndexes) {}

    private final Keyspace keyspace;
    private final Executor executor;
    private final int workers;
    private final long nowMs;
    private final long expiredBeforeMs;
    private final Runnable afterEntry;
    private final UnsupportedKeys unsupported = new UnsupportedKeys();
    private boolean keepsLengthsOnly;
    private boolean isBase;

    /**
     * @param executor runs the parts; one that runs tasks directly loads in the calling thread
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
    public Result load(SnapshotSource source) throws IOException {
        long keysBefore = keys();
        Result result = merge(source);
        long twice = result.loaded() - (keys() - keysBefore);
        if (twice != 0) {
            throw new RdbFormatException(
                    twice + (twice == 1 ? " key stands" : " keys stand")
                            + " in the file or the keyspace twice, in a file that ends",
                    result.bytes());
        }
        return result;
    }

    /** Loads a whole file like {@link #load}, and replaces keys that the keyspace already has. */
    public Result merge(SnapshotSource source) throws IOException {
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
                loadEntries(reader, source.length(), isBase ? applier : checked);
                if (!isBase) {
                    checked.checkValues();
                }
            } catch (DivergedValueException e) {
                throw new RdbFormatException(e.getMessage() + ", before what starts", reader.bytesRead());
            }
            return new Result(keys() - keysBefore, 0, reader.bytesRead(), true, reader.facts(), unsupported, 0);
        }
    }

    private void loadEntries(EntryFileReader reader, long fileBytes, Replay.Applier applier) throws IOException {
        if (reader.facts().containsKey(SnapshotCompression.FACT)) {
            keyspace.compressionStarter().prepare();
        }
        if (!reader.hasCompressedValues()) {
            new EntryFileLoader(keyspace, applier, afterEntry).load(reader, fileBytes, executor, workers, nowMs);
            return;
        }
        Compression compression = keyspace.compressionStarter().prepare();
        try (FileDictionaries dictionaries = new FileDictionaries(compression.dictionaries())) {
            reader.readDictionaries(dictionaries);
            compression.dictionariesLoaded();
            boolean keepsCompressed = isBase && !keepsLengthsOnly && !keyspace.hasSink();
            new EntryFileLoader(keyspace, dictionaries.before(applier, keepsCompressed), afterEntry)
                    .load(reader, fileBytes, executor, workers, nowMs);
        }
    }

    private Result rdb(SnapshotSource source) throws IOException {
        RdbDecoder.Load load =
                new RdbDecoder.Load(keyspace, nowMs, expiredBeforeMs, afterEntry, unsupported, keepsLengthsOnly);
        return new RdbLoader(load).load(source, executor, workers);
    }

    private long keys() {
        return keyspace.size() + keyspace.size(keyspace.hidden());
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
            throw moreBytes(end);
        }
    }

    static RdbFormatException moreBytes(long end) {
        return new RdbFormatException("more bytes follow the file's end", end);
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
}
