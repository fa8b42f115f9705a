package dev.torc.snapshot.rdb;

import dev.torc.memory.Memory;

/**
 * The compressor of files. It writes {@link Lzf}'s format, but searches like LZ4: it looks four bytes up instead of
 * three, compares a word at a time, and takes longer steps the longer it finds nothing. So values that are compressed
 * already cost little.
 *
 * <p>The table fits the processor's first cache, and is never cleared. An entry is only a guess, which a comparison of
 * the bytes checks.
 */
public final class FastLzf implements Compressor {
    private static final int HASH_BITS = 13;

    /** 2^32 divided by the golden ratio: Knuth's multiplicative hashing. */
    private static final int HASH_FACTOR = 0x9E3779B1;

    /** The step grows by one byte for each 2^6 bytes without a match. */
    private static final int STEP_SHIFT = 6;

    private static final int STEP_MAX = 31;

    /** For each hash of four bytes, the low bits of the position at which it was last seen. */
    private final char[] lastSeen = new char[1 << HASH_BITS];

    private long out;
    private long outEnd;

    /** How far back the last match refers. */
    private int distance;

    @Override
    public int compress(long from, int length, long to, int room) {
        out = to;
        outEnd = to + room;
        // As in Redis, no match includes the first byte or the last two. So simple strings get Redis's bytes.
        long first = from + 1;
        long end = from + length - 2;
        long literals = from;
        long in = first + 1;
        while ((in = find(first, in, end)) != end) {
            long matchEnd = matchEnd(in + Integer.BYTES, distance, end);
            long earliest = Math.max(literals, first + distance);
            while (in > earliest && Memory.getByte(in - 1) == Memory.getByte(in - 1 - distance)) {
                in--;
            }
            if (!putLiterals(literals, in) || !putMatch((int) (matchEnd - in))) {
                return 0;
            }
            in = matchEnd;
            literals = matchEnd;
        }
        return putLiterals(literals, from + length) ? (int) (out - to) : 0;
    }

    /**
     * Returns the next address from {@code start} on whose four bytes stand {@link #distance} before too, or the end.
     */
    private long find(long from, long start, long end) {
        char[] table = lastSeen;
        for (long in = start; in <= end - Integer.BYTES; in += Math.min(1 + (in - start >> STEP_SHIFT), STEP_MAX)) {
            int word = Memory.getInt(in);
            int hash = word * HASH_FACTOR >>> Integer.SIZE - HASH_BITS;
            int position = (int) (in - from);
            // Any entry gives a distance that is allowed. A branch for those out of range would be hard to predict.
            int back = Math.min((position - table[hash] - 1 & Lzf.DISTANCE_MAX - 1) + 1, position);
            table[hash] = (char) position;
            if (Memory.getInt(in - back) == word) {
                distance = back;
                return in;
            }
        }
        return end;
    }

    /** Returns the first address from {@code start} on whose byte differs from the one {@code back} before. */
    private static long matchEnd(long start, int back, long end) {
        long in = start;
        for (; in <= end - Long.BYTES; in += Long.BYTES) {
            long difference = Memory.peekLong(in) ^ Memory.peekLong(in - back);
            if (difference != 0) {
                return in + Long.numberOfTrailingZeros(difference) / Byte.SIZE;
            }
        }
        while (in < end && Memory.getByte(in) == Memory.getByte(in - back)) {
            in++;
        }
        return in;
    }

    /** Writes bytes as they are. Returns false if they do not fit. */
    private boolean putLiterals(long from, long end) {
        if (end - from + Math.ceilDiv(end - from, Lzf.LITERALS_MAX) > outEnd - out) {
            return false;
        }
        for (long at = from; at < end; at += Lzf.LITERALS_MAX) {
            int run = (int) Math.min(end - at, Lzf.LITERALS_MAX);
            Memory.putByte(out, run - 1);
            Memory.copy(at, out + 1, run);
            out += 1 + run;
        }
        return true;
    }

    /** Writes a match as one reference or several. Returns false if they do not fit. */
    private boolean putMatch(int length) {
        for (int left = length; left > 0; ) {
            if (outEnd - out < Lzf.REFERENCE_BYTES_MAX) {
                return false;
            }
            int run = left <= Lzf.MATCH_MAX ? left : Math.min(left - Lzf.MATCH_MIN, Lzf.MATCH_MAX);
            out += Lzf.putReference(out, 0, run - 2, distance - 1);
            left -= run;
        }
        return true;
    }
}
