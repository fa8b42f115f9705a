package dev.torc.proxy.topology;

import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.Slots;
import dev.torc.store.hashing.WholeDatabases;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The placement in a Redis Cluster or a Torc cluster, by slots. */
public final class ClusterPlacement implements Placement {
    private final @Nullable Shard[] bySlot;
    private final List<Shard> shards;
    private final boolean isUndivided;
    private final boolean hasZone;
    private final Homes homes;
    private final @Nullable Shard channelShard;

    private ClusterPlacement(
            @Nullable Shard[] bySlot,
            List<Shard> shards,
            boolean isUndivided,
            @Nullable Shard channelShard,
            boolean hasZone,
            Homes homes) {
        this.homes = homes;
        this.hasZone = hasZone;
        this.channelShard = channelShard;
        this.isUndivided = isUndivided;
        this.bySlot = bySlot;
        this.shards = shards;
    }

    /** A range of slots, both ends included, and the nodes that serve it. */
    public record Range(int first, int last, NodeAddress primary, List<NodeAddress> replicas, NodeAddress reader) {
        public Range(int first, int last, NodeAddress primary, List<NodeAddress> replicas) {
            this(first, last, primary, replicas, primary);
        }
    }

    /** Creates a placement. Ranges with the same primary become one shard. */
    public static ClusterPlacement of(List<Range> ranges) {
        Map<NodeAddress, Shard> byPrimary = new LinkedHashMap<>();
        List<Range> sorted = new ArrayList<>(ranges);
        sorted.sort(Comparator.comparingInt(Range::first));
        @Nullable Shard[] bySlot = new Shard[Slots.COUNT];
        for (Range range : sorted) {
            if (range.first < 0 || range.last < range.first || range.last >= Slots.COUNT) {
                throw new IllegalArgumentException(
                        "slots " + range.first + " to " + range.last + " (expected: 0 to " + (Slots.COUNT - 1) + ")");
            }
            Shard shard = byPrimary.computeIfAbsent(
                    range.primary, primary -> new Shard(range.first, primary, range.replicas, range.reader));
            Arrays.fill(bySlot, range.first, range.last + 1, shard);
        }
        return new ClusterPlacement(bySlot, List.copyOf(byPrimary.values()), false, null, false, Homes.NONE);
    }

    /** Returns this placement for a cluster whose only shard accepts keys of any slots together. */
    ClusterPlacement undivided() {
        return new ClusterPlacement(bySlot, shards, true, channelShard, hasZone, homes);
    }

    /** Returns this placement for a proxy with a zone. */
    public ClusterPlacement withZone() {
        return new ClusterPlacement(bySlot, shards, isUndivided, channelShard, true, homes);
    }

    /** Returns this placement with placement rules, given as {@link Homes#text}. */
    public ClusterPlacement withRules(String rules) {
        Homes ruled = Homes.of(WholeDatabases.NONE, rules);
        return new ClusterPlacement(bySlot, shards, isUndivided, channelShard, hasZone, ruled);
    }

    @Override
    public Homes homes() {
        return homes;
    }

    @Override
    public boolean hasZone() {
        return hasZone;
    }

    /** Returns this placement with the channels at a primary, if that has slots. */
    ClusterPlacement withChannelsAt(NodeAddress primary) {
        return new ClusterPlacement(
                bySlot,
                shards,
                isUndivided,
                shards.stream()
                        .filter(shard -> shard.primary().equals(primary))
                        .findAny()
                        .orElse(null),
                hasZone,
                homes);
    }

    @Override
    public @Nullable Shard channelShard() {
        return channelShard;
    }

    @Override
    public boolean areTogether(int group, int other) {
        return group == other || isUndivided;
    }

    @Override
    public int group(long key, int length) {
        return Slots.of(key, length);
    }

    @Override
    public int group(int database, long key, int length) {
        return homes.of(database, Slots.of(key, length), key, length);
    }

    @Override
    public @Nullable Shard shard(int group) {
        return bySlot[group];
    }

    @Override
    public boolean hasGroupsOf(Placement before) {
        return before instanceof ClusterPlacement;
    }

    @Override
    public List<Shard> shards() {
        return shards;
    }

    @Override
    public boolean isCluster() {
        return true;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ClusterPlacement that
                && isUndivided == that.isUndivided
                && hasZone == that.hasZone
                && homes.equals(that.homes)
                && Objects.equals(channelShard, that.channelShard)
                && Arrays.equals(bySlot, that.bySlot);
    }

    @Override
    public int hashCode() {
        return shards.hashCode();
    }
}
