package dev.torc.topology;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/** Compresses long texts. Short texts stay readable. */
final class Packed {
    private static final byte[] HEAD = "torc-packed 1\n".getBytes(StandardCharsets.US_ASCII);
    private static final int SHORT = 8 << 10;

    private Packed() {}

    static byte[] pack(byte[] text) {
        if (text.length <= SHORT) {
            return text;
        }
        Deflater deflater = new Deflater();
        try {
            deflater.setInput(text);
            deflater.finish();
            byte[] packed = Arrays.copyOf(HEAD, HEAD.length + text.length);
            int length = deflater.deflate(packed, HEAD.length, text.length);
            return deflater.finished() ? Arrays.copyOf(packed, HEAD.length + length) : text;
        } finally {
            deflater.end();
        }
    }

    static boolean isPacked(byte[] value) {
        return Arrays.equals(value, 0, Math.min(value.length, HEAD.length), HEAD, 0, HEAD.length);
    }

    /**
     * Undoes {@link #pack}. Needs memory in proportion to the text.
     *
     * @param max maximum size of the text in bytes
     * @throws MalformedException if the value is damaged or the text is longer
     */
    static byte[] unpack(byte[] value, int max) {
        if (!isPacked(value)) {
            return value;
        }
        Inflater inflater = new Inflater();
        try {
            inflater.setInput(value, HEAD.length, value.length - HEAD.length);
            byte[] text = new byte[SHORT];
            int length = 0;
            while (!inflater.finished()) {
                int more = inflater.inflate(text, length, text.length - length);
                length += more;
                if (length > max || more == 0 && length < text.length) {
                    throw new MalformedException("packed text, damaged or longer than " + max + " bytes");
                }
                if (length == text.length) {
                    text = Arrays.copyOf(text, 2 * length);
                }
            }
            return Arrays.copyOf(text, length);
        } catch (DataFormatException e) {
            throw new MalformedException("packed text: " + e.getMessage());
        } finally {
            inflater.end();
        }
    }
}
