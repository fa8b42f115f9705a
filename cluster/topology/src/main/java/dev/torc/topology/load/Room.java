package dev.torc.topology.load;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Estimates whether the shards that stay have memory for the data of those that leave. */
public final class Room {
    /** The part of its memory that a shard may fill. The rest is for slots of unequal size, and for new writes. */
    public static final double USABLE = 0.9;

    private Room() {}

    /**
     * Returns the shard that would be fullest, with the bytes that it would use, if that is more than it can hold.
     *
     * @param loads the loads of all shards
     * @param leaving ids of the shards that give their slots away
     */
    public static Optional<ShardLoad> lacking(List<ShardLoad> loads, Collection<String> leaving) {
        List<ShardLoad> staying =
                loads.stream().filter(load -> !leaving.contains(load.shard())).toList();
        double bytesPerWeight = (double) (usedBytes(loads) - usedBytes(staying))
                / staying.stream().mapToInt(ShardLoad::weight).sum();
        return staying.stream()
                .map(load -> new ShardLoad(
                        load.shard(),
                        load.weight(),
                        load.operations(),
                        load.usedBytes() + (long) (bytesPerWeight * load.weight()),
                        load.maxBytes()))
                .filter(load -> load.fullness() > USABLE)
                .max(Comparator.comparingDouble(ShardLoad::fullness));
    }

    private static long usedBytes(List<ShardLoad> loads) {
        return loads.stream().mapToLong(ShardLoad::usedBytes).sum();
    }
}
