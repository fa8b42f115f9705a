package dev.torc.store.compression;

import dev.torc.memory.Memory;

/**
 * Small edits that follow the frame of a {@link StoredForm}, so that updating a timestamp or a counter needs no
 * recompression. Each entry is a word with an offset in its low 24 bits, and the five bytes that replace those of the
 * frame's content there.
 */
public final class Overlay {
    public static final int ENTRY_BYTES = Long.BYTES;
    public static final int MAX_ENTRIES = 8;

    private static final int OFFSET_BYTES = 3;
    private static final int WIDTH = ENTRY_BYTES - OFFSET_BYTES;

    private Overlay() {}

    /** @throws IllegalArgumentException if an entry lies outside the value */
    static void apply(long entries, int count, long value, int length) {
        for (int i = 0; i < count; i++) {
            long entry = entries + (long) i * ENTRY_BYTES;
            if (offset(entry) > length - WIDTH) {
                throw new IllegalArgumentException("compressed value with an edit beyond its end");
            }
            copy(entry + OFFSET_BYTES, value + offset(entry));
        }
    }

    /**
     * Updates and extends the entries of a value that was edited. The value must have at least a word of bytes.
     *
     * @param entries has room for {@link #MAX_ENTRIES}
     * @param before the value before the edit; it is overwritten
     * @return the new number of entries, or -1 if the edit needs too many
     */
    public static int update(long entries, int count, long before, long after, int length) {
        for (int i = 0; i < count; i++) {
            long entry = entries + (long) i * ENTRY_BYTES;
            copy(after + offset(entry), entry + OFFSET_BYTES);
        }
        apply(entries, count, before, length);
        // An entry ends at a changed byte, so that it also covers the digits into which a number will carry.
        int total = count;
        for (int end = endOfDifference(before, after, length); end > 0; total++) {
            if (total == MAX_ENTRIES) {
                return -1;
            }
            int offset = Math.max(0, end - WIDTH);
            write(entries + (long) total * ENTRY_BYTES, after, offset);
            end = endOfDifference(before, after, offset);
        }
        return total;
    }

    /**
     * Adds two entries that repeat a word of the plain value, so that {@link #exposed} can read it without
     * decompression. {@link #update} keeps them current.
     *
     * @param stored a stored form without an overlay, and with room for one
     * @return its new length
     */
    static int expose(long stored, int storedLength, long plain, int offset) {
        long trailer = StoredForm.trailerOf(stored, storedLength);
        long entry = stored + storedLength - StoredForm.TRAILER_BYTES;
        write(entry, plain, offset);
        write(entry + ENTRY_BYTES, plain, offset + Long.BYTES - WIDTH);
        Memory.putLong(entry + 2L * ENTRY_BYTES, StoredForm.trailerLike(trailer, StoredForm.dictionary(trailer), 2));
        return storedLength + 2 * ENTRY_BYTES;
    }

    public static long exposed(long stored, int storedLength) {
        long entry = stored + StoredForm.frameLength(StoredForm.trailerOf(stored, storedLength), storedLength);
        return Memory.getLong(entry) >>> 24 | Memory.getLong(entry + ENTRY_BYTES) & -1L << 24;
    }

    private static void write(long entry, long value, int offset) {
        Memory.putInt(entry, offset);
        copy(value + offset, entry + OFFSET_BYTES);
    }

    private static int endOfDifference(long a, long b, int length) {
        int end = length;
        while (end >= Long.BYTES && Memory.getLong(a + end - Long.BYTES) == Memory.getLong(b + end - Long.BYTES)) {
            end -= Long.BYTES;
        }
        while (end > 0 && Memory.getByte(a + end - 1) == Memory.getByte(b + end - 1)) {
            end--;
        }
        return end;
    }

    private static int offset(long entry) {
        return Memory.getInt(entry) & 0xFF_FFFF;
    }

    private static void copy(long from, long to) {
        Memory.putInt(to, Memory.getInt(from));
        Memory.putByte(to + Integer.BYTES, Memory.getByte(from + Integer.BYTES));
    }
}
