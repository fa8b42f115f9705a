package dev.torc.proxy.topology;

import java.util.List;

/** The placement in which one server has all keys. */
public record OneServer(Shard server) implements Placement {
    public OneServer(NodeAddress address) {
        this(new Shard(0, address, List.of()));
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
