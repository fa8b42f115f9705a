package dev.torc.snapshot.rdb;

import dev.torc.memory.Memory;

/**
 * LZF, the compression of strings in RDB files. Its output consists of literal bytes and of references to bytes at most
 * 8 KiB before.
 *
 * <pre>
 *   000LLLLL                      L + 1 literal bytes follow
 *   LLLooooo oooooooo             copy L + 2 bytes from o + 1 bytes back (L: 1 to 6)
 *   111ooooo LLLLLLLL oooooooo    copy L + 9 bytes
 * </pre>
 *
 * The compressor decides like Redis (which three bytes it looks up, where a match ends, when it gives up), so that DUMP
 * returns the same bytes. A table holds the position at which each hash of three bytes was last seen. Positions grow
 * from call to call, so the table need not be cleared for each string. Files are written by {@link FastLzf}.
 */
public final class Lzf implements Compressor {
    static final int LITERALS_MAX = 32;
    static final int DISTANCE_MAX = 1 << 13;
    static final int MATCH_MIN = 3;
    static final int MATCH_MAX = 264;
    static final int REFERENCE_BYTES_MAX = 3;

    private static final int HASH_BITS = 16;

    /** Most references are at most this long. */
    private static final int SHORT_RUN = 16;

    private final int[] lastSeen = new int[1 << HASH_BITS];

    /** Position of the current input's first byte. Smaller positions belong to earlier inputs. */
    private int origin = 1;

    @Override
    public int compress(long from, int length, long to, int room) {
        if (length < 3 || room < 1) {
            return 0;
        }
        if (origin > Integer.MAX_VALUE - length) {
            java.util.Arrays.fill(lastSeen, 0);
            origin = 1;
        }
        int compressed = compressFrom(origin, from, length, to, room);
        origin += length;
        return compressed;
    }

    private int compressFrom(int first, long from, int length, long to, int room) {
        int in = 0;
        int out = 1; // the byte before a run of literals holds the run's length
        int literals = 0;
        while (in < length - 2) {
            int hash = hash(from + in);
            int seen = lastSeen[hash] - first;
            lastSeen[hash] = first + in;
            // Redis never refers to the first byte, because position 0 means "not seen" there.
            if (seen > 0 && in - seen <= DISTANCE_MAX && sameThree(from + seen, from + in)) {
                if (literals > 0) {
                    Memory.putByte(to + out - literals - 1, literals - 1);
                } else {
                    out--;
                }
                if (out + 4 >= room) {
                    return 0;
                }
                int matched = matchLength(from + seen, from + in, length - in - 2);
                out = putReference(to, out, matched - 2, in - seen - 1);
                out++;
                literals = 0;
                in += matched;
                if (in < length - 2) {
                    lastSeen[hash(from + in - 2)] = first + in - 2;
                    lastSeen[hash(from + in - 1)] = first + in - 1;
                }
            } else {
                if (out >= room) {
                    return 0;
                }
                Memory.putByte(to + out++, Memory.getByte(from + in++));
                if (++literals == LITERALS_MAX) {
                    Memory.putByte(to + out - literals - 1, literals - 1);
                    literals = 0;
                    out++;
                }
            }
        }
        if (out + 3 > room) {
            return 0;
        }
        while (in < length) {
            Memory.putByte(to + out++, Memory.getByte(from + in++));
            if (++literals == LITERALS_MAX) {
                Memory.putByte(to + out - literals - 1, literals - 1);
                literals = 0;
                out++;
            }
        }
        if (literals == 0) {
            return out - 1;
        }
        Memory.putByte(to + out - literals - 1, literals - 1);
        return out;
    }

    static int putReference(long to, int at, int length, int distance) {
        int out = at;
        if (length < 7) {
            Memory.putByte(to + out++, distance >>> 8 | length << 5);
        } else {
            Memory.putByte(to + out++, distance >>> 8 | 7 << 5);
            Memory.putByte(to + out++, length - 7);
        }
        Memory.putByte(to + out++, distance);
        return out;
    }

    private static int hash(long at) {
        int h = Memory.getUnsignedByte(at) << 16 | Memory.getUnsignedByte(at + 1) << 8 | Memory.getUnsignedByte(at + 2);
        return (h >>> 8) - h * 5 & (1 << HASH_BITS) - 1;
    }

    private static boolean sameThree(long a, long b) {
        return Memory.getShort(a) == Memory.getShort(b) && Memory.getByte(a + 2) == Memory.getByte(b + 2);
    }

    /** Returns the length of a match, at least 3. {@code left} is the number of remaining input bytes minus 2. */
    private static int matchLength(long seen, long at, int left) {
        int most = Math.min(left, MATCH_MAX);
        if (most == 17 || most == 18) {
            most = 19; // Redis compares the first sixteen bytes without looking at the limit
        }
        int n = 3;
        while (n < most && Memory.getByte(seen + n) == Memory.getByte(at + n)) {
            n++;
        }
        return n;
    }

    /**
     * Decompresses into exactly {@code size} bytes. It never reads or writes outside the two ranges, whatever the
     * input.
     *
     * @return whether the input was valid and gave exactly that many bytes
     */
    public static boolean decompress(long from, int length, long to, int size) {
        int in = 0;
        int out = 0;
        while (in < length) {
            int control = Memory.getUnsignedByte(from + in++);
            if (control < LITERALS_MAX) {
                int run = control + 1;
                if (run > length - in || run > size - out) {
                    return false;
                }
                if (LITERALS_MAX <= length - in && LITERALS_MAX <= size - out) {
                    copySixteen(from + in, to + out); // later runs overwrite the surplus
                    copySixteen(from + in + SHORT_RUN, to + out + SHORT_RUN);
                } else {
                    Memory.copy(from + in, to + out, run);
                }
                in += run;
                out += run;
                continue;
            }
            int run = control >>> 5;
            int more = run == 7 ? 2 : 1;
            if (more > length - in) {
                return false;
            }
            if (run == 7) {
                run += Memory.getUnsignedByte(from + in++);
            }
            run += 2;
            int distance = ((control & 31) << 8 | Memory.getUnsignedByte(from + in++)) + 1;
            if (distance > out || run > size - out) {
                return false;
            }
            if (run <= SHORT_RUN && distance >= run && SHORT_RUN <= size - out) {
                copySixteen(to + out - distance, to + out);
            } else {
                copyWithin(to + out, distance, run);
            }
            out += run;
        }
        return out == size;
    }

    /** Copies a fixed length, which needs no branches. */
    private static void copySixteen(long from, long to) {
        long first = Memory.peekLong(from);
        long second = Memory.peekLong(from + Long.BYTES);
        Memory.putLong(to, first);
        Memory.putLong(to + Long.BYTES, second);
    }

    /**
     * Copies {@code run} bytes from {@code distance} bytes before. Source and target may overlap, which repeats bytes.
     * Each step copies all repetitions so far, so their number doubles.
     */
    private static void copyWithin(long to, int distance, int run) {
        for (int done = 0; done < run; ) {
            int length = Math.min(distance + done, run - done);
            Memory.copy(to - distance, to + done, length);
            done += length;
        }
    }
}
