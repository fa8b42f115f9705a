package dev.torc.proxy.topology;

import dev.torc.memory.Memory;
import dev.torc.text.Digests;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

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
        throw new IllegalArgumentException("hash " + word + " (expected: fnv1a_64 or md5)");
    }

    abstract int of(long key, int length);

    /** Returns four of the 16 bytes of MD5, lowest byte first. */
    static int md5(byte[] text, int part) {
        byte[] digest = Digests.named("MD5").digest(text);
        return ByteBuffer.wrap(digest).order(ByteOrder.LITTLE_ENDIAN).getInt(4 * part);
    }
}
