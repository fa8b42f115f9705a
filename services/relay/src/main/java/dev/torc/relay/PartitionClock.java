package dev.torc.relay;

import java.util.HashMap;
import java.util.Map;

/** What the clocks in one partition have said so far. Each relay of the source tells the times of some shards. */
final class PartitionClock {
    private final Map<String, Long> shards = new HashMap<>();
    private long timeMs;
    private int partitions;

    void hear(Event.Clock clock) {
        shards.keySet().retainAll(clock.shards().keySet());
        clock.shards().forEach((shard, shardMs) -> shards.merge(shard, shardMs, Math::max));
        timeMs = Math.max(
                timeMs,
                shards.values().stream().mapToLong(Long::longValue).min().orElse(0));
        partitions = Math.max(partitions, clock.partitions());
    }

    /** Returns the time before which all changes of all shards lie ahead; 0 while a shard has not been heard of. */
    long timeMs() {
        return timeMs;
    }

    /** Returns the highest number of partitions to which a relay of the source has written. */
    int partitions() {
        return partitions;
    }
}
