package dev.torc.replay.trace;

import dev.torc.replay.workload.Operation;
import dev.torc.replay.workload.TraceRequest;

/**
 * Reads Twitter's cache traces: {@code timestamp,key,key size,value size,client,operation,ttl}. A key may contain
 * commas, so columns are counted from both ends.
 */
final class TwitterLines implements LineParser {
    private static final int COLUMNS_AFTER_KEY = 5;

    @Override
    public TraceRequest parse(String line) {
        int keyStart = line.indexOf(',') + 1;
        int keyEnd = line.length();
        for (int i = 0; i < COLUMNS_AFTER_KEY && keyEnd > 0; i++) {
            keyEnd = line.lastIndexOf(',', keyEnd - 1);
        }
        if (keyStart == 0 || keyEnd <= keyStart) {
            throw new IllegalArgumentException(
                    "too few columns (expected: 7: timestamp, key, key size, value size, client," + " operation, ttl)");
        }
        String[] columns = line.substring(keyEnd + 1).split(",", -1);
        int size = Fields.size(columns[1]);
        String key = Fields.key(line.substring(keyStart, keyEnd));
        return new TraceRequest(operation(columns[3], size), key, size, Fields.ttlSeconds(columns[4].strip()));
    }

    private static Operation operation(String name, int size) {
        return switch (name) {
            // A missing value size means that the recorded cache missed. If the client then stored a value, a set
            // follows in the trace.
            case "get", "gets" -> size == 0 ? Operation.GET : Operation.FETCH;
            case "set", "add", "replace", "cas" -> Operation.SET;
            // These commands change an existing value. They are played as a read, since they need the value in the
            // cache.
            case "append", "prepend", "incr", "decr" -> Operation.GET;
            case "delete" -> Operation.DELETE;
            default ->
                throw new IllegalArgumentException("operation '" + name
                        + "' (expected: get, gets, set, add, replace, cas, append, prepend, delete, incr or decr)");
        };
    }

    /** Whether a line has the format of Twitter's traces. */
    static boolean match(String line) {
        try {
            new TwitterLines().parse(line);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
