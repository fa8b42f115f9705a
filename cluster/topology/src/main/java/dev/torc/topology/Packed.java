package dev.torc.topology;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.Deflater;
import java.util.zip.InflaterInputStream;

/** Compresses long texts. Short texts stay readable. */
final class Packed {
    private static final byte[] HEAD = "torc-packed 1\n".getBytes(StandardCharsets.US_ASCII);
    private static final int SHORT = 8 << 10;

    private Packed() {}

    static byte[] pack(byte[] text) {
        if (text.length <= SHORT) {
            return text;
        }
        try (Deflater deflater = new Deflater()) {
            deflater.setInput(text);
            deflater.finish();
            byte[] packed = Arrays.copyOf(HEAD, HEAD.length + text.length);
            int length = deflater.deflate(packed, HEAD.length, text.length);
            return deflater.finished() ? Arrays.copyOf(packed, HEAD.length + length) : text;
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
        String refusal = "packed text, damaged or longer than " + max + " bytes";
        try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(value, HEAD.length, value.length))) {
            byte[] text = in.readNBytes(max + 1);
            if (text.length == 0 || text.length > max) {
                throw new MalformedException(refusal);
            }
            return text;
        } catch (IOException e) {
            throw new MalformedException(e instanceof EOFException ? refusal : "packed text: " + e.getMessage());
        }
    }
}
