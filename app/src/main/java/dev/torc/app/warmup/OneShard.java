package dev.torc.app.warmup;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.CurrentView;
import dev.torc.server.ServerCluster;
import dev.torc.store.hashing.Slots;
import java.util.List;

/** A cluster whose only node has all slots. With it a stage checks the slots of keys, as a real node does. */
final class OneShard implements ServerCluster {
    private static final String NO_MANAGERS = "ERR a rehearsal has no managers";

    private final CurrentView current;

    OneShard() {
        ClusterView.Node node = new ClusterView.Node("0".repeat(40), "", "", 0, 0, "", false);
        ClusterView.Shard shard = new ClusterView.Shard("s1", 1, node, List.of(), true);
        current = new CurrentView(new ClusterView(1, node, List.of(shard), List.of(), new short[Slots.COUNT]));
    }

    @Override
    public CurrentView current() {
        return current;
    }

    @Override
    public String failOver() {
        return NO_MANAGERS;
    }

    @Override
    public String answer(Client client, String question) {
        return NO_MANAGERS;
    }

    @Override
    public void start() {}

    @Override
    public void close() {}
}
