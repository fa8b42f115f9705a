package dev.torc.replay.workload;

/**
 * One request of a workload.
 *
 * @param key one character for each byte (Latin-1)
 * @param size of the value, in bytes
 * @param ttlSeconds 0 for a value that does not expire
 */
public record TraceRequest(Operation operation, String key, int size, long ttlSeconds) {
    /** Largest value in bytes that servers accept by default. */
    public static final int MAX_SIZE = 512 << 20;

    /** Creates a request of a cache-aside client: GET, and SET after a miss. */
    public static TraceRequest fetch(String key, int size, long ttlSeconds) {
        return new TraceRequest(Operation.FETCH, key, size, ttlSeconds);
    }
}
