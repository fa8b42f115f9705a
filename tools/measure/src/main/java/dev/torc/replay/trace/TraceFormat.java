package dev.torc.replay.trace;

import org.jspecify.annotations.Nullable;

/** The formats of traces that can be read. */
public enum TraceFormat {
    /** See {@link PlainLines}. */
    PLAIN,
    /** See {@link TwitterLines}. */
    TWITTER,
    /** See {@link CsvLines}. */
    CSV,
    /** See {@link ArcLines}. */
    ARC;

    /** @throws IllegalArgumentException if the name is unknown; the message lists the known ones */
    public static TraceFormat parse(String name) {
        for (TraceFormat format : values()) {
            if (format.name().equalsIgnoreCase(name)) {
                return format;
            }
        }
        throw new IllegalArgumentException("format '" + name + "' (expected: plain, twitter, csv or arc)");
    }

    /** Detects the format by a trace's first line. Returns {@link #PLAIN} if the line looks like no other. */
    static TraceFormat of(String firstLine) {
        String[] words = firstLine.strip().split("[ \t]+", -1);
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
            case PLAIN -> new PlainLines();
            case TWITTER -> new TwitterLines();
            case CSV -> new CsvLines(columns, firstLine);
            case ARC -> new ArcLines();
        };
    }
}
