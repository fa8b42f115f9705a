/**
 * The requests of a replay. {@link Workload} is a sequence of {@link TraceRequest}s, read from a trace or generated
 * from a seed. {@link GeneratedWorkload} combines popular keys, scans, sizes and times to live. Knows no server.
 */
@NullMarked
package dev.torc.replay.workload;

import org.jspecify.annotations.NullMarked;
