package dev.torc.console.live;

import dev.torc.console.http.Bytes;
import dev.torc.protocol.client.RespValue;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * An entry of TORC HOTKEYS or TORC BIGKEYS.
 *
 * @param name as JSON, see {@link Bytes}
 */
record RankedKey(Object name, long database, Node node, long figure) {
    private static final Comparator<RankedKey> HIGHEST_FIRST =
            Comparator.comparingLong(RankedKey::figure).reversed();

    /** Returns the keys of a reply, each with one of its fields; none for an error. */
    static List<RankedKey> all(Node node, RespValue reply, String field) throws IOException {
        List<RankedKey> keys = new ArrayList<>();
        for (RespValue entry : reply.isError() ? List.<RespValue>of() : reply.items()) {
            if (entry.get("key") instanceof RespValue key
                    && entry.get("db") instanceof RespValue database
                    && entry.get(field) instanceof RespValue figure) {
                keys.add(new RankedKey(Bytes.toJson(key), database.integer(), node, figure.integer()));
            }
        }
        return keys;
    }

    /** Adds up each key's figures at several nodes, the highest sum first. A sum names the node with most of it. */
    static List<RankedKey> sums(Stream<RankedKey> keys) {
        Map<List<Object>, RankedKey> sums = new LinkedHashMap<>();
        keys.sorted(HIGHEST_FIRST).forEach(key -> sums.merge(List.of(key.name, key.database), key, RankedKey::plus));
        return sums.values().stream().sorted(HIGHEST_FIRST).toList();
    }

    private RankedKey plus(RankedKey other) {
        return new RankedKey(name, database, node, figure + other.figure);
    }

    /** @param field the name of the figure */
    Map<String, Object> toMap(String field) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("key", name);
        data.put("db", database);
        data.put(field, figure);
        data.put("node", node.address());
        return data;
    }
}
