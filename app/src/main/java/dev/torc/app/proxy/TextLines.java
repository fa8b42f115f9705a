package dev.torc.app.proxy;

import dev.torc.text.TextFile;
import java.io.IOException;
import java.nio.file.FileSystemException;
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
     * Reads a file. {@code #} begins a comment at the beginning of a line, or between blanks. Comments may be in any
     * encoding.
     *
     * @throws IOException if the file cannot be read, or a line is not valid UTF-8; the message names the line
     */
    static List<Line> read(Path file) throws IOException {
        TextFile text;
        try {
            text = TextFile.read(file);
        } catch (FileSystemException e) {
            throw new IOException("cannot read the configuration file " + file, e);
        }
        List<Line> lines = new ArrayList<>();
        for (TextFile.Line line : text.lines()) {
            String content =
                    line.latin1().replaceFirst("(?s)(^\\s*#|\\s#(\\s|$)).*", "").stripTrailing();
            if (!content.isBlank()) {
                int indent = content.length() - content.stripLeading().length();
                lines.add(new Line(
                        line.number(), indent, line.with(content).utf8().strip()));
            }
        }
        return lines;
    }
}
