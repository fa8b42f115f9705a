package dev.torc.topology.placement;

import dev.torc.text.Plural;
import dev.torc.topology.Node;
import dev.torc.topology.Places;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Puts nodes into shards so that no machine, and where possible no zone, has two copies of the same slots. */
public final class MemberPlacement {
    private static final int SAME_ZONE = 1;
    private static final int SAME_MACHINE = 100;

    private MemberPlacement() {}

    /**
     * Divides nodes among new shards. The first node of each group becomes primary. Primaries are also spread over
     * machines and zones.
     *
     * @return the nodes of each shard: one primary and up to {@code replicas} replicas, if there are enough nodes
     */
    public static List<List<Node>> form(Collection<Node> nodes, int shards, int replicas, Places places) {
        return form(nodes, null, shards, replicas, places);
    }

    /** Divides the nodes so that {@code first}, unless it is null, becomes the first shard's primary. */
    public static List<List<Node>> form(
            Collection<Node> nodes, @Nullable Node first, int shards, int replicas, Places places) {
        if (nodes.size() < shards) {
            throw new IllegalArgumentException(Plural.of(nodes.size(), "node") + " (expected: one for each of "
                    + Plural.of(shards, "shard") + ")");
        }
        List<Node> free = new ArrayList<>(nodes);
        free.sort(Comparator.comparing(Node::id));
        List<Node> primaries = new ArrayList<>();
        List<List<Node>> groups = new ArrayList<>();
        for (int shard = 0; shard < shards; shard++) {
            Node primary = shard == 0 && first != null
                    ? first
                    : best(primaries, free, places).orElseThrow();
            free.remove(primary);
            primaries.add(primary);
            groups.add(new ArrayList<>(List.of(primary)));
        }
        for (int round = 0; round < replicas; round++) {
            for (List<Node> group : groups) {
                best(group, free, places).ifPresent(node -> {
                    free.remove(node);
                    group.add(node);
                });
            }
        }
        while (improve(groups, places)) {}
        return groups;
    }

    /** Returns the node that has the least in common with the members, if there is any. */
    public static Optional<Node> best(List<Node> members, Collection<Node> candidates, Places places) {
        return candidates.stream()
                .min(Comparator.<Node>comparingInt(node -> shared(node, members, places))
                        .thenComparing(Node::id));
    }

    /** Returns how much a node has in common with others. One machine counts more than any number of zones. */
    public static int shared(Node node, List<Node> others, Places places) {
        int shared = 0;
        for (Node other : others) {
            if (!other.id().equals(node.id())) {
                shared += places.shareMachine(node, other) ? SAME_MACHINE : 0;
                shared += !node.zone().isEmpty() && other.zone().equals(node.zone()) ? SAME_ZONE : 0;
            }
        }
        return shared;
    }

    /**
     * Exchanges two replicas where that keeps two nodes of one machine out of a shard: choosing one by one may leave
     * such a pair for the last shard.
     */
    private static boolean improve(List<List<Node>> groups, Places places) {
        for (List<Node> first : groups) {
            for (int i = 1; i < first.size(); i++) {
                if (shared(first.get(i), first, places) > 0 && exchange(groups, first, i, places)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean exchange(List<List<Node>> groups, List<Node> first, int i, Places places) {
        for (List<Node> second : groups) {
            for (int j = 1; j < second.size() && !second.equals(first); j++) {
                Node a = first.get(i);
                Node b = second.get(j);
                int before = shared(a, first, places) + shared(b, second, places);
                first.set(i, b);
                second.set(j, a);
                if (shared(b, first, places) + shared(a, second, places) < before) {
                    return true;
                }
                first.set(i, a);
                second.set(j, b);
            }
        }
        return false;
    }
}
