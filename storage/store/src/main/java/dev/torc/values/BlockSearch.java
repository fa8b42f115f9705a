package dev.torc.values;

import dev.torc.memory.Memory;

/**
 * Finds an entry by its name in a block of adjacent entries: a packed collection or a leaf.
 *
 * <p>Each entry's length tells where the next one begins, so a plain walk waits for one load after the other. But
 * neighbours often have the same lengths. So the search compares a length with the one that it expects, and steps by
 * the expected one. The processor predicts the comparison, and goes on before the length has arrived.
 */
final class BlockSearch {
    private BlockSearch() {}

    /** Returns the entry with this name among those from {@code start} to before {@code end}, or 0. */
    static long find(EntryForm form, long start, long end, long name, int code) {
        int length = Strings.length(code);
        int firstByte = Strings.firstByte(code);
        boolean isShort = Strings.codeSize(code) == 1;
        int tailBytes = Math.min(length, Integer.BYTES);
        int tailMask = (int) (-1L << Byte.SIZE * (Integer.BYTES - tailBytes));
        int tail = tail(name + length, tailBytes);
        int scoreBytes = form.scoreBytes();
        boolean hasValue = form.hasValue();
        int valueLength = 0;
        long at = start;
        while (at < end) {
            long entry = at;
            at += scoreBytes;
            if (Memory.getUnsignedByte(at) == firstByte && (isShort || Strings.code(at) == code)) {
                at = isShort ? at + 1 + length : Strings.end(at);
                // Names often share their beginning, so their end is compared first. The word may begin up to
                // three bytes before the block, in its header.
                if ((Memory.getInt(at - Integer.BYTES) & tailMask) == tail && Memory.equal(at - length, name, length)) {
                    return entry;
                }
            } else {
                at = Strings.end(at);
            }
            if (hasValue) {
                int first = Memory.getUnsignedByte(at);
                if (first == valueLength) {
                    at += 1 + valueLength;
                } else {
                    valueLength = Strings.isLength(first) ? first : 0;
                    at = Strings.end(at);
                }
            }
        }
        return 0;
    }

    /** Returns the last 0 to 4 bytes before an address, as the highest bytes of a word. */
    private static int tail(long end, int bytes) {
        if (bytes == Integer.BYTES) {
            return Memory.getInt(end - Integer.BYTES);
        }
        int tail = 0;
        for (int i = bytes; i > 0; i--) {
            tail = tail >>> Byte.SIZE | Memory.getByte(end - i) << Integer.SIZE - Byte.SIZE;
        }
        return tail;
    }
}
