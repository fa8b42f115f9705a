package dev.torc.acceptance.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.RespReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Indexes of all hashes and of all JSON documents. After a path, a search must find the keys that a scan finds. */
final class Searches {
    /**
     * An index, and a query that matches the keys that were edited.
     *
     * @param read a command that shows the indexed field of a key
     * @param matches whether the query matches a key with this reply to {@code read}
     */
    private record Index(String type, String definition, String query, String read, Predicate<String> matches) {
        String name() {
            return "all_" + type;
        }
    }

    private static final List<Index> ALL = List.of(
            new Index("hash", "SCHEMA e1 TAG", "@e1:{new}", "HGET $ e1", "new"::equals),
            new Index(
                    "ReJSON-RL",
                    "ON JSON SCHEMA $.n AS n NUMERIC",
                    "@n:[(-9000000000 +inf]",
                    "JSON.GET $ .n",
                    n -> !n.equals("-9000000000")));

    private Searches() {}

    static void createIndexes(Server server) {
        server.expect("SELECT 0");
        for (Index index : ALL) {
            List<RespReply> names = server.expect("FT._LIST").items();
            if (names.stream().noneMatch(name -> name.text().equals(index.name()))) {
                server.expect("FT.CREATE " + index.name() + " " + index.definition);
            }
        }
    }

    /** Returns a line for each search whose keys are not those of the scan. */
    static List<String> differences(Server server) {
        List<String> differences = new ArrayList<>();
        for (Index index : ALL) {
            // Reading a value brings it back from the SSD, so the searches come first.
            Set<String> found = search(server, index, "*");
            Set<String> foundEdited = search(server, index, index.query);
            List<String> keys = server.keys("TYPE " + index.type).stream()
                    .filter(key -> key.startsWith("0 "))
                    .map(key -> key.substring("0 ".length()))
                    .toList();
            assertThat(keys).as("keys of the type " + index.type).isNotEmpty();
            compare(index.name() + " *", found, keys, differences);
            compare(index.name() + " " + index.query, foundEdited, matching(server, index, keys), differences);
        }
        return differences;
    }

    private static Set<String> search(Server server, Index index, String query) {
        RespReply reply = server.expect(
                "SELECT 0; FT.SEARCH " + index.name() + " '" + query + "' NOCONTENT LIMIT 0 10000 TIMEOUT 0");
        return new TreeSet<>(reply.items().stream().skip(1).map(RespReply::text).toList());
    }

    private static List<String> matching(Server server, Index index, List<String> keys) {
        Step read = Step.of("SELECT 0; " + index.read);
        return keys.stream()
                .filter(key ->
                        index.matches.test(server.expect(read.named(key, "")).text()))
                .toList();
    }

    private static void compare(String search, Set<String> found, List<String> keys, List<String> differences) {
        List<String> missed = keys.stream().filter(key -> !found.contains(key)).toList();
        List<String> extra = found.stream().filter(key -> !keys.contains(key)).toList();
        if (!missed.isEmpty() || !extra.isEmpty()) {
            differences.add(search + " misses " + missed + ", and wrongly finds " + extra);
        }
    }
}
