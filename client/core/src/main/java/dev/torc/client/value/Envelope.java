package dev.torc.client.value;

import java.nio.ByteBuffer;
import java.util.Arrays;
import net.jpountz.lz4.LZ4Compressor;
import net.jpountz.lz4.LZ4Exception;
import net.jpountz.lz4.LZ4Factory;
import org.jspecify.annotations.Nullable;

/**
 * A value as it lies in the server. Most are the codec's bytes and nothing else, so that other languages can read them.
 * A header comes before those that need it:
 *
 * <pre>
 * byte 0     0x9E, which begins no text in UTF-8
 * byte 1     1: plain, 2: compressed by LZ4, 3: null, without anything behind it
 * byte 2..5  the version of the value's class, big-endian
 * byte 6..9  if compressed: the length before, big-endian
 * </pre>
 *
 * A header is written if the version is not 0, if the value is compressed or null, and if it begins with 0x9E itself.
 */
@SuppressWarnings("ByteBufferBackingArray") // Its buffers begin where their arrays do.
public final class Envelope {
    private static final byte MARK = (byte) 0x9E;
    private static final byte PLAIN = 1;
    private static final byte COMPRESSED = 2;
    private static final byte NULL = 3;
    private static final int HEADER = 6;

    /** Maximum length of a value. Redis has the same limit. */
    private static final int LENGTH_MAX = 512 << 20;

    private final int version;
    private final int compressAbove;

    /**
     * @param version version of the values' class; values of other versions cannot be read
     * @param compressAbove length in bytes from which on values are compressed
     */
    public Envelope(int version, int compressAbove) {
        this.version = version;
        this.compressAbove = compressAbove;
    }

    /** @param value the codec's bytes, or null for a null that is cached */
    public byte[] wrap(byte @Nullable [] value) {
        if (value == null) {
            return header(NULL, HEADER);
        }
        if (value.length > compressAbove) {
            byte[] compressed = compress(value);
            if (compressed.length < value.length) {
                return compressed;
            }
        }
        if (version == 0 && (value.length == 0 || value[0] != MARK)) {
            return value;
        }
        byte[] plain = header(PLAIN, HEADER + value.length);
        System.arraycopy(value, 0, plain, HEADER, value.length);
        return plain;
    }

    /**
     * @return the codec's bytes, or null for a cached null
     * @throws UnreadableException if the value is damaged or of another version
     */
    public byte @Nullable [] unwrap(byte[] stored) throws UnreadableException {
        if (stored.length == 0 || stored[0] != MARK) {
            if (version != 0) {
                throw new OtherVersionException(0);
            }
            return stored;
        }
        if (stored.length < HEADER) {
            throw new UnreadableException("header of " + stored.length + " bytes");
        }
        ByteBuffer in = ByteBuffer.wrap(stored);
        byte kind = in.get(1);
        int of = in.getInt(2);
        if (of != version) {
            throw new OtherVersionException(of);
        }
        return switch (kind) {
            case NULL -> null;
            case PLAIN -> Arrays.copyOfRange(stored, HEADER, stored.length);
            case COMPRESSED -> decompress(stored);
            default -> throw new UnreadableException("kind " + kind);
        };
    }

    /** Returns a header with room for the rest. */
    private byte[] header(byte kind, int length) {
        byte[] stored = new byte[length];
        ByteBuffer.wrap(stored).put(MARK).put(kind).putInt(version);
        return stored;
    }

    private byte[] compress(byte[] value) {
        LZ4Compressor compressor = LZ4Factory.fastestInstance().fastCompressor();
        byte[] space = header(COMPRESSED, HEADER + 4 + compressor.maxCompressedLength(value.length));
        ByteBuffer.wrap(space).putInt(HEADER, value.length);
        int length = compressor.compress(value, 0, value.length, space, HEADER + 4);
        return Arrays.copyOf(space, HEADER + 4 + length);
    }

    private static byte[] decompress(byte[] stored) throws UnreadableException {
        int from = HEADER + 4;
        int length = stored.length < from ? -1 : ByteBuffer.wrap(stored).getInt(HEADER);
        // LZ4 compresses at most 255 bytes to one. So a damaged length cannot request much more memory than the value
        // has.
        if (length < 0 || length > LENGTH_MAX || length / 255 > stored.length) {
            throw new UnreadableException("compressed length " + length);
        }
        byte[] value = new byte[length];
        try {
            int got = LZ4Factory.fastestInstance()
                    .safeDecompressor()
                    .decompress(stored, from, stored.length - from, value, 0, length);
            if (got == length) {
                return value;
            }
        } catch (LZ4Exception e) {
            throw new UnreadableException("damaged: " + e.getMessage());
        }
        throw new UnreadableException("damaged: shorter than it says");
    }

    /** The value was written by another version of the program. */
    public static final class OtherVersionException extends UnreadableException {
        OtherVersionException(int version) {
            super("version " + version);
        }
    }

    /** The value was written by another version of the program, or is damaged. */
    public static class UnreadableException extends Exception {
        UnreadableException(String message) {
            super(message, null, false, false);
        }
    }
}
