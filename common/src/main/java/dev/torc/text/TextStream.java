package dev.torc.text;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;

import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.util.HexFormat;

/** Finds the encoding of a text by its first bytes. */
public final class TextStream {
    private static final int START_BYTES = 4;

    private TextStream() {}

    /**
     * Returns a text without its byte order mark. UTF-16 becomes UTF-8. The bytes of any other text stay as they are,
     * also those that are not UTF-8, and so do the ends of lines.
     *
     * @param name for errors
     * @throws UnreadableTextException for UTF-32, and for UTF-16 without a mark. The stream throws it where UTF-16 is
     *     damaged
     */
    public static InputStream of(String name, InputStream saved) throws IOException {
        PushbackInputStream in = new PushbackInputStream(saved, START_BYTES);
        byte[] start = in.readNBytes(START_BYTES);
        String hex = HexFormat.of().formatHex(start);
        if (hex.equals("fffe0000") || hex.equals("0000feff")) {
            throw new UnreadableTextException(name, 1, "UTF-32 (expected: UTF-8 or UTF-16; save the file as UTF-8)");
        }
        if (hex.matches("((?!00)..00){2}|(00(?!00)..){2}")) {
            throw new UnreadableTextException(
                    name, 1, "UTF-16 without a byte order mark (expected: one; or save the file as UTF-8)");
        }
        if (hex.startsWith("fffe") || hex.startsWith("feff")) {
            in.unread(start, 2, start.length - 2);
            return new Utf16Stream(name, in, hex.startsWith("fffe") ? UTF_16LE : UTF_16BE);
        }
        int mark = hex.startsWith("efbbbf") ? 3 : 0;
        in.unread(start, mark, start.length - mark);
        return in;
    }
}
