package dev.torc.store;

import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import dev.torc.memory.Scratch;
import dev.torc.store.compression.Overlay;
import dev.torc.store.compression.StoredForm;
import dev.torc.store.hashing.Key;

/**
 * A plain copy of a compressed hash, which a command edits instead of the record. If only a few bytes change, they go
 * into the record's {@link Overlay}, and the hash stays compressed. The caller holds the partition's lock.
 */
final class HashDraft implements AutoCloseable {
    /** A longer hash becomes plain when it changes, so that a series of edits decompresses it only once. */
    private static final int MAX_LENGTH = 32 << 10;

    /** Holds the draft, the unedited value, and the new stored form. */
    private final Scratch memory;

    private long draft;

    HashDraft(PageHeap pages) {
        memory = new Scratch(pages);
    }

    static boolean takes(long compressedRecord) {
        return Record.plainType(compressedRecord) == Record.HASH;
    }

    /** Returns the address of a copy of a record's plain bytes. */
    long open(long record, long plain) {
        int length = Record.stringLength(record);
        if (takesOverlay(length)) {
            draft = memory.room(2L * length + Record.storedLength(record) + Overlay.MAX_ENTRIES * Overlay.ENTRY_BYTES);
            Memory.copy(plain, draft + length, length);
        } else {
            draft = memory.room(length);
        }
        Memory.copy(plain, draft, length);
        return draft;
    }

    /**
     * Makes the first bytes of the draft the key's value, and returns its record.
     *
     * @param mayInflate whether a larger edit may leave the hash to the background compressor
     */
    long commit(Partition partition, Index index, int db, Key key, long record, int length, boolean mayInflate) {
        boolean isSmall = length == Record.stringLength(record) && takesOverlay(length);
        long patched = isSmall ? patch(partition, index, db, key, record, length) : 0;
        if (patched != 0) {
            return patched;
        }
        return mayInflate || length <= Record.storedLength(record)
                ? partition.compressed().inflate(db, key, record, draft, length)
                : partition.compressed().compress(db, key.hash(), record, draft, length);
    }

    /** Returns 0 if the overlay cannot hold the edit. */
    private long patch(Partition partition, Index index, int db, Key key, long record, int length) {
        long trailer = Record.trailer(record);
        int before = StoredForm.overlayEntries(trailer);
        int frameLength = StoredForm.frameLength(trailer, Record.storedLength(record));
        long frame = Record.valueAddress(record);
        long stored = draft + 2L * length;
        long entries = stored + frameLength;
        Memory.copy(frame + frameLength, entries, (long) before * Overlay.ENTRY_BYTES);
        int count = Overlay.update(entries, before, draft + length, draft, length);
        if (count < 0) {
            return 0;
        }
        int overlayBytes = count * Overlay.ENTRY_BYTES;
        if (count == before && !index.isOwed(key.hash(), record)) {
            Memory.copy(entries, frame + frameLength, overlayBytes);
            return record;
        }
        Memory.copy(frame, stored, frameLength);
        Memory.putLong(entries + overlayBytes, StoredForm.trailerLike(trailer, StoredForm.dictionary(trailer), count));
        return partition
                .compressed()
                .store(db, key.hash(), record, stored, frameLength + overlayBytes + StoredForm.TRAILER_BYTES);
    }

    private static boolean takesOverlay(int length) {
        return length >= Long.BYTES && length <= MAX_LENGTH;
    }

    /** Frees the memory of a long draft. */
    void trim() {
        memory.limit(4L * MAX_LENGTH);
    }

    @Override
    public void close() {
        memory.close();
    }
}
