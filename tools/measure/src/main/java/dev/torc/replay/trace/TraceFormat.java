package dev.torc.replay.trace;

import dev.torc.replay.workload.TraceRequest;
import dev.torc.terminal.UsageException;
import dev.torc.text.Plural;
import org.jspecify.annotations.Nullable;

/** The formats of traces that can be read. */
public enum TraceFormat {
    /**
     * Lines of {@code key size ttl}, separated by blanks. The size is in bytes, the time to live in seconds, 0 for
     * none.
     */
    PLAIN,
    /** See {@link TwitterLines}. */
    TWITTER,
    /** See {@link CsvLines}. */
    CSV,
    /**
     * The traces of the ARC paper: {@code start blocks ignored number}, reads of consecutive disk blocks of 512 bytes.
     * Each read is one request here, with its first block as the key. The paper counts every block as a request.
     */
    ARC;

    private static final int BLOCK_BYTES = 512;

    /** @throws UsageException if the name is unknown; the message lists the known ones */
    public static TraceFormat parse(String name) {
        for (TraceFormat format : values()) {
            if (format.name().equalsIgnoreCase(name)) {
                return format;
            }
        }
        throw new UsageException("format '" + name + "' (expected: plain, twitter, csv or arc)");
    }

    /** Detects the format by a trace's first line. Returns {@link #PLAIN} if the line looks like no other. */
    static TraceFormat of(String firstLine) {
        String[] words = words(firstLine);
        int numbers = 0;
        while (numbers < words.length && Fields.isNumber(words[words.length - 1 - numbers])) {
            numbers++;
        }
        if (words.length == 3 && numbers >= 2) {
            return PLAIN;
        }
        if (words.length == 4 && numbers == 4) {
            return ARC;
        }
        if (TwitterLines.match(firstLine)) {
            return TWITTER;
        }
        return CsvLines.match(firstLine) ? CSV : PLAIN;
    }

    LineParser parser(@Nullable CsvColumns columns, String firstLine) {
        return switch (this) {
            case PLAIN -> TraceFormat::plain;
            case TWITTER -> new TwitterLines();
            case CSV -> new CsvLines(columns, firstLine);
            case ARC -> TraceFormat::arc;
        };
    }

    private static TraceRequest plain(String line) {
        String[] words = words(line);
        if (words.length != 3) {
            throw new IllegalArgumentException(Plural.of(words.length, "word") + " (expected: 3: key, size, ttl)");
        }
        return TraceRequest.fetch(Fields.key(words[0]), Fields.size(words[1]), Fields.ttlSeconds(words[2]));
    }

    private static TraceRequest arc(String line) {
        String[] words = words(line);
        if (words.length != 4) {
            throw new IllegalArgumentException(Plural.of(words.length, "word")
                    + " (expected: 4: first block, number of blocks, an ignored one, request number)");
        }
        Fields.number("first block", words[0], Long.MAX_VALUE);
        long blocks = Fields.number("number of blocks", words[1], TraceRequest.MAX_SIZE / BLOCK_BYTES);
        return TraceRequest.fetch(words[0], (int) blocks * BLOCK_BYTES, 0);
    }

    private static String[] words(String line) {
        return line.strip().split("[ \t]+", -1);
    }
}
