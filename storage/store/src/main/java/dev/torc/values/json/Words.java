package dev.torc.values.json;

import dev.torc.memory.Memory;

/** Reads, searches and hashes text eight bytes at a time. Callers have checked the addresses. */
final class Words {
    static final long HIGH_BITS = 0x8080_8080_8080_8080L;

    private static final long ONES = 0x0101_0101_0101_0101L;
    private static final long GOLDEN_RATIO = 0x9E37_79B9_7F4A_7C15L;

    private Words() {}

    /** Returns the first eight of some bytes, or all of them and zeros. There must be one at least. */
    static long get(long at, int bytes) {
        return bytes >= Long.BYTES ? Memory.peekLong(at) : getFew(at, bytes);
    }

    private static long getFew(long at, int bytes) {
        if (bytes >= Integer.BYTES) {
            int rest = bytes - Integer.BYTES;
            return (Memory.getInt(at) & 0xFFFF_FFFFL) | (Memory.getInt(at + rest) & 0xFFFF_FFFFL) << 8 * rest;
        }
        return getByte(at, 0) | getByte(at, bytes >> 1) | getByte(at, bytes - 1);
    }

    private static long getByte(long at, int index) {
        return (long) Memory.getUnsignedByte(at + index) << 8 * index;
    }

    /** Sets the high bit of a word's first quote, backslash or control character. Later bits mean nothing. */
    static long escapes(long word) {
        long quotes = (word ^ ONES * '"') - ONES;
        long backslashes = (word ^ ONES * '\\') - ONES;
        return (quotes | backslashes | (word - ONES * ' ')) & ~word & HIGH_BITS;
    }

    /** Returns the number of bytes before the first one that has a bit set, or 8. */
    static int before(long marks) {
        return Long.numberOfTrailingZeros(marks) >>> 3;
    }

    static long hash(long seed, long at, int length) {
        long hash = mix(seed, length);
        for (int done = 0; done < length; done += Long.BYTES) {
            hash = mix(hash, get(at + done, length - done));
        }
        return hash;
    }

    /** Returns the same as the hash of these bytes at an address. */
    static long hash(long seed, byte[] bytes) {
        long hash = mix(seed, bytes.length);
        for (int done = 0; done < bytes.length; done += Long.BYTES) {
            long word = 0;
            for (int i = Math.min(bytes.length, done + Long.BYTES) - 1; i >= done; i--) {
                word = word << 8 | (bytes[i] & 0xFF);
            }
            hash = mix(hash, word);
        }
        return hash;
    }

    static long mix(long hash, long word) {
        long both = (hash ^ word) + GOLDEN_RATIO;
        return both * GOLDEN_RATIO ^ Math.unsignedMultiplyHigh(both, GOLDEN_RATIO);
    }

    /** Returns the length of the UTF-8 sequence that begins a word with a byte beyond ASCII, or 0 if it is invalid. */
    static int sequenceLength(long word) {
        int length = Integer.numberOfLeadingZeros(~(int) word << 24);
        if (length < 2 || length > 4) {
            return 0;
        }
        int point = (int) word & 0x7F >> length;
        for (int i = 1; i < length; i++) {
            int next = (int) (word >>> 8 * i);
            if ((next & 0xC0) != 0x80) {
                return 0;
            }
            point = point << 6 | (next & 0x3F);
        }
        boolean isSurrogate = point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE;
        return length == utf8Length(point) && !isSurrogate && point <= Character.MAX_CODE_POINT ? length : 0;
    }

    static int utf8Length(int point) {
        return point < 0x80 ? 1 : point < 0x800 ? 2 : point < 0x1_0000 ? 3 : 4;
    }

    static boolean isUtf8(byte[] bytes) {
        for (int at = 0, length; at < bytes.length; at += length) {
            long word = 0;
            for (int i = 0; bytes[at] < 0 && i < Math.min(Integer.BYTES, bytes.length - at); i++) {
                word |= (bytes[at + i] & 0xFFL) << 8 * i;
            }
            length = word == 0 ? 1 : sequenceLength(word);
            if (length == 0) {
                return false;
            }
        }
        return true;
    }
}
