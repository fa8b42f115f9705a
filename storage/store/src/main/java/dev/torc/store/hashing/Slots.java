package dev.torc.store.hashing;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Computes the hash slots of Redis Cluster: CRC16 of the key, or of its <code>{tag}</code>, modulo 16384. The CRC is
 * XMODEM's: polynomial 0x1021, most significant bit first. Source: the Redis Cluster specification.
 */
public final class Slots {
    /** Number of hash slots in a cluster. */
    public static final int COUNT = 16384;

    /** Number of bits in a slot. They are the top bits of a key's hash. */
    public static final int BITS = 14;

    /** {@code TABLES[k * 256 + b]}: the CRC of byte b followed by k zero bytes. So one step processes 8 bytes. */
    private static final char[] TABLES = tables();

    private static final long OPENING_BRACES = 0x7B7B7B7B7B7B7B7BL;
    private static final long LOW_BITS = 0x0101010101010101L;
    private static final long HIGH_BITS = 0x8080808080808080L;

    private Slots() {}

    /** Returns the slot of the key at an address, 0 to 16383. */
    public static int of(long key, int length) {
        long head = head(key, length);
        long braces = openingBraces(head);
        int crc = (length & 7) == 0 ? 0 : step(0, head);
        for (long at = key + (length & 7), end = key + length; at != end; at += 8) {
            long bytes = Memory.getLong(at);
            braces |= openingBraces(bytes);
            crc = step(crc, bytes);
        }
        return (braces == 0 ? crc : crcOfTag(key, length)) & COUNT - 1;
    }

    /** Returns the slot of a key on the Java heap. */
    public static int of(byte[] key) {
        try (NativeBuffer copy = NativeBuffer.copyOf(key)) {
            return of(copy.address(), key.length);
        }
    }

    /** Returns the slot of a key with one character for each byte. */
    public static int ofLatin1(String key) {
        return of(key.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Returns a short hash tag that puts a key into a slot. */
    public static String tagFor(int slot) {
        return Tags.BY_SLOT[slot];
    }

    /** For each slot the first of the shortest texts of letters and digits that hash to it. Made at its first use. */
    private static final class Tags {
        private static final String LETTERS = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
        static final String[] BY_SLOT = find();

        private static String[] find() {
            String[] tags = new String[COUNT];
            List<String> shorter = List.of("");
            int missing = tags.length;
            while (missing > 0) {
                List<String> texts = new ArrayList<>();
                for (int i = 0; i < shorter.size() * LETTERS.length() && missing > 0; i++) {
                    String text = shorter.get(i / LETTERS.length()) + LETTERS.charAt(i % LETTERS.length());
                    texts.add(text);
                    int slot = ofLatin1(text);
                    if (tags[slot] == null) {
                        tags[slot] = text;
                        missing--;
                    }
                }
                shorter = texts;
            }
            return tags;
        }
    }

    /** Returns a number that is not 0 if one of the eight bytes is an opening brace. */
    private static long openingBraces(long bytes) {
        long difference = bytes ^ OPENING_BRACES;
        return (difference - LOW_BITS) & ~difference & HIGH_BITS;
    }

    /** Returns the CRC of a key with an opening brace: that of its tag, or of the whole key if it has none. */
    private static int crcOfTag(long key, int length) {
        int open = 0;
        while (Memory.getByte(key + open) != '{') {
            open++;
        }
        for (int i = open + 1; i < length; i++) {
            if (Memory.getByte(key + i) == '}') {
                // An empty tag, "{}", does not count: then the whole key is hashed.
                return i == open + 1 ? crc16(key, length) : crc16(key + open + 1, i - open - 1);
            }
        }
        return crc16(key, length);
    }

    static int crc16(long address, int length) {
        int i = length & 7;
        int crc = i == 0 ? 0 : step(0, head(address, length));
        for (; i < length; i += 8) {
            crc = step(crc, Memory.getLong(address + i));
        }
        return crc;
    }

    /**
     * Returns the first {@code length % 8} bytes as a word with leading zero bytes, so that only whole words are left.
     * Leading zeros do not change a CRC that starts with 0. Reads only the key's own bytes.
     */
    private static long head(long address, int length) {
        int unusedBits = Long.SIZE - 8 * (length & 7);
        if (unusedBits == Long.SIZE) {
            return 0;
        }
        if (length >= 8) {
            return Memory.getLong(address) << unusedBits;
        }
        // The two reads may overlap. The shared bytes are the same in both.
        long bytes = length >= 4
                ? Memory.getInt(address) & 0xFFFF_FFFFL
                        | (Memory.getInt(address + length - 4) & 0xFFFF_FFFFL) << 8 * (length - 4)
                : Memory.getUnsignedByte(address)
                        | Memory.getUnsignedByte(address + (length >> 1)) << 8 * (length >> 1)
                        | Memory.getUnsignedByte(address + length - 1) << 8 * (length - 1);
        return bytes << unusedBits;
    }

    /** Continues a CRC with eight bytes. */
    private static int step(int crc, long bytes) {
        char[] t = TABLES;
        int b0 = ((int) bytes ^ crc >>> 8) & 0xFF;
        int b1 = ((int) (bytes >>> 8) ^ crc) & 0xFF;
        return t[7 * 256 + b0]
                ^ t[6 * 256 + b1]
                ^ t[5 * 256 + ((int) (bytes >>> 16) & 0xFF)]
                ^ t[4 * 256 + ((int) (bytes >>> 24) & 0xFF)]
                ^ t[3 * 256 + ((int) (bytes >>> 32) & 0xFF)]
                ^ t[2 * 256 + ((int) (bytes >>> 40) & 0xFF)]
                ^ t[256 + ((int) (bytes >>> 48) & 0xFF)]
                ^ t[(int) (bytes >>> 56)];
    }

    private static char[] tables() {
        char[] t = new char[8 * 256];
        for (int b = 0; b < 256; b++) {
            int crc = b << 8;
            for (int bit = 0; bit < 8; bit++) {
                crc = (crc & 0x8000) != 0 ? crc << 1 ^ 0x1021 : crc << 1;
            }
            t[b] = (char) crc;
        }
        for (int k = 1; k < 8; k++) {
            for (int b = 0; b < 256; b++) {
                int previous = t[(k - 1) * 256 + b];
                t[k * 256 + b] = (char) (previous << 8 ^ t[previous >>> 8]);
            }
        }
        return t;
    }
}
