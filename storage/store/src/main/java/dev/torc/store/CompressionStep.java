package dev.torc.store;

import dev.torc.store.compression.Codec;
import dev.torc.store.compression.Dictionary;
import dev.torc.store.compression.Feedback;
import dev.torc.store.compression.StoredForm;

/**
 * Compresses the next few values of a partition. The lock is held only to copy a value out and to swap it back in. A
 * queued value that a replica has made hot becomes plain instead.
 */
final class CompressionStep {
    /** A step takes about half a millisecond. */
    private static final int MAX_BYTES = 32 << 10;

    private static final int MAX_KEYS = 64;

    private final Compression compression;
    private final Partition partition;
    private final Dictionary dictionary;
    private final Codec codec;
    private final boolean isStrong;
    private int bytes;
    private long plainBytes;
    private long savedBytes;

    CompressionStep(
            Compression compression, Partition partition, Dictionary dictionary, Codec codec, boolean isStrong) {
        this.compression = compression;
        this.partition = partition;
        this.dictionary = dictionary;
        this.codec = codec;
        this.isStrong = isStrong;
    }

    /** Whether a record is compressed, but with an earlier dictionary or at a lower level. */
    static boolean isImprovable(long record, Dictionary current, boolean isStrong) {
        if (!Record.isCompressed(record)) {
            return false;
        }
        long trailer = Record.trailer(record);
        return StoredForm.dictionary(trailer) != current.id() || isStrong && !StoredForm.isStrong(trailer);
    }

    /** The caller holds the partition's lock, which is released while zstd runs. */
    void run() {
        for (int keys = 0;
                keys < MAX_KEYS
                        && bytes < MAX_BYTES
                        && partition.compressed().queue instanceof CompressionQueue queue
                        && queue.hasNext();
                keys++) {
            boolean isFromWrite = queue.isNextFromWrite();
            long hash = queue.remove();
            for (int db = 0; db < compression.keyspace.databases(); db++) {
                if (queue.isCostly(hash)) {
                    promote(db, hash);
                }
                long record = candidate(queue, db, hash);
                if (record != 0) {
                    compress(queue, db, hash, record, isFromWrite);
                }
            }
        }
        partition.memory().publishNow();
        if (plainBytes > 0) {
            compression.stepped(plainBytes, savedBytes);
        }
    }

    /** Without room the value stays compressed, and the replica asks again. */
    private void promote(int db, long hash) {
        long record = partition.index(db) instanceof Index index ? index.recordWithHash(hash) : 0;
        if (record != 0 && Record.isCompressed(record) && partition.compressed().promote(db, hash, record) != record) {
            bytes = MAX_BYTES; // the step ends, so that the lock is held for only one decompression
        }
    }

    /** Returns a key's record if it should be compressed now, or 0. */
    private long candidate(CompressionQueue queue, int db, long hash) {
        Index index = partition.index(db);
        long record = index == null ? 0 : index.recordWithHash(hash);
        if (index == null || record == 0) {
            return 0;
        }
        if (compression.keyspace.memory().isOverdrawnBy(record)) {
            return 0; // it would forget its place on the SSD
        }
        boolean isWanted =
                queue.isPlainCandidate(record) ? !queue.isHot(hash) : isImprovable(record, dictionary, isStrong);
        // An edited tree has a record of its own, but still shares nodes with the snapshot.
        boolean isShared = isWanted && (LargeCollections.isLarge(record) || index.isOwed(hash, record));
        return !isWanted || isShared && queue.postponesForSnapshot() ? 0 : record;
    }

    private void compress(CompressionQueue queue, int db, long hash, long record, boolean isFromWrite) {
        CompressedValues values = partition.compressed();
        int length = values.compressibleLength(record);
        boolean isPlain = !Record.isCompressed(record);
        codec.setInput(values.packedAddress(record, codec), length);
        bytes += length;
        if (isPlain) {
            plainBytes += length;
            queue.addPendingBytes(-length);
        }
        int stored;
        partition.unlock();
        try {
            stored = isPlain ? compressNew(length, isFromWrite) : codec.compress(dictionary, isStrong);
        } finally {
            partition.lock();
        }
        if (isPlain && !compression.keeps(length, stored)) {
            return;
        }
        long now = candidate(queue, db, hash);
        if (now == 0 || !queue.equals(values.queue)) {
            return;
        }
        if (!codec.hasInput(values.packedAddress(now, codec), values.compressibleLength(now))) {
            queue.usedAtCost(hash, length);
            return; // whoever changed the value has queued it again
        }
        stored = CompressedValues.finish(codec, now, stored);
        if (!dictionary.equals(compression.dictionaries().current())) {
            queue.skipped(); // a flush may have withdrawn the dictionary
        } else if (isPlain || stored < Record.storedLength(now) || compression.mayGrowToFreeDictionaries()) {
            values.store(db, hash, now, codec.compressed(), stored);
            savedBytes += isPlain ? length - stored : 0;
        }
    }

    /** Compresses the codec's input, and learns from the result. */
    private int compressNew(int length, boolean isFromWrite) {
        Feedback feedback = compression.feedback;
        boolean probes = feedback.count(length) && isFromWrite;
        int without = probes ? codec.compress(Dictionary.NONE, false) : 0;
        int stored = codec.compress(dictionary, isStrong);
        if (probes) {
            feedback.probed(Feedback.isMisfit(stored, without));
        }
        if (isFromWrite) {
            compression.tried(length, compression.keeps(length, stored));
        }
        return stored;
    }
}
