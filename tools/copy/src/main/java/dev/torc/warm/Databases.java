package dev.torc.warm;

import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The databases that have keys.
 *
 * @param numbers the databases' numbers
 * @param keys number of keys in all of them
 */
record Databases(List<Integer> numbers, long keys) {
    /**
     * Asks the nodes for their databases.
     *
     * @param only the one database to look at; null for all
     */
    static Databases of(NodeAccess access, List<Node> nodes, @Nullable Integer only) throws IOException {
        TreeSet<Integer> numbers = new TreeSet<>();
        long keys = 0;
        for (Node node : nodes) {
            try (NodeClient client = access.connect(node)) {
                for (Map.Entry<Integer, Long> database : client.databases().entrySet()) {
                    if (only == null || only.equals(database.getKey())) {
                        numbers.add(database.getKey());
                        keys += database.getValue();
                    }
                }
            }
        }
        return new Databases(List.copyOf(numbers), keys);
    }
}
