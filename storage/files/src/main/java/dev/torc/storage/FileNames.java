package dev.torc.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/**
 * Converts file names between settings and the JDK. The system sees a name as bytes, and a setting holds one character
 * for each byte. The JDK has text, which is encoded in UTF-8 for the system.
 */
public final class FileNames {
    private FileNames() {}

    /**
     * Returns the path that a setting names.
     *
     * @param first the setting's value
     * @param names names below it
     * @throws IOException if the JDK cannot express the path: it is not UTF-8, has a NUL, or has characters that the
     *     locale lacks
     */
    public static Path path(String first, String... names) throws IOException {
        try {
            Path path = Path.of(text(first));
            for (String name : names) {
                path = path.resolve(text(name));
            }
            return path;
        } catch (InvalidPathException e) {
            throw new IOException("file name '" + e.getInput() + "', " + e.getReason(), e);
        }
    }

    /**
     * Decodes a setting's value to text.
     *
     * @throws IOException if the value is not UTF-8
     */
    public static String text(String value) throws IOException {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(value.getBytes(StandardCharsets.ISO_8859_1)))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new IOException("file name '" + value + "' (expected: UTF-8)", e);
        }
    }

    /** Returns the setting's value that names {@code path}. */
    public static String value(Path path) {
        return value(path.toString());
    }

    /** Returns the setting's value for a path that the system gave as text. */
    public static String value(String path) {
        return new String(path.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }
}
