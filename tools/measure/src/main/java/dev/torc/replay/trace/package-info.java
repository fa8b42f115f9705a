/**
 * Replays recorded traces as a workload. {@link TraceFile} reads lines, plain or gzip, from a file or the standard
 * input. A {@link LineParser} for each {@link TraceFormat} converts them to requests. Memory is bounded by the longest
 * line, and errors name file and line.
 */
@NullMarked
package dev.torc.replay.trace;

import org.jspecify.annotations.NullMarked;
