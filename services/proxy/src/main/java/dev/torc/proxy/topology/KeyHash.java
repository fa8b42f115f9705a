package dev.torc.proxy.topology;

import dev.torc.memory.Memory;
import dev.torc.text.Digests;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * Hash functions by which clients and proxies place keys. All return 32 bits. Source: the functions of these names in
 * twemproxy and libmemcached.
 */
public enum KeyHash {
    /** FNV-1a with the lower half of its 64-bit constants. */
    FNV1A_64("fnv1a_64") {
        @Override
        int of(long key, int length) {
            int hash = 0x84222325;
            for (int i = 0; i < length; i++) {
                hash = (hash ^ Memory.getByte(key + i)) * 0x1b3; // the byte is signed here, as in C
            }
            return hash;
        }
    },
    /** The first four bytes of MD5, lowest byte first. */
    MD5("md5") {
        @Override
        int of(long key, int length) {
            return md5(Memory.toArray(key, length), 0);
        }
    },
    FNV1_64("fnv1_64") {
        @Override
        int of(long key, int length) {
            return fnv1(key, length, 0x84222325, 0x1b3);
        }
    },
    FNV1_32("fnv1_32") {
        @Override
        int of(long key, int length) {
            return fnv1(key, length, 0x811c9dc5, 0x1000193);
        }
    },
    FNV1A_32("fnv1a_32") {
        @Override
        int of(long key, int length) {
            int hash = 0x811c9dc5;
            for (int i = 0; i < length; i++) {
                hash = (hash ^ Memory.getByte(key + i)) * 0x1000193;
            }
            return hash;
        }
    },
    ONE_AT_A_TIME("one_at_a_time") {
        @Override
        int of(long key, int length) {
            int hash = 0;
            for (int i = 0; i < length; i++) {
                hash += Memory.getByte(key + i);
                hash += hash << 10;
                hash ^= hash >>> 6;
            }
            hash += hash << 3;
            hash ^= hash >>> 11;
            return hash + (hash << 15);
        }
    },
    /** CRC-16/XMODEM, with the bits that leave its register kept above it. */
    CRC16("crc16") {
        @Override
        int of(long key, int length) {
            int crc = 0;
            for (int i = 0; i < length; i++) {
                int entry = ((crc >>> 8 ^ Memory.getByte(key + i)) & 0xff) << 8;
                for (int bit = 0; bit < Byte.SIZE; bit++) {
                    entry = entry << 1 ^ ((entry & 0x8000) == 0 ? 0 : 0x11021);
                }
                crc = crc << 8 ^ entry;
            }
            return crc;
        }
    },
    /** Fifteen bits of CRC-32, as in libmemcached. */
    CRC32_HIGH("crc32") {
        @Override
        int of(long key, int length) {
            return CRC32_WHOLE.of(key, length) >>> 16 & 0x7fff;
        }
    },
    CRC32_WHOLE("crc32a") {
        @Override
        int of(long key, int length) {
            CRC32 crc = new CRC32();
            crc.update(Memory.toArray(key, length));
            return (int) crc.getValue();
        }
    },
    /** Paul Hsieh's SuperFastHash, which here starts from 0. */
    HSIEH("hsieh") {
        @Override
        int of(long key, int length) {
            int hash = 0;
            long at = key;
            for (; at + 4 <= key + length; at += 4) {
                hash += word(at, 2);
                hash ^= hash << 16 ^ word(at + 2, 2) << 11;
                hash += hash >>> 11;
            }
            hash += word(at, Math.min(2, length % 4));
            switch (length % 4) {
                case 3 -> {
                    hash ^= hash << 16 ^ Memory.getByte(at + 2) << 18;
                    hash += hash >>> 11;
                }
                case 2 -> {
                    hash ^= hash << 11;
                    hash += hash >>> 17;
                }
                case 1 -> {
                    hash ^= hash << 10;
                    hash += hash >>> 1;
                }
                default -> {}
            }
            hash ^= hash << 3;
            hash += hash >>> 5;
            hash ^= hash << 4;
            hash += hash >>> 17;
            hash ^= hash << 25;
            return hash + (hash >>> 6);
        }
    },
    /** MurmurHash2, with a seed from the length. */
    MURMUR("murmur") {
        @Override
        int of(long key, int length) {
            int factor = 0x5bd1e995;
            int hash = 0xdeadbeef * length ^ length;
            long at = key;
            for (; at + 4 <= key + length; at += 4) {
                int mixed = word(at, 4) * factor;
                hash = hash * factor ^ (mixed ^ mixed >>> 24) * factor;
            }
            if (length % 4 != 0) {
                hash = (hash ^ word(at, length % 4)) * factor;
            }
            hash = (hash ^ hash >>> 13) * factor;
            return hash ^ hash >>> 15;
        }
    },
    /** Bob Jenkins's lookup3, with the seed 13. */
    JENKINS("jenkins") {
        private static final int[] MIX = {4, 6, 8, 16, 19, 4};
        private static final int[] FINAL = {14, 11, 25, 16, 4, 14, 24};

        @Override
        int of(long key, int length) {
            int[] state = new int[3];
            Arrays.fill(state, 0xdeadbeef + length + 13);
            for (int done = 0; done < length; done += 12) {
                for (int i = 0; i < 3; i++) {
                    state[i] += word(key + done + 4L * i, Math.clamp(length - done - 4L * i, 0, 4));
                }
                for (int i = 0; done + 12 < length && i < MIX.length; i++) {
                    int before = state[(i + 2) % 3];
                    state[i % 3] = state[i % 3] - before ^ Integer.rotateLeft(before, MIX[i]);
                    state[(i + 2) % 3] += state[(i + 1) % 3];
                }
            }
            for (int i = 0; length > 0 && i < FINAL.length; i++) {
                int before = state[(i + 1) % 3];
                state[(i + 2) % 3] = (state[(i + 2) % 3] ^ before) - Integer.rotateLeft(before, FINAL[i]);
            }
            return state[2];
        }
    };

    private final String word;

    KeyHash(String word) {
        this.word = word;
    }

    /** @throws IllegalArgumentException if there is no function of this name */
    public static KeyHash parse(String word) {
        for (KeyHash hash : values()) {
            if (hash.word.equals(word)) {
                return hash;
            }
        }
        throw new IllegalArgumentException("hash " + word + " (expected: one of "
                + Stream.of(values()).map(hash -> hash.word).collect(Collectors.joining(", ")) + ")");
    }

    abstract int of(long key, int length);

    private static int fnv1(long key, int length, int basis, int prime) {
        int hash = basis;
        for (int i = 0; i < length; i++) {
            hash = hash * prime ^ Memory.getByte(key + i);
        }
        return hash;
    }

    /** Reads up to four bytes, lowest first. */
    private static int word(long address, int bytes) {
        int word = 0;
        for (int i = 0; i < bytes; i++) {
            word |= Memory.getUnsignedByte(address + i) << Byte.SIZE * i;
        }
        return word;
    }

    /** Returns four of the 16 bytes of MD5, lowest byte first. */
    static int md5(byte[] text, int part) {
        byte[] digest = Digests.named("MD5").digest(text);
        return ByteBuffer.wrap(digest).order(ByteOrder.LITTLE_ENDIAN).getInt(4 * part);
    }
}
