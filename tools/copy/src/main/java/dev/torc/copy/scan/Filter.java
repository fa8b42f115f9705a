package dev.torc.copy.scan;

import dev.torc.copy.DatabaseKey;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.KeyScan;
import dev.torc.nodes.NodeClient;
import dev.torc.protocol.text.Glob;
import dev.torc.topology.Node;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Selects the keys to copy, and finds them.
 *
 * @param database null for all databases
 * @param pattern a pattern like SCAN's in Latin-1, or an empty string for all keys
 */
public record Filter(@Nullable Integer database, String pattern) {
    public static final Filter ALL = new Filter(null, "");

    /** Keys that one SCAN looks at. */
    public static final int PAGE = 1_000;

    /** Receives some keys of one database at a time. A key may come twice. */
    public interface Taker {
        void take(List<DatabaseKey> keys) throws IOException;
    }

    /** Receives keys like a {@link Taker}, but also none, and the cursor at which the scan goes on after them. */
    public interface PageTaker {
        void take(List<DatabaseKey> keys, String cursor) throws IOException;
    }

    public boolean has(DatabaseKey key) {
        return hasDatabase(key.database()) && (pattern.isEmpty() || Glob.matches(pattern, key.name(), false));
    }

    public boolean hasDatabase(int number) {
        return database == null || database == number;
    }

    /** Returns the number of keys in each selected database that has any. The pattern does not count. */
    public SortedMap<Integer, Long> databases(ClusterClient side) throws IOException {
        SortedMap<Integer, Long> keys = new TreeMap<>();
        side.atAll(NodeClient::databases).forEach(own -> own.forEach((db, count) -> keys.merge(db, count, Long::sum)));
        keys.keySet().removeIf(number -> !hasDatabase(number));
        return keys;
    }

    /** Returns the same by connections of its own, and fails at once if a server does not answer. */
    public SortedMap<Integer, Long> databases(Cluster side) throws IOException {
        try (ClusterClient client = new ClusterClient(side, Duration.ZERO)) {
            return databases(client);
        }
    }

    /** Passes on the selected keys of all primaries. */
    public void scan(ClusterClient side, Taker taker) throws IOException {
        for (int number : databases(side).keySet()) {
            side.select(number);
            side.scan(match(), PAGE, names -> {
                if (!names.isEmpty()) {
                    taker.take(keys(number, names));
                }
            });
        }
    }

    /**
     * Passes on the selected keys of one node's database. The taker may use the connection.
     *
     * @param cursor {@link KeyScan#START}, or one that a taker has got
     */
    public void scan(Node node, NodeClient client, int number, String cursor, PageTaker taker) throws IOException {
        KeyScan scan = new KeyScan(List.of(node), match(), (_, words) -> client.ask((Object[]) words)).from(0, cursor);
        while (!scan.isDone()) {
            client.use(number);
            taker.take(keys(number, scan.next(PAGE)), scan.cursor());
        }
    }

    private byte @Nullable [] match() {
        return pattern.isEmpty() ? null : pattern.getBytes(StandardCharsets.ISO_8859_1);
    }

    private static List<DatabaseKey> keys(int number, List<byte[]> names) {
        return names.stream().map(name -> DatabaseKey.of(number, name)).toList();
    }
}
