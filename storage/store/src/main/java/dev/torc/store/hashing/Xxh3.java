package dev.torc.store.hashing;

import dev.torc.memory.Memory;
import java.util.stream.IntStream;

/**
 * XXH3 with seed 0 and the default secret. With 64 bits it is the digest that Redis shows of strings, so that clients
 * can compute it too.
 *
 * <p>Source: the algorithm's specification, <i>xxHash fast digest algorithm</i>, github.com/Cyan4973/xxHash,
 * doc/xxhash_spec.md.
 */
public final class Xxh3 {
    private static final long PRIME32_1 = 0x9E3779B1L;
    private static final long PRIME32_2 = 0x85EBCA77L;
    private static final long PRIME32_3 = 0xC2B2AE3DL;
    private static final long PRIME64_1 = 0x9E3779B185EBCA87L;
    private static final long PRIME64_2 = 0xC2B2AE3D27D4EB4FL;
    private static final long PRIME64_3 = 0x165667B19E3779F9L;
    private static final long PRIME64_4 = 0x85EBCA77C2B2AE63L;
    private static final long PRIME64_5 = 0x27D4EB2F165667C5L;
    private static final long PRIME_MX1 = 0x165667919E3779F9L;
    private static final long PRIME_MX2 = 0x9FB21C651E98DF25L;

    /** The specification's 192 bytes, eight in each number, the lowest first. */
    private static final long[] SECRET = {
        0xBE4BA423396CFEB8L, 0x1CAD21F72C81017CL, 0xDB979083E96DD4DEL, 0x1F67B3B7A4A44072L,
        0x78E5C0CC4EE679CBL, 0x2172FFCC7DD05A82L, 0x8E2443F7744608B8L, 0x4C263A81E69035E0L,
        0xCB00C391BB52283CL, 0xA32E531B8B65D088L, 0x4EF90DA297486471L, 0xD8ACDEA946EF1938L,
        0x3F349CE33F76FAA8L, 0x1D4F0BC7C7BBDCF9L, 0x3159B4CD4BE0518AL, 0x647378D9C97E9FC8L,
        0xC3EBD33483ACC5EAL, 0xEB6313FAFFA081C5L, 0x49DAF0B751DD0D17L, 0x9E68D429265516D3L,
        0xFCA1477D58BE162BL, 0xCE31D07AD1B8F88FL, 0x280416958F3ACB45L, 0x7E404BBBCAFBD7AFL,
    };

    private static final int SECRET_BYTES = 192;
    private static final int STRIPE = 64;
    private static final int STRIPES_A_BLOCK = (SECRET_BYTES - STRIPE) / 8;
    private static final int MIDDLE_MAX = 240;

    /** The words of the secret for the last stripe, which do not begin at a multiple of eight bytes. */
    private static final long[] LAST_SECRET = IntStream.range(0, 8)
            .mapToLong(i -> secret(SECRET_BYTES - STRIPE - 7 + 8 * i))
            .toArray();

    private Xxh3() {}

    /** Returns the hash of {@code length} bytes. */
    public static long hash(long at, int length) {
        if (length <= 16) {
            return upTo16(at, length);
        }
        if (length <= 128) {
            return upTo128(at, length);
        }
        return length <= MIDDLE_MAX ? upTo240(at, length) : merged(lanes(at, length), 11, length * PRIME64_1);
    }

    /** A hash of 128 bits. */
    public record Wide(long low, long high) {}

    /** Returns the 128-bit hash of at least 4 bytes. */
    public static Wide wide(long at, int length) {
        if (length < 4) {
            throw new IllegalArgumentException("length " + length + " (expected: at least 4)");
        }
        if (length <= 16) {
            return length <= 8 ? wideUpTo8(at, length) : wideUpTo16(at, length);
        }
        if (length > MIDDLE_MAX) {
            long[] lanes = lanes(at, length);
            return new Wide(
                    merged(lanes, 11, length * PRIME64_1),
                    merged(lanes, SECRET_BYTES - STRIPE - 11, ~(length * PRIME64_2)));
        }
        Wide sum = new Wide(length * PRIME64_1, 0);
        if (length <= 128) {
            for (int i = (length - 1) / 32; i >= 0; i--) {
                sum = mixedTwice(sum, at + 16L * i, at + length - 16L * (i + 1), 32 * i);
            }
        } else {
            for (int i = 0; i < length / 32; i++) {
                sum = mixedTwice(sum, at + 32L * i, at + 32L * i + 16, i < 4 ? 32 * i : 32 * (i - 4) + 3);
                sum = i == 3 ? new Wide(avalanche(sum.low), avalanche(sum.high)) : sum;
            }
            sum = mixedTwice(sum, at + length - 16, at + length - 32, 136 - 17 - 16);
        }
        return new Wide(
                avalanche(sum.low + sum.high),
                -avalanche(sum.low * PRIME64_1 + sum.high * PRIME64_4 + length * PRIME64_2));
    }

    private static Wide wideUpTo8(long at, int length) {
        long both = (Memory.getInt(at) & 0xFFFFFFFFL) + ((long) Memory.getInt(at + length - 4) << 32);
        long keyed = both ^ secret(16) ^ secret(24);
        long factor = PRIME64_1 + ((long) length << 2);
        long low = keyed * factor;
        long high = Math.unsignedMultiplyHigh(keyed, factor) + (low << 1);
        low ^= high >>> 3;
        low = (low ^ low >>> 35) * PRIME_MX2;
        return new Wide(low ^ low >>> 28, avalanche(high));
    }

    private static Wide wideUpTo16(long at, int length) {
        long last = Memory.getLong(at + length - 8);
        long keyed = Memory.getLong(at) ^ last ^ secret(32) ^ secret(40);
        last ^= secret(48) ^ secret(56);
        long high = Math.unsignedMultiplyHigh(keyed, PRIME64_1) + last + (last & 0xFFFFFFFFL) * (PRIME32_2 - 1);
        long low = (keyed * PRIME64_1 + ((long) (length - 1) << 54)) ^ Long.reverseBytes(high);
        return new Wide(
                avalanche(low * PRIME64_2), avalanche(Math.unsignedMultiplyHigh(low, PRIME64_2) + high * PRIME64_2));
    }

    /** Mixes two runs of 16 bytes into both halves of a sum. */
    private static Wide mixedTwice(Wide sum, long first, long second, int secretAt) {
        return new Wide(
                (sum.low + mixed(first, secretAt)) ^ (Memory.getLong(second) + Memory.getLong(second + 8)),
                (sum.high + mixed(second, secretAt + 16)) ^ (Memory.getLong(first) + Memory.getLong(first + 8)));
    }

    private static long upTo16(long at, int length) {
        if (length > 8) {
            long flipLow = secret(24) ^ secret(32);
            long flipHigh = secret(40) ^ secret(48);
            long low = Memory.getLong(at) ^ flipLow;
            long high = Memory.getLong(at + length - 8) ^ flipHigh;
            return avalanche(length + Long.reverseBytes(low) + high + foldedProduct(low, high));
        }
        if (length >= 4) {
            long first = Memory.getInt(at) & 0xFFFFFFFFL;
            long last = Memory.getInt(at + length - 4) & 0xFFFFFFFFL;
            long h = (last + (first << 32)) ^ secret(8) ^ secret(16);
            h ^= Long.rotateLeft(h, 49) ^ Long.rotateLeft(h, 24);
            h *= PRIME_MX2;
            h ^= (h >>> 35) + length;
            h *= PRIME_MX2;
            return h ^ h >>> 28;
        }
        if (length > 0) {
            long combined = (long) Memory.getUnsignedByte(at) << 16
                    | (long) Memory.getUnsignedByte(at + (length >> 1)) << 24
                    | Memory.getUnsignedByte(at + length - 1)
                    | (long) length << 8;
            return avalanche64(combined ^ (secret(0) & 0xFFFFFFFFL ^ secret(0) >>> 32));
        }
        return avalanche64(secret(56) ^ secret(64));
    }

    private static long upTo128(long at, int length) {
        long sum = length * PRIME64_1;
        for (int i = (length - 1) / 32; i >= 0; i--) {
            sum += mixed(at + 16L * i, 32 * i);
            sum += mixed(at + length - 16L * (i + 1), 32 * i + 16);
        }
        return avalanche(sum);
    }

    private static long upTo240(long at, int length) {
        long sum = length * PRIME64_1;
        for (int i = 0; i < 8; i++) {
            sum += mixed(at + 16L * i, 16 * i);
        }
        sum = avalanche(sum);
        for (int i = 8; i < length / 16; i++) {
            sum += mixed(at + 16L * i, 16 * (i - 8) + 3);
        }
        return avalanche(sum + mixed(at + length - 16, 136 - 17));
    }

    private static long[] lanes(long at, int length) {
        long[] lanes = {
            PRIME32_3, PRIME64_1, PRIME64_2, PRIME64_3, PRIME64_4, PRIME32_2, PRIME64_5, PRIME32_1,
        };
        int stripes = (length - 1) / STRIPE;
        int block = 0;
        for (; block + STRIPES_A_BLOCK <= stripes; block += STRIPES_A_BLOCK) {
            accumulate(lanes, at + (long) block * STRIPE, STRIPES_A_BLOCK, SECRET);
            scramble(lanes);
        }
        accumulate(lanes, at + (long) block * STRIPE, stripes - block, SECRET);
        accumulate(lanes, at + length - STRIPE, 1, LAST_SECRET);
        return lanes;
    }

    private static long merged(long[] lanes, int secretAt, long start) {
        long sum = start;
        for (int i = 0; i < 4; i++) {
            sum += foldedProduct(
                    lanes[2 * i] ^ secret(secretAt + 16 * i), lanes[2 * i + 1] ^ secret(secretAt + 8 + 16 * i));
        }
        return avalanche(sum);
    }

    /** Takes two lanes at a time through all stripes, so that their sums stay in registers. */
    private static void accumulate(long[] lanes, long first, int stripes, long[] secret) {
        for (int lane = 0; lane < 8; lane += 2) {
            long even = lanes[lane];
            long odd = lanes[lane + 1];
            for (int i = 0; i < stripes; i++) {
                long at = first + (long) i * STRIPE + 8L * lane;
                long evenData = Memory.getLong(at);
                long oddData = Memory.getLong(at + 8);
                even += oddData + productOfHalves(evenData ^ secret[i + lane]);
                odd += evenData + productOfHalves(oddData ^ secret[i + lane + 1]);
            }
            lanes[lane] = even;
            lanes[lane + 1] = odd;
        }
    }

    private static long productOfHalves(long word) {
        return (word & 0xFFFFFFFFL) * (word >>> 32);
    }

    private static void scramble(long[] lanes) {
        for (int i = 0; i < 8; i++) {
            long lane = lanes[i];
            lanes[i] = (lane ^ lane >>> 47 ^ secret(SECRET_BYTES - STRIPE + 8 * i)) * PRIME32_1;
        }
    }

    /** Mixes 16 bytes with 16 bytes of the secret. */
    private static long mixed(long at, int secretAt) {
        return foldedProduct(Memory.getLong(at) ^ secret(secretAt), Memory.getLong(at + 8) ^ secret(secretAt + 8));
    }

    /** Returns the two halves of the 128-bit product, combined by XOR. */
    private static long foldedProduct(long a, long b) {
        return a * b ^ Math.unsignedMultiplyHigh(a, b);
    }

    private static long secret(int at) {
        int shift = (at & 7) * 8;
        long low = SECRET[at >> 3] >>> shift;
        return shift == 0 ? low : low | SECRET[(at >> 3) + 1] << 64 - shift;
    }

    private static long avalanche(long hash) {
        long h = (hash ^ hash >>> 37) * PRIME_MX1;
        return h ^ h >>> 32;
    }

    private static long avalanche64(long hash) {
        long h = (hash ^ hash >>> 33) * PRIME64_2;
        h = (h ^ h >>> 29) * PRIME64_3;
        return h ^ h >>> 32;
    }
}
