package dev.torc.replay.trace;

import dev.torc.text.TextStream;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/** Reads the lines of a text, which may be compressed with gzip. Each byte of a line is one character (Latin-1). */
final class TraceLines implements AutoCloseable {
    private static final int MAX_LINE_BYTES = 32 * 1024;
    private static final int BUFFER_BYTES = 64 * 1024;
    private static final int GZIP_MAGIC = 0x1f8b;
    private static final int ZSTD_MAGIC = 0x28b5;

    private final String name;
    private final long fileBytes;
    private final CountingStream file;
    private final InputStream text;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private final byte[] line = new byte[MAX_LINE_BYTES];
    private int at;
    private int end;
    private long number;
    private boolean afterReturn;

    /** @throws IOException if the file cannot be opened; the message names it */
    static TraceLines open(Path path) throws IOException {
        if (path.toString().equals("-")) {
            return new TraceLines("standard input", System.in, 0);
        }
        if (!Files.isReadable(path) || Files.isDirectory(path)) {
            throw new IOException(path + ": no readable file");
        }
        return new TraceLines(path.toString(), Files.newInputStream(path), Files.size(path));
    }

    /** @param fileBytes 0 if unknown */
    TraceLines(String name, InputStream in, long fileBytes) throws IOException {
        this.name = name;
        this.fileBytes = fileBytes;
        file = new CountingStream(in);
        try {
            text = TextStream.of(decompressed(new BufferedInputStream(file, BUFFER_BYTES)));
        } catch (IOException e) {
            file.close();
            throw damaged(e);
        }
    }

    private InputStream decompressed(BufferedInputStream in) throws IOException {
        in.mark(2);
        int magic = in.read() << 8 | in.read();
        in.reset();
        if (magic == ZSTD_MAGIC) {
            throw malformed("zstd data (expected: plain text or gzip; try: zstd -dc FILE | torc replay -)");
        }
        return magic == GZIP_MAGIC ? new GZIPInputStream(in, BUFFER_BYTES) : in;
    }

    private IOException damaged(IOException e) {
        if (e instanceof CharacterCodingException) {
            return malformed(TextStream.DAMAGED);
        }
        return e instanceof EOFException || e instanceof ZipException
                ? malformed("damaged gzip data: " + e.getMessage() + " (expected: a complete file)")
                : e;
    }

    String name() {
        return name;
    }

    /** Returns the next line that is not blank, without its end. Null at the end of the text. */
    @Nullable String next() throws IOException {
        while (true) {
            int length = readLine();
            if (length < 0) {
                return null;
            }
            String read = new String(line, 0, length, StandardCharsets.ISO_8859_1);
            if (number == 1 && read.indexOf('\0') >= 0) {
                throw malformed(TextStream.NUL);
            }
            if (hasContent(read)) {
                return read;
            }
        }
    }

    /** Whether a line has more than blanks and delimiters. Spreadsheets write an empty row as its delimiters. */
    private static boolean hasContent(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (!Character.isWhitespace(c) && c != ',' && c != ';') {
                return true;
            }
        }
        return false;
    }

    /** Copies a line to {@code line}, without its end. Returns the line's length, or -1 at the end of the text. */
    private int readLine() throws IOException {
        number++;
        int length = 0;
        while (true) {
            if (at == end && !fill()) {
                return length == 0 ? -1 : length;
            }
            byte b = buffer[at++];
            boolean endsLineBefore = afterReturn && b == '\n';
            afterReturn = b == '\r';
            if (endsLineBefore) {
                continue;
            }
            if (b == '\n' || b == '\r') {
                return length;
            }
            if (length == MAX_LINE_BYTES) {
                throw malformed("a long line (expected: at most " + MAX_LINE_BYTES + " bytes)");
            }
            line[length++] = b;
        }
    }

    private boolean fill() throws IOException {
        at = 0;
        end = 0;
        try {
            end = Math.max(0, text.read(buffer));
        } catch (IOException e) {
            throw damaged(e);
        }
        return end > 0;
    }

    /** Creates an exception that names the current line. The message quotes it a byte a character. */
    TraceFormatException malformed(String message) {
        return new TraceFormatException(
                name, number, new String(message.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8));
    }

    /** Returns how much of the file has been read, from 0 to 1, or 0 if its length is unknown. */
    double fraction() {
        return fileBytes == 0 ? 0 : (double) file.count / fileBytes;
    }

    @Override
    public void close() throws IOException {
        text.close();
    }

    /**
     * Counts the bytes read from the file. They show the progress, since the length of the uncompressed text is
     * unknown.
     */
    private static final class CountingStream extends FilterInputStream {
        private long count;

        CountingStream(InputStream in) {
            super(in);
        }

        @Override
        public int read() throws IOException {
            int b = in.read();
            count += b < 0 ? 0 : 1;
            return b;
        }

        @Override
        public int read(byte[] to, int offset, int length) throws IOException {
            int n = in.read(to, offset, length);
            count += Math.max(0, n);
            return n;
        }
    }
}
