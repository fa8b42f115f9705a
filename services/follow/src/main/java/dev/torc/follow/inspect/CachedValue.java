package dev.torc.follow.inspect;

import dev.torc.follow.apply.Digest;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.SortedMap;
import net.jpountz.lz4.LZ4Exception;
import net.jpountz.lz4.LZ4Factory;
import org.jspecify.annotations.Nullable;

/** What the cache has under a key. */
sealed interface CachedValue {
    int BYTES_MAX = 4 << 20;

    /** The key does not exist, or changed while it was read. */
    record Gone() implements CachedValue {}

    /** The Java client has noted that there is no row. */
    record Null() implements CachedValue {}

    record Text(String text) implements CachedValue {}

    record Hash(SortedMap<String, String> fields) implements CachedValue {}

    record Unreadable(String reason) implements CachedValue {}

    static CachedValue tooLarge() {
        return new Unreadable("the value is too large");
    }

    /**
     * Reads a string. The Java client puts a header before some values: 0x9E, a kind (1 plain, 2 LZ4, 3 null), four
     * bytes of a version, and for LZ4 four bytes of the plain length.
     */
    static CachedValue of(byte[] stored) {
        int header = 2 + Integer.BYTES;
        if (stored.length < header || stored[0] != (byte) 0x9E) {
            return text(stored);
        }
        return switch (stored[1]) {
            case 1 -> text(Arrays.copyOfRange(stored, header, stored.length));
            case 2 -> decompressed(stored, header);
            case 3 -> new Null();
            default -> text(stored);
        };
    }

    private static CachedValue decompressed(byte[] stored, int header) {
        CachedValue damaged = new Unreadable("the compressed value is damaged");
        int from = header + Integer.BYTES;
        int length = stored.length < from ? -1 : ByteBuffer.wrap(stored).getInt(header);
        if (length < 0 || length > BYTES_MAX) {
            return length < 0 ? damaged : tooLarge();
        }
        byte[] plain = new byte[length];
        try {
            int got = LZ4Factory.safeInstance()
                    .safeDecompressor()
                    .decompress(stored, from, stored.length - from, plain, 0, length);
            return got == length ? text(plain) : damaged;
        } catch (LZ4Exception | IndexOutOfBoundsException _) {
            return damaged;
        }
    }

    private static CachedValue text(byte[] bytes) {
        String text = utf8(bytes);
        return text == null || text.indexOf('\0') >= 0 ? new Unreadable("the value is binary") : new Text(text);
    }

    /** Returns null for bytes that are no UTF-8. */
    static @Nullable String utf8(byte[] bytes) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException _) {
            return null;
        }
    }

    default Digest digest() {
        return Digest.of(toString());
    }
}
