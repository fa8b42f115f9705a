package dev.torc.replay.trace;

import dev.torc.replay.workload.TraceRequest;

/**
 * Reads lines of {@code key size ttl}, separated by blanks. The size is in bytes, the time to live in seconds, 0 for
 * none.
 */
final class PlainLines implements LineParser {
    @Override
    public TraceRequest parse(String line) {
        String[] words = line.strip().split("[ \t]+", -1);
        if (words.length != 3) {
            throw new IllegalArgumentException(words.length + " words (expected: 3: key, size, ttl)");
        }
        return TraceRequest.fetch(Fields.key(words[0]), Fields.size(words[1]), Fields.ttlSeconds(words[2]));
    }
}
