package dev.torc.search.terms;

import dev.torc.memory.Memory;
import java.util.Arrays;

/**
 * A copy of one leaf of a {@link PostingSet}, and a cursor over its postings. One thread.
 *
 * <p>A leaf has two bytes for the end of its postings, and then these in ascending order. Each has a byte for how much
 * it shares with the one before, a byte for the length of the rest, and that rest (front coding). So one more document
 * of a term takes three or four bytes.
 */
final class Leaf {
    static final int BYTES = 512;

    /** The longest posting. Both halves of a leaf that overflows by one must fit into a leaf. */
    static final int POSTING_MAX = 125;

    private static final int START = 2;

    private final byte[] bytes = new byte[BYTES + 2 + POSTING_MAX];
    private int end = START;
    private int next = START;

    /** Where the last posting was inserted if the leaf begins with the same term, and otherwise 0. */
    private int endOfRun;

    /** The posting at the cursor, which is also the last one that was appended. */
    final byte[] posting = new byte[POSTING_MAX];

    int length;

    /** How many of the posting's first bytes are known to equal those of the one before. */
    int shared;

    /** Compares the first posting of a stored leaf with some bytes, as {@link Arrays#compareUnsigned} does. */
    static int compareFirst(long leaf, byte[] key, int keyLength) {
        int firstLength = Memory.getUnsignedByte(leaf + START + 1);
        for (int i = 0; i < Math.min(firstLength, keyLength); i++) {
            int difference = Memory.getUnsignedByte(leaf + START + 2 + i) - (key[i] & 0xFF);
            if (difference != 0) {
                return difference;
            }
        }
        return firstLength - keyLength;
    }

    static byte[] first(long leaf) {
        return Memory.toArray(leaf + START + 2, Memory.getUnsignedByte(leaf + START + 1));
    }

    Leaf clear() {
        end = START;
        return rewind();
    }

    Leaf load(long leaf) {
        end = Memory.getShort(leaf);
        Memory.copy(leaf, bytes, 0, end);
        return rewind();
    }

    private Leaf rewind() {
        next = START;
        length = 0;
        return this;
    }

    void store(long leaf) {
        if (overflows()) {
            throw new IllegalStateException("a leaf of " + end + " bytes");
        }
        Memory.copy(bytes, 0, leaf, end);
        Memory.putShort(leaf, end);
    }

    int usedBytes() {
        return end;
    }

    boolean overflows() {
        return end > BYTES;
    }

    /** Moves the cursor to the next posting. Returns false if there is none. */
    boolean advance() {
        if (next == end) {
            return false;
        }
        shared = bytes[next];
        length = shared + bytes[next + 1];
        next += 2;
        for (int i = shared; i < length; i++) {
            posting[i] = bytes[next++];
        }
        return true;
    }

    /** Returns the document of the posting at the cursor, which is in its last four bytes. */
    int document() {
        return posting[length - 4] << 24
                | (posting[length - 3] & 0xFF) << 16
                | (posting[length - 2] & 0xFF) << 8
                | posting[length - 1] & 0xFF;
    }

    /** Adds the posting at another leaf's cursor, which is larger than all that were appended since {@link #clear}. */
    void append(Leaf from) {
        int common = Arrays.mismatch(posting, 0, length, from.posting, 0, from.length);
        end = write(end, from.posting, common, from.length);
        length = from.length;
        System.arraycopy(from.posting, common, posting, common, length - common);
    }

    private int write(int at, byte[] added, int common, int addedLength) {
        bytes[at] = (byte) common;
        bytes[at + 1] = (byte) (addedLength - common);
        System.arraycopy(added, common, bytes, at + 2, addedLength - common);
        return at + 2 + addedLength - common;
    }

    /** Adds a posting in its place, after which the leaf may overflow. Returns false if it is there already. */
    boolean insert(byte[] added, int addedLength) {
        int common = 0; // with the posting before the place
        int at = START;
        for (; at < end && bytes[at] >= common; at += 2 + bytes[at + 1]) {
            if (bytes[at] > common) {
                continue; // it differs from the new posting where the one before does, so it is smaller too
            }
            int rest = bytes[at + 1];
            int equal = Arrays.mismatch(bytes, at + 2, at + 2 + rest, added, common, addedLength);
            if (equal < 0) {
                return false;
            }
            boolean isLarger = equal < rest
                    && (common + equal == addedLength
                            || Byte.compareUnsigned(bytes[at + 2 + equal], added[common + equal]) > 0);
            if (isLarger) {
                shorten(at, equal);
                break;
            }
            common += equal;
        }
        int termLength = addedLength - Integer.BYTES;
        boolean isRun = Arrays.equals(bytes, START + 2, START + 2 + termLength, added, 0, termLength);
        endOfRun = isRun ? at : 0;
        int room = 2 + addedLength - common;
        System.arraycopy(bytes, at, bytes, at + room, end - at);
        end += room;
        write(at, added, common, addedLength);
        return true;
    }

    /** Lets the posting at an offset share more bytes with the one before. */
    private void shorten(int at, int more) {
        bytes[at] = (byte) (bytes[at] + more);
        bytes[at + 1] = (byte) (bytes[at + 1] - more);
        System.arraycopy(bytes, at + 2 + more, bytes, at + 2, end - at - 2 - more);
        end -= more;
    }

    /**
     * Moves the upper half of the postings into another leaf. A common term mostly gets higher and higher numbers, so
     * its postings before the new one all stay.
     */
    void split(Leaf upper) {
        rewind();
        while (next < Math.max(end / 2, endOfRun)) {
            advance();
        }
        int cut = next;
        upper.clear();
        while (advance()) {
            upper.append(this);
        }
        end = cut;
        rewind();
    }
}
