package dev.torc.proxy.topology;

import dev.torc.memory.Memory;
import dev.torc.store.hashing.Homes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Combines several placements and chooses one by a key's prefix. Their groups are numbered one after the other. */
public final class RoutedPlacement implements Placement {
    private static final int GROUP_BITS = 16;

    /**
     * Sends keys with a prefix to a placement.
     *
     * @param target index of the placement
     */
    public record Route(String prefix, int target) {}

    /**
     * Indexes of the placements that help another one.
     *
     * @param standIn answers for keys whose server cannot be reached; -1 for none
     * @param former had the keys before and fills new servers; -1 for none
     */
    public record Help(int standIn, int former) {
        public static final Help NONE = new Help(-1, -1);
    }

    private record Prefix(byte[] bytes, int target) {}

    private final List<Placement> targets;
    private final List<Route> routes;
    private final List<Help> help;
    private final boolean hasFormer;
    private final boolean memcached;
    private final List<Prefix> prefixes;
    private final List<Shard> shards = new ArrayList<>();

    /**
     * @param targets placements that all speak the same protocol; the first has the keys without a route
     * @param help helpers of each target
     */
    public RoutedPlacement(List<Placement> targets, List<Route> routes, List<Help> help) {
        this.help = List.copyOf(help);
        this.hasFormer = help.stream().anyMatch(each -> each.former >= 0);
        this.targets = List.copyOf(targets);
        this.memcached = targets.getFirst().isMemcached();
        this.routes = List.copyOf(routes);
        this.prefixes = routes.stream()
                // sorted so that the longest prefix wins
                .sorted(Comparator.comparingInt((Route route) -> -route.prefix.length()))
                .map(route -> new Prefix(route.prefix.getBytes(StandardCharsets.UTF_8), route.target))
                .toList();
        for (int i = 0; i < targets.size(); i++) {
            for (Shard shard : targets.get(i).shards()) {
                shards.add(
                        new Shard(i << GROUP_BITS | shard.group(), shard.primary(), shard.replicas(), shard.reader()));
            }
        }
    }

    @Override
    public int group(long key, int length) {
        int target = target(key, length);
        return target << GROUP_BITS | targets.get(target).group(key, length);
    }

    @Override
    public int group(int database, long key, int length) {
        int target = target(key, length);
        return target << GROUP_BITS | targets.get(target).group(database, key, length);
    }

    @Override
    public Homes homes() {
        return targets.getFirst().homes();
    }

    @Override
    public @Nullable NodeAddress standIn(int group, long key, int length) {
        return server(help.get(group >> GROUP_BITS).standIn, key, length);
    }

    @Override
    public @Nullable NodeAddress former(int group, long key, int length) {
        return server(help.get(group >> GROUP_BITS).former, key, length);
    }

    private @Nullable NodeAddress server(int target, long key, int length) {
        if (target < 0) {
            return null;
        }
        Placement placement = targets.get(target);
        Shard shard = placement.shard(placement.group(0, key, length));
        return shard == null ? null : shard.primary();
    }

    @Override
    public boolean hasFormer() {
        return hasFormer;
    }

    private int target(long key, int length) {
        for (Prefix prefix : prefixes) {
            if (begins(key, length, prefix.bytes)) {
                return prefix.target;
            }
        }
        return 0;
    }

    private static boolean begins(long key, int length, byte[] prefix) {
        if (length < prefix.length) {
            return false;
        }
        for (int i = 0; i < prefix.length; i++) {
            if (Memory.getByte(key + i) != prefix[i]) {
                return false;
            }
        }
        return true;
    }

    @Override
    public @Nullable Shard shard(int group) {
        int target = group >> GROUP_BITS;
        return target < targets.size() ? targets.get(target).shard(group & (1 << GROUP_BITS) - 1) : null;
    }

    @Override
    public boolean hasGroupsOf(Placement before) {
        if (!(before instanceof RoutedPlacement that)
                || !routes.equals(that.routes)
                || targets.size() != that.targets.size()) {
            return false;
        }
        for (int i = 0; i < targets.size(); i++) {
            if (!targets.get(i).hasGroupsOf(that.targets.get(i))) {
                return false;
            }
        }
        return true;
    }

    @Override
    public List<Shard> shards() {
        return shards;
    }

    @Override
    public List<Shard> connected() {
        return targets.getFirst().connected();
    }

    @Override
    public boolean isCluster() {
        return targets.stream().anyMatch(Placement::isCluster);
    }

    @Override
    public boolean isGuess() {
        return targets.stream().anyMatch(Placement::isGuess);
    }

    @Override
    public boolean isMemcached() {
        return memcached;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof RoutedPlacement that
                && targets.equals(that.targets)
                && routes.equals(that.routes)
                && help.equals(that.help);
    }

    @Override
    public int hashCode() {
        return targets.hashCode();
    }

    @Override
    public @Nullable Shard channelShard() {
        return targets.getFirst().channelShard();
    }
}
