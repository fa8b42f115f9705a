package dev.torc.client.node;

import dev.torc.client.node.Topology.Shard;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;

/** The server to which a request goes, and in which role. Each role has its own connection. */
record Target(Node node, boolean isReplica) {
    static Target primary(Node node) {
        return new Target(node, false);
    }

    /** Returns the shard's nearest replica that is not avoided, or else its primary. */
    static Target reader(Shard shard, Request read) {
        List<Node> serving = new ArrayList<>(shard.replicas());
        serving.removeIf(node -> !node.replica().takes(read));
        return serving.isEmpty()
                ? primary(shard.primary())
                : new Target(
                        Nearest.of(serving, node -> node.replica().distanceNanos(), ThreadLocalRandom.current()), true);
    }

    CompletableFuture<Link> link() {
        return isReplica ? node.replica().link() : node.link();
    }

    /** Whether a request can go or fail now, without waiting for the connection. */
    boolean isReady() {
        return isReplica ? node.replica().link().isDone() : node.isReady();
    }
}
