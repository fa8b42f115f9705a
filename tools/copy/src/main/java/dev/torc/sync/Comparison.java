package dev.torc.sync;

import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.Owners;
import dev.torc.store.Slots;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Compares all keys of two sides. Changes may still be on their way, so different keys are compared again. Only keys
 * that differ each time count.
 */
final class Comparison implements AutoCloseable {
    private static final int AT_ONCE = 100;
    private static final int AGAIN = 3;
    private static final long PAUSE_MS = 500;

    /** Maximum number of keys that are compared again. More keys are only counted. */
    private static final int AGAIN_MAX = 100_000;

    /**
     * The result of a comparison.
     *
     * @param keys number of compared keys
     * @param differences descriptions by key, for the first {@value #AGAIN_MAX} different keys
     * @param more number of further keys that differ
     */
    record Result(long keys, Map<DatabaseKey, String> differences, long more) {}

    /** One side, with a connection to each of its nodes. */
    private static final class Opened {
        private final NodeAccess access;
        private final Owners.Table owners;
        private final Map<Node, NodeClient> clients = new HashMap<>();
        private final Map<Node, ValueReader> readers = new HashMap<>();

        Opened(Sides.Side side) throws IOException {
            access = side.access();
            owners = side.owners().now();
        }

        ValueReader reader(Node node) throws IOException {
            ValueReader reader = readers.get(node);
            if (reader == null) {
                NodeClient client = access.connect(node);
                clients.put(node, client);
                reader = new ValueReader(client);
                readers.put(node, reader);
            }
            return reader;
        }

        boolean isExact() {
            return readers.values().stream().allMatch(ValueReader::isExact);
        }

        /** @param keys keys of one database */
        Map<DatabaseKey, Value> read(List<DatabaseKey> keys) throws IOException {
            Map<Node, List<DatabaseKey>> byNode = new LinkedHashMap<>();
            for (DatabaseKey key : keys) {
                byNode.computeIfAbsent(owners.primary(Slots.of(key.bytes())), _ -> new ArrayList<>())
                        .add(key);
            }
            Map<DatabaseKey, Value> values = new HashMap<>();
            for (Map.Entry<Node, List<DatabaseKey>> entry : byNode.entrySet()) {
                List<Value> read = reader(entry.getKey()).read(entry.getValue());
                for (int i = 0; i < read.size(); i++) {
                    values.put(entry.getValue().get(i), read.get(i));
                }
            }
            return values;
        }
    }

    private final Sides.Side fromSide;
    private final Sides.Side toSide;
    private final Opened from;
    private final Opened to;
    private final Filter filter;
    private final LongConsumer look;
    private long keys;
    private long more;

    /** @param look gets the number of keys that were compared so far */
    Comparison(Sides.Side fromSide, Sides.Side toSide, Filter filter, LongConsumer look) throws IOException {
        this.fromSide = fromSide;
        this.toSide = toSide;
        this.from = new Opened(fromSide);
        this.to = new Opened(toSide);
        this.filter = filter;
        this.look = look;
    }

    /** Compares some random keys of each of the source's nodes. */
    Result sample(int count) throws IOException {
        Map<DatabaseKey, String> differences = new LinkedHashMap<>();
        for (Node node : fromSide.owners().primaries()) {
            try (NodeClient client = fromSide.access().connect(node)) {
                for (int database : client.databases().keySet()) {
                    List<DatabaseKey> some = KeyScan.sample(client, database, filter, count);
                    keys += some.size();
                    compare(some, differences);
                }
            }
        }
        return new Result(keys, differences, more);
    }

    Result run() throws IOException {
        Map<DatabaseKey, String> differences = new LinkedHashMap<>();
        scan(fromSide, true, differences);
        scan(toSide, false, differences);
        for (int i = 0; i < AGAIN && !differences.isEmpty(); i++) {
            Pace.pause(PAUSE_MS);
            Map<Integer, List<DatabaseKey>> byDatabase = new TreeMap<>();
            differences
                    .keySet()
                    .forEach(key -> byDatabase
                            .computeIfAbsent(key.database(), _ -> new ArrayList<>())
                            .add(key));
            differences.clear();
            for (List<DatabaseKey> some : byDatabase.values()) {
                compare(some, differences);
            }
        }
        return new Result(keys, differences, more);
    }

    /** @param all false to look only for keys that the source lacks, because all others have been compared */
    private void scan(Sides.Side side, boolean all, Map<DatabaseKey, String> differences) throws IOException {
        for (Node node : side.owners().primaries()) {
            try (NodeClient client = side.access().connect(node)) {
                KeyScan.run(client, filter, page -> {
                    if (all) {
                        keys += page.size();
                        compare(page, differences);
                    } else {
                        Map<DatabaseKey, Value> sources = from.read(page);
                        compare(
                                page.stream()
                                        .filter(key -> isMissing(sources.get(key)))
                                        .toList(),
                                differences);
                    }
                    look.accept(keys);
                });
            }
        }
    }

    private static boolean isMissing(@Nullable Value value) {
        return value == null || value.type().equals("none");
    }

    /** @param all keys of one database */
    private void compare(List<DatabaseKey> all, Map<DatabaseKey, String> differences) throws IOException {
        for (int i = 0; i < all.size(); i += AT_ONCE) {
            List<DatabaseKey> some = all.subList(i, Math.min(all.size(), i + AT_ONCE));
            Map<DatabaseKey, Value> here = from.read(some);
            Map<DatabaseKey, Value> there = to.read(some);
            for (DatabaseKey key : some) {
                Value one = here.get(key);
                Value other = there.get(key);
                String difference =
                        one == null || other == null ? "" : one.differenceTo(other, from.isExact() && to.isExact());
                if (!difference.isEmpty() && differences.size() < AGAIN_MAX) {
                    differences.put(key, difference);
                } else if (!difference.isEmpty()) {
                    more++;
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        for (Opened side : List.of(from, to)) {
            for (NodeClient client : side.clients.values()) {
                client.close();
            }
        }
    }
}
