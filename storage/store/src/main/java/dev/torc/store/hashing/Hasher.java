package dev.torc.store.hashing;

import dev.torc.memory.Memory;

/**
 * Computes a key's <em>hash</em> of 64 bits: its hash slot (top 14 bits), followed by a seeded hash of the whole key
 * (50 bits). All keys of a database are ordered by it: partitions, index segments and buckets are ranges of hashes, and
 * SCAN's cursor is a hash.
 *
 * <p>The function belongs to the multiply-and-fold family of wyhash and rapidhash. Each process has its own secret
 * seed, so nobody outside can choose keys that collide. Anybody can compute the slot, but the slot alone never decides
 * a key's bucket.
 */
public final class Hasher {
    private static final long P0 = 0xa0761d6478bd642fL;
    private static final long P1 = 0xe7037ed1a0b428dbL;
    private static final long P2 = 0x8ebc6af09c88c6e3L;

    private final long drawn;
    private final long seed;
    private final long secret;

    /** @param seed random number, drawn once for each process and shown only to its replicas */
    public Hasher(long seed) {
        drawn = seed;
        this.seed = mix(seed ^ P0, P1);
        this.secret = mix(seed ^ P2, P0) | 1;
    }

    /**
     * Returns the seed, for a replica that must know the hashes of this process. Keep it secret from everybody else.
     */
    public long seed() {
        return drawn;
    }

    /** Returns the hash of the key at an address. */
    public long hash(long key, int length) {
        return hash(key, length, Slots.of(key, length));
    }

    /** Returns the hash of a key whose slot is known. */
    public long hash(long key, int length, int slot) {
        return (long) slot << (64 - Slots.BITS) | seededHash(key, length) >>> Slots.BITS;
    }

    /** Returns the hash slot of a hash. */
    public static int slot(long hash) {
        return (int) (hash >>> (64 - Slots.BITS));
    }

    /**
     * Returns a seed for the hashes within collections. It reveals nothing about this object's seed, because it is
     * copied to disk and to replicas.
     */
    public int valueSeed() {
        return (int) (mix(seed ^ P1, secret ^ P2) >>> 32);
    }

    private long seededHash(long address, int length) {
        long a;
        long b;
        long h = seed;
        if (length <= 16) {
            if (length >= 8) {
                a = Memory.getLong(address);
                b = Memory.getLong(address + length - 8);
            } else if (length >= 4) {
                a = Memory.getInt(address);
                b = Memory.getInt(address + length - 4);
            } else if (length > 0) {
                a = (long) Memory.getUnsignedByte(address) << 16
                        | Memory.getUnsignedByte(address + (length >> 1)) << 8
                        | Memory.getUnsignedByte(address + length - 1);
                b = 0;
            } else {
                a = 0;
                b = 0;
            }
        } else {
            long at = address;
            int left = length;
            while (left > 16) {
                h = mix(Memory.getLong(at) ^ secret, Memory.getLong(at + 8) ^ h);
                at += 16;
                left -= 16;
            }
            a = Memory.getLong(address + length - 16);
            b = Memory.getLong(address + length - 8);
        }
        return mix(mix(a ^ secret, b ^ h) ^ P1, length ^ P2 ^ seed);
    }

    private static long mix(long a, long b) {
        return Math.unsignedMultiplyHigh(a, b) ^ a * b;
    }
}
