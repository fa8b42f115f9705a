package dev.torc.search.terms;

import dev.torc.search.schema.Field;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * The bytes of terms, which sort as their values do. Two bytes name the field and the kind.
 *
 * <pre>
 *   tag, word, stem   its bytes and a zero; of a long one, its beginning and a digest of the whole
 *   number            8 bytes
 *   place             2 bytes for a band of latitudes, 4 of longitude, 4 of latitude
 *   missing           nothing
 * </pre>
 */
final class Term {
    /** So many bytes of a tag or word are kept. */
    static final int TEXT_MAX = 100;

    /** The low bits of a latitude that its band leaves out. A band is about 5 km high. */
    static final int BAND_SHIFT = 20;

    static final int HEAD_BYTES = 2;

    private static final int DIGEST_BYTES = 16;

    enum Kind {
        VALUE,
        STEM,
        MISSING
    }

    private Term() {}

    private static ByteBuffer begin(Field field, Kind kind, int bytes) {
        return ByteBuffer.allocate(HEAD_BYTES + bytes).putShort((short) (field.number() << 2 | kind.ordinal()));
    }

    static byte[] missing(Field field) {
        return begin(field, Kind.MISSING, 0).array();
    }

    static byte[] text(Field field, Kind kind, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        if (bytes.length <= TEXT_MAX) {
            return begin(field, kind, bytes.length + 1).put(bytes).array();
        }
        return begin(field, kind, TEXT_MAX + DIGEST_BYTES + 1)
                .put(bytes, 0, TEXT_MAX)
                .put(sha256(bytes), 0, DIGEST_BYTES)
                .array();
    }

    /** Returns how the terms of tags or words begin that have a prefix, or its first {@link #TEXT_MAX} bytes. */
    static byte[] prefix(Field field, String prefix) {
        int length = Math.min(prefix.length(), TEXT_MAX);
        return begin(field, Kind.VALUE, length)
                .put(prefix.getBytes(StandardCharsets.ISO_8859_1), 0, length)
                .array();
    }

    static byte[] number(Field field, double number) {
        long bits = Double.doubleToLongBits(number);
        return begin(field, Kind.VALUE, Long.BYTES)
                .putLong(bits < 0 ? ~bits : bits | Long.MIN_VALUE)
                .array();
    }

    static byte[] place(Field field, long place) {
        return meridian(field, (int) (place >>> 32) >>> BAND_SHIFT, (int) place, Integer.BYTES)
                .putInt((int) (place >>> 32))
                .array();
    }

    /** Returns how the terms of a band's places at one longitude begin. */
    static byte[] meridian(Field field, int band, int longitude) {
        return meridian(field, band, longitude, 0).array();
    }

    private static ByteBuffer meridian(Field field, int band, int longitude, int moreBytes) {
        return begin(field, Kind.VALUE, Short.BYTES + Integer.BYTES + moreBytes)
                .putShort((short) band)
                .putInt(longitude);
    }

    /** Returns the place that a term of {@link #place} has. */
    static long placeIn(byte[] term) {
        return Long.rotateLeft(ByteBuffer.wrap(term).getLong(HEAD_BYTES + Short.BYTES), 32);
    }

    private static byte[] sha256(byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(bytes);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
