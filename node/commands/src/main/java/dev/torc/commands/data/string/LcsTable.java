package dev.torc.commands.data.string;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The table of dynamic programming that a longest common subsequence is read from, with one bit a cell instead of
 * Redis's 32 and 64 cells computed at a time.
 *
 * <p>Let {@code L(i, j)} be the length for the first i bytes of a and the first j of b. Neighbours in a row differ by 0
 * or 1, so a row is a bit set of its steps: bit j is clear where {@code L(i, j + 1) = L(i, j) + 1}. A row follows from
 * the one above by one addition over all its words (Crochemore, Iliopoulos, Pinzon and Reid 2001; Hyyrö 2004):
 *
 * <pre>
 * row' = (row + (row & match)) | (row & ~match)        match: the bytes of b that equal a's byte i
 * </pre>
 *
 * Going back from the end, Redis turns, where the bytes differ, to row i - 1 if {@code L(i - 1, j) > L(i, j - 1)}. The
 * larger of the two is {@code L(i, j)}, so that is to say: if there is a step at j in row i, which is the very bit that
 * is kept. The path, and with it the answer among several of one length, is Redis's.
 */
final class LcsTable implements AutoCloseable {
    /** Receives runs of equal bytes. */
    interface Match {
        /** Receives a run of {@code length} bytes from {@code startA} on in a and from {@code startB} on in b. */
        void at(int startA, int startB, int length);
    }

    private static final int BYTE_VALUES = 256;

    private final List<NativeBuffer> buffers = new ArrayList<>();
    private final long a;
    private final long b;
    private final int lengthA;
    private final int lengthB;

    /** Bytes of a row. */
    private final long rowBytes;

    /** Address of the rows. Row i is at {@code rows + i * rowBytes} if all are kept; otherwise only the last row is. */
    private final long rows;

    private final int length;

    /**
     * Computes the table. It takes at most a quarter of {@code lengthA * lengthB} bytes until it is closed.
     *
     * @param whole whether to keep all rows, which {@link #subsequence} and {@link #forEachMatch} need; {@link #length}
     *     does not
     */
    LcsTable(long a, int lengthA, long b, int lengthB, boolean whole) {

        this.a = a;
        this.b = b;
        this.lengthA = lengthA;
        this.lengthB = lengthB;
        this.rowBytes = (lengthB + 63L) / 64 * 8;
        this.rows = allocate((whole ? lengthA + 1L : 1) * rowBytes + 8);
        try {
            this.length = steps(compute(whole ? rowBytes : 0));
        } catch (OutOfMemoryError e) {
            close();
            throw e;
        }
    }

    private long allocate(long bytes) {
        buffers.add(NativeBuffer.confined(bytes));
        return buffers.getLast().address();
    }

    @Override
    public void close() {
        buffers.forEach(NativeBuffer::close);
    }

    /** Returns the length of the longest common subsequence. */
    int length() {
        return length;
    }

    /** Fills the rows. Returns the address of the last one. */
    private long compute(long rowStep) {
        long row = rows;
        for (long at = 0; at < rowBytes; at += 8) {
            Memory.putLong(row + at, -1);
        }
        long[] masks = masks();
        for (int i = 0; i < lengthA; i++) {
            next(row, masks[Memory.getUnsignedByte(a + i)], row + rowStep);
            row += rowStep;
        }
        return row;
    }

    private void next(long row, long mask, long to) {
        long carry = 0;
        for (long at = 0; at < rowBytes; at += 8) {
            long v = Memory.getLong(row + at);
            long match = v & Memory.getLong(mask + at);
            long sum = v + match;
            long sumWithCarry = sum + carry;
            carry = Long.compareUnsigned(sum, v) < 0 || Long.compareUnsigned(sumWithCarry, sum) < 0 ? 1 : 0;
            Memory.putLong(to + at, sumWithCarry | v & ~match);
        }
    }

    /**
     * Returns, for each byte that a has, the address of the bit set of b's positions with that byte. All of them
     * together are no larger than the table.
     */
    private long[] masks() {
        long[] masks = new long[BYTE_VALUES];
        int distinct = 0;
        for (int i = 0; i < lengthA; i++) {
            int value = Memory.getUnsignedByte(a + i);
            masks[value] = masks[value] == 0 ? ++distinct : masks[value];
        }
        long first = allocate(distinct * rowBytes + 8);
        for (int value = 0; value < BYTE_VALUES; value++) {
            masks[value] = masks[value] == 0 ? 0 : first + (masks[value] - 1) * rowBytes;
        }
        for (int j = 0; j < lengthB; j++) {
            long mask = masks[Memory.getUnsignedByte(b + j)];
            if (mask != 0) {
                Memory.putByte(mask + j / 8, Memory.getByte(mask + j / 8) | 1 << j % 8);
            }
        }
        return masks;
    }

    private int steps(long row) {
        int steps = 0;
        for (long at = 0; at < rowBytes; at += 8) {
            steps += Long.bitCount(~Memory.getLong(row + at));
        }
        return steps;
    }

    /** Returns the address of the subsequence, which has {@link #length} bytes. */
    long subsequence() {
        long text = allocate(length);
        int[] left = {length};
        forEachMatch((startA, startB, n) -> {
            left[0] -= n;
            Memory.copy(a + startA, text + left[0], n);
        });
        return text;
    }

    /** Visits the runs of matching bytes from the last to the first. */
    void forEachMatch(Match match) {
        int i = lengthA;
        int j = lengthB;
        int run = 0;
        while (i > 0 && j > 0) {
            if (Memory.getByte(a + i - 1) == Memory.getByte(b + j - 1)) {
                run++;
                i--;
                j--;
            } else {
                if (run > 0) {
                    match.at(i, j, run);
                    run = 0;
                }
                if (isStep(i, j)) {
                    i--;
                } else {
                    j--;
                }
            }
        }
        if (run > 0) {
            match.at(i, j, run);
        }
    }

    /** Whether {@code L(i, j) > L(i, j - 1)}. */
    private boolean isStep(int i, int j) {
        long word = Memory.getLong(rows + i * rowBytes + ((j - 1) >>> 6 << 3));
        return (word >>> (j - 1) & 1) == 0;
    }
}
