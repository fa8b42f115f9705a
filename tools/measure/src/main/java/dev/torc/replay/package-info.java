/**
 * {@code torc replay}: sends a workload to a server as a cache-aside client would, and reports the hit ratio.
 * {@code workload} and {@code trace} make the requests, {@link ReplayRun} sends them in order, {@link ReplayReport}
 * prints the result.
 */
@NullMarked
package dev.torc.replay;

import org.jspecify.annotations.NullMarked;
