package dev.torc.app.proxy;

import dev.torc.settings.EditedText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Reads the lines of a text file that was written by hand, on any system. */
final class TextLines {
    /**
     * A line without its comment and without blanks around it. Never empty.
     *
     * @param number line number, from 1 on
     * @param indent number of blanks before the text
     */
    record Line(int number, int indent, String text) {}

    private TextLines() {}

    /**
     * Reads UTF-8, or UTF-16 with a byte order mark. {@code #} begins a comment at the beginning of a line, or between
     * blanks. Comments may be in any encoding.
     *
     * @throws IOException if the file cannot be read, or a line is not valid UTF-8; the message names the line
     */
    static List<Line> read(Path file) throws IOException {
        byte[] bytes;
        try {
            bytes = Files.readAllBytes(file);
        } catch (IOException e) {
            throw new IOException("cannot read the configuration file " + file, e);
        }
        String text = EditedText.of(bytes);
        List<Line> lines = new ArrayList<>();
        int number = 0;
        for (String line : text.lines().toList()) {
            number++;
            String content = line.replaceFirst("(?s)(^\\s*#|\\s#(\\s|$)).*", "").stripTrailing();
            if (!content.isBlank()) {
                int indent = content.length() - content.stripLeading().length();
                lines.add(new Line(number, indent, utf8(content, file, number).strip()));
            }
        }
        return lines;
    }

    private static String utf8(String latin1, Path file, int number) throws IOException {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(latin1.getBytes(StandardCharsets.ISO_8859_1)))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new IOException(file + ":" + number + ": '" + latin1 + "' (expected: text in UTF-8)", e);
        }
    }
}
