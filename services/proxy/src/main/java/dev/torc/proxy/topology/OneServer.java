package dev.torc.proxy.topology;

import java.util.List;

/** The placement in which one server has all keys. */
public record OneServer(Shard server, boolean isGuess) implements Placement {
    public OneServer(Shard server) {
        this(server, false);
    }

    public OneServer(NodeAddress address) {
        this(new Shard(0, address, List.of()));
    }

    static OneServer guess(NodeAddress address) {
        return new OneServer(new Shard(0, address, List.of()), true);
    }

    @Override
    public int group(long key, int length) {
        return 0;
    }

    @Override
    public Shard shard(int group) {
        return server;
    }

    @Override
    public boolean hasGroupsOf(Placement before) {
        return before instanceof OneServer;
    }

    @Override
    public List<Shard> shards() {
        return List.of(server);
    }

    @Override
    public boolean hasUsers() {
        return true;
    }

    @Override
    public boolean isCluster() {
        return false;
    }
}
