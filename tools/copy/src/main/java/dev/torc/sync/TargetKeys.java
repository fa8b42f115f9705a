package dev.torc.sync;

import dev.torc.nodes.AskedOwners;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.store.Slots;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;

/**
 * The keys of a target that come from one source.
 *
 * @param slots slots of the source, or all slots if it is the only one
 */
record TargetKeys(NodeAccess access, AskedOwners owners, Filter filter, IntPredicate slots) {
    /** Adds all of these keys to a set. */
    void addAll(Set<DatabaseKey> to) throws IOException {
        for (Node node : owners.primaries()) {
            try (NodeClient client = access.connect(node)) {
                KeyScan.run(client, filter, keys -> own(keys).forEach(to::add));
            }
        }
    }

    /**
     * Checks that the source is not empty while the target has keys.
     *
     * @throws EmptySourceException if it is
     */
    void requireKeysAt(NodeClient source) throws IOException {
        if (!source.databases().keySet().isEmpty()) {
            return;
        }
        long[] count = new long[1];
        for (Node node : owners.primaries()) {
            try (NodeClient client = access.connect(node)) {
                KeyScan.run(client, filter, keys -> count[0] += own(keys).size());
            }
        }
        if (count[0] > 0) {
            throw new EmptySourceException(source.address(), count[0]);
        }
    }

    /** Returns the databases of the target that have keys. */
    Set<Integer> databases() throws IOException {
        Set<Integer> databases = new TreeSet<>();
        for (Node node : owners.primaries()) {
            try (NodeClient client = access.connect(node)) {
                databases.addAll(client.databases().keySet());
            }
        }
        return databases;
    }

    /** Adds the target's keys that the source no longer has. */
    void addLeftovers(NodeClient source, Set<DatabaseKey> to) throws IOException {
        byte[] exists = Target.ascii("EXISTS");
        for (Node node : owners.primaries()) {
            try (NodeClient client = access.connect(node)) {
                KeyScan.run(client, filter, keys -> {
                    List<DatabaseKey> own = own(keys);
                    source.select(keys.getFirst().database());
                    for (DatabaseKey key : own) {
                        source.send(exists, key.bytes());
                    }
                    for (DatabaseKey key : own) {
                        if (source.answer().integer() == 0) {
                            to.add(key);
                        }
                    }
                });
            }
        }
        source.select(0);
    }

    private List<DatabaseKey> own(List<DatabaseKey> keys) {
        return keys.stream().filter(key -> slots.test(Slots.of(key.bytes()))).toList();
    }
}
