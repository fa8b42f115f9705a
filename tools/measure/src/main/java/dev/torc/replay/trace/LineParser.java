package dev.torc.replay.trace;

import dev.torc.replay.workload.TraceRequest;

/** Converts one line of a trace to a request. */
interface LineParser {
    /**
     * @param line without its end, and not blank
     * @throws IllegalArgumentException if the line is invalid; the message has the rule
     */
    TraceRequest parse(String line);

    /** Whether a trace's first line names the columns instead of a request. */
    default boolean isHeader(String firstLine) {
        return false;
    }
}
