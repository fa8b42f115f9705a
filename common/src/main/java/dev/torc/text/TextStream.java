package dev.torc.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;
import org.apache.commons.io.input.ReaderInputStream;

/** Reads a text in the encoding that its byte order mark names. */
public final class TextStream {
    /** Describes the stream's {@link CharacterCodingException} to users. */
    public static final String DAMAGED =
            "bytes that contradict the byte order mark (expected: one encoding; save the file as UTF-8)";

    /** Describes a NUL byte to users. Its usual cause is UTF-16 without a byte order mark. */
    public static final String NUL = "a NUL byte (expected: UTF-8, or UTF-16 with a byte order mark)";

    private TextStream() {}

    /**
     * Returns a text without its byte order mark. UTF-16 and UTF-32 become UTF-8, and the stream throws a
     * {@link CharacterCodingException} where they are damaged. The bytes of any other text stay as they are, even if
     * they are not UTF-8, and so do line ends.
     */
    public static InputStream of(InputStream saved) throws IOException {
        BOMInputStream in = BOMInputStream.builder()
                .setInputStream(saved)
                .setByteOrderMarks(
                        ByteOrderMark.UTF_8,
                        ByteOrderMark.UTF_16LE,
                        ByteOrderMark.UTF_16BE,
                        ByteOrderMark.UTF_32LE,
                        ByteOrderMark.UTF_32BE)
                .get();
        if (!in.hasBOM() || in.hasBOM(ByteOrderMark.UTF_8)) {
            return in;
        }
        return ReaderInputStream.builder()
                .setReader(new InputStreamReader(
                        in, Charset.forName(in.getBOMCharsetName()).newDecoder()))
                .setCharset(UTF_8)
                .get();
    }
}
