package dev.torc.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The content of a text file that a person has saved, with any editor and on any system. */
public final class TextFile {
    /** Files that were joined have their byte order marks at the beginnings of lines. */
    private static final Pattern MARKS = Pattern.compile("(?dm)^(?:\u00EF\u00BB\u00BF)++");

    private final String name;
    private final String bytes;

    private TextFile(String name, String bytes) {
        this.name = name;
        this.bytes = bytes;
    }

    /**
     * A line without its end.
     *
     * @param number from 1 on
     * @param latin1 a byte a character
     */
    public record Line(String file, int number, String latin1) {
        /** @throws UnreadableTextException if the line is not UTF-8 */
        public String utf8() throws UnreadableTextException {
            try {
                return UTF_8.newDecoder()
                        .decode(ByteBuffer.wrap(latin1.getBytes(ISO_8859_1)))
                        .toString();
            } catch (CharacterCodingException _) {
                throw problem("bytes of another encoding (expected: text in UTF-8)");
            }
        }

        /** Returns this line with another text, such as the part before a comment. */
        public Line with(String latin1) {
            return new Line(file, number, latin1);
        }

        /** Creates an exception that names this line's file and number. */
        public UnreadableTextException problem(String problem) {
            return new UnreadableTextException(file, number, problem);
        }
    }

    /**
     * @throws FileSystemException if the file cannot be opened
     * @throws UnreadableTextException if its content contradicts its byte order mark
     */
    public static TextFile read(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new FileSystemException(file.toString(), null, "Is a directory");
        }
        try (InputStream in = Files.newInputStream(file)) {
            return read(file.toString(), in);
        }
    }

    /** Reads a stream to its end, and leaves it open. */
    public static TextFile read(String name, InputStream in) throws IOException {
        try {
            return new TextFile(name, new String(TextStream.of(in).readAllBytes(), ISO_8859_1));
        } catch (CharacterCodingException _) {
            throw new UnreadableTextException(name, 1, TextStream.DAMAGED);
        }
    }

    /** Returns the text with the line ends that it was saved with, for a program whose digest must not change. */
    public byte[] bytes() {
        return bytes.getBytes(ISO_8859_1);
    }

    /**
     * Returns the text a byte a character, for formats whose values are bytes. Each line ends with a line feed, the
     * last one too. A carriage return alone ends a line only in a text without line feeds, since a value may have one.
     *
     * @throws UnreadableTextException if the text has a NUL byte
     */
    public String latin1() throws UnreadableTextException {
        int nul = bytes.indexOf('\0');
        if (nul >= 0) {
            throw new UnreadableTextException(
                    name, bytes.substring(0, nul + 1).lines().count(), TextStream.NUL);
        }
        String text = bytes.stripTrailing().indexOf('\n') < 0
                ? bytes.replace("\r\n", "\n").replace('\r', '\n')
                : bytes.replace("\r\n", "\n");
        text = MARKS.matcher(text).replaceAll("");
        return text.isEmpty() || text.endsWith("\n") ? text : text + "\n";
    }

    /** Returns the lines of {@link #latin1}. Here each carriage return ends a line. */
    public List<Line> lines() throws UnreadableTextException {
        List<Line> lines = new ArrayList<>();
        latin1().lines().forEach(line -> lines.add(new Line(name, lines.size() + 1, line)));
        return lines;
    }

    /**
     * Returns the {@link #lines} as characters, each with a line feed.
     *
     * @throws UnreadableTextException if a line is not UTF-8
     */
    public String utf8() throws UnreadableTextException {
        StringBuilder text = new StringBuilder();
        for (Line line : lines()) {
            text.append(line.utf8()).append('\n');
        }
        return text.toString();
    }

    /**
     * Returns the first line of a password file without the whitespace around it, or "" if the file is empty.
     *
     * @throws IOException with a message that names the file
     */
    public static String password(Path file) throws IOException {
        try {
            List<Line> lines = read(file).lines();
            return lines.isEmpty() ? "" : lines.getFirst().utf8().strip();
        } catch (FileSystemException e) {
            throw new IOException("cannot read the password file " + file, e);
        }
    }

    /** Returns the nonblank lines of a file with one password per line. */
    public static List<String> passwords(Path file) throws IOException {
        return passwordLines(file).stream().filter(line -> !line.isBlank()).toList();
    }

    /** Returns all lines of a password file, without the whitespace around them. */
    public static List<String> passwordLines(Path file) throws IOException {
        try {
            return read(file).utf8().lines().map(String::strip).toList();
        } catch (FileSystemException e) {
            throw new IOException("cannot read the password file " + file, e);
        }
    }
}
