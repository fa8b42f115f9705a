package dev.torc.replay.trace;

import dev.torc.replay.workload.TraceRequest;
import dev.torc.replay.workload.Workload;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A recorded trace. It is read as the replay proceeds. */
public final class TraceFile implements Workload {
    private final TraceLines lines;
    private @Nullable String firstLine;
    private final LineParser parser;

    /**
     * @param path {@code -} for the standard input
     * @param format null to detect it by the first line
     * @param columns of a CSV trace; null to detect them by its header
     * @throws IOException if the file cannot be opened; the message names it
     */
    public static TraceFile open(Path path, @Nullable TraceFormat format, @Nullable CsvColumns columns)
            throws IOException {
        TraceLines lines = TraceLines.open(path);
        try {
            return new TraceFile(lines, format, columns);
        } catch (IOException e) {
            lines.close();
            throw e;
        }
    }

    TraceFile(TraceLines lines, @Nullable TraceFormat format, @Nullable CsvColumns columns) throws IOException {
        this.lines = lines;
        String first = lines.next();
        if (first != null && first.matches("(?i)\"?sep=.\"?")) {
            first = lines.next(); // skips a line that tells spreadsheets the delimiter, which is detected anyway
        }
        String shown = first == null ? "" : first;
        try {
            parser = (format == null ? TraceFormat.of(shown) : format).parser(columns, shown);
        } catch (IllegalArgumentException e) {
            throw lines.malformed(String.valueOf(e.getMessage()));
        }
        firstLine = parser.isHeader(shown) ? lines.next() : first;
    }

    @Override
    public String name() {
        return lines.name();
    }

    @Override
    public @Nullable TraceRequest next() throws IOException {
        String line = firstLine != null ? firstLine : lines.next();
        firstLine = null;
        if (line == null) {
            return null;
        }
        try {
            return parser.parse(line);
        } catch (IllegalArgumentException e) {
            throw lines.malformed(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public double fraction() {
        return lines.fraction();
    }

    @Override
    public void close() throws IOException {
        lines.close();
    }
}
