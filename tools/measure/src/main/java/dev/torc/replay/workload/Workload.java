package dev.torc.replay.workload;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A sequence of requests to a cache, recorded or generated. */
public interface Workload extends AutoCloseable {
    /** Returns the workload's name for reports. */
    String name();

    /**
     * Returns the next request, or null at the end.
     *
     * @throws IOException if the source cannot be read or is malformed; the message names the place
     */
    @Nullable TraceRequest next() throws IOException;

    /** Returns the part that was played, from 0 to 1; 0 if the length is unknown. */
    double fraction();

    @Override
    default void close() throws IOException {}
}
