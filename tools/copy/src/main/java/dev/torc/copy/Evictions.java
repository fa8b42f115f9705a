package dev.torc.copy;

import dev.torc.nodes.ClusterClient;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** Counts the keys that a target evicts. No reply to a write shows them. */
public final class Evictions {
    private final Map<String, Long> byNode = new HashMap<>();
    private long evicted;

    /** Returns how many keys the primaries have evicted since the first call. */
    public long count(ClusterClient target) throws IOException {
        target.atAll(node -> {
            long now = Info.of(node, "stats").number("evicted_keys");
            Long before = byNode.put(node.address(), now);
            evicted += before == null ? 0 : Math.max(0, now - before);
            return now;
        });
        return evicted;
    }
}
