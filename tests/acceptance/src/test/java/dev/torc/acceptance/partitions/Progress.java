package dev.torc.acceptance.partitions;

import static dev.torc.acceptance.partitions.SplitCluster.APPLICATION;
import static dev.torc.acceptance.partitions.SplitCluster.NODES;
import static dev.torc.acceptance.partitions.SplitCluster.PROXY;
import static dev.torc.acceptance.partitions.SplitCluster.SHARDS;

import dev.torc.acceptance.partitions.History.Change;
import dev.torc.acceptance.partitions.History.Way;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds in a history whether each kind of client is served by each shard. */
final class Progress {
    private Progress() {}

    /** Returns the clients that have not succeeded with a command that was sent after a time. */
    static List<String> unserved(History history, long sinceNs) {
        Set<String> served = new HashSet<>();
        history.changes().stream()
                .filter(change -> change.value() != null && change.isAcknowledged() && change.sentNs() > sinceNs)
                .forEach(change -> served.add(writer(change)));
        history.reads().stream()
                .filter(read -> read.sentNs() > sinceNs)
                .forEach(read -> served.add(reader(read.way(), read.key().shard())));
        List<String> all = new ArrayList<>();
        for (int shard = 0; shard < SHARDS; shard++) {
            for (String host : List.of(NODES.getFirst(), PROXY, APPLICATION)) {
                all.add(writer(host, shard));
            }
            for (Way way : Way.values()) {
                all.add(reader(way, shard));
            }
        }
        all.removeAll(served);
        return all;
    }

    /** Returns how long after a time the last kind of client had its first write acknowledged. */
    static long untilWritesReturnedNs(History history, long sinceNs) {
        Map<String, Long> first = new HashMap<>();
        history.changes().stream()
                .filter(change -> change.value() != null && change.isAcknowledged() && change.endNs() > sinceNs)
                .forEach(change -> first.merge(writer(change), change.endNs(), Math::min));
        return Collections.max(first.values()) - sinceNs;
    }

    private static String writer(Change change) {
        return writer(change.by(), change.key().shard());
    }

    private static String writer(String host, int shard) {
        return "writes to shard " + shard + " by " + (NODES.contains(host) ? "a node" : "the " + host);
    }

    private static String reader(Way way, int shard) {
        return "reads of shard " + shard + " by " + way;
    }
}
