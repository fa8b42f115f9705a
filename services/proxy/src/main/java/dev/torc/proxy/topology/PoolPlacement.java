package dev.torc.proxy.topology;

import dev.torc.memory.Memory;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The placement in a pool of independent servers. A {@link Distribution} assigns keys to servers, and each server is a
 * group.
 */
public final class PoolPlacement implements Placement {
    private final List<PoolServer> servers;
    private final KeyHash hash;
    private final String tag;
    private final boolean memcached;
    private final Distribution distribution;
    private final IntUnaryOperator serverOfHash;
    private final List<Shard> shards = new ArrayList<>();

    /**
     * Creates a pool of servers.
     *
     * @param tag two characters; if a key has both, only the text between them is hashed. Empty to hash whole keys
     * @param memcached whether the servers speak memcached's protocol
     */
    public PoolPlacement(List<PoolServer> servers, KeyHash hash, String tag, boolean memcached) {
        this(servers, hash, Distribution.KETAMA, tag, memcached);
    }

    public PoolPlacement(
            List<PoolServer> servers, KeyHash hash, Distribution distribution, String tag, boolean memcached) {
        if (servers.isEmpty() || tag.length() != 0 && tag.length() != 2) {
            throw new IllegalArgumentException(
                    "pool (expected: at least one server, and a hash tag of two characters)");
        }
        this.servers = List.copyOf(servers);
        this.hash = hash;
        this.tag = tag;
        this.memcached = memcached;
        this.distribution = distribution;
        this.serverOfHash = distribution.over(servers);
        for (int i = 0; i < servers.size(); i++) {
            NodeAddress address = servers.get(i).address();
            address.lookUp();
            shards.add(new Shard(i, address, List.of()));
        }
    }

    /** Returns the pool of the other servers, or this pool if none would be left. */
    PoolPlacement without(Set<NodeAddress> ejected) {
        List<PoolServer> left = servers.stream()
                .filter(server -> !ejected.contains(server.address()))
                .toList();
        return left.isEmpty() || left.equals(servers)
                ? this
                : new PoolPlacement(left, hash, distribution, tag, memcached);
    }

    @Override
    public int group(long key, int length) {
        long from = key;
        int hashed = length;
        if (!tag.isEmpty()) {
            int open = find(key, 0, length, tag.charAt(0));
            int close = open < 0 ? -1 : find(key, open + 1, length, tag.charAt(1));
            if (close > open + 1) {
                from = key + open + 1;
                hashed = close - open - 1;
            }
        }
        return serverOfHash.applyAsInt(hashed == 0 ? 0 : hash.of(from, hashed));
    }

    private static int find(long key, int from, int length, char wanted) {
        for (int i = from; i < length; i++) {
            if (Memory.getByte(key + i) == wanted) {
                return i;
            }
        }
        return -1;
    }

    @Override
    public @Nullable Shard shard(int group) {
        return group < shards.size() ? shards.get(group) : null; // the group may be of a former, larger pool
    }

    @Override
    public List<Shard> shards() {
        return shards;
    }

    @Override
    public boolean isCluster() {
        return false;
    }

    @Override
    public boolean isMemcached() {
        return memcached;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof PoolPlacement that
                && servers.equals(that.servers)
                && hash == that.hash
                && distribution == that.distribution
                && tag.equals(that.tag)
                && memcached == that.memcached;
    }

    @Override
    public int hashCode() {
        return servers.hashCode();
    }
}
