package dev.torc.console.keys;

import static dev.torc.nodes.NodeClient.words;

import dev.torc.console.http.Bytes;
import dev.torc.console.users.Commands;
import dev.torc.nodes.KeyScan;
import dev.torc.protocol.client.RespValue;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Finds keys whose names match a pattern, a page at a time, with what a list shows of each.
 *
 * @param type as TYPE names it; null for keys of any type
 */
record KeySearch(Commands commands, @Nullable String type) {
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(2);

    /** Keys looked at together, where few may match. */
    private static final int LOOKED_AT = 1_000;

    /**
     * Returns {@code keys}, each with type, time to live and bytes, and {@code next} if there may be more. A page may
     * be empty while others are not: the search ends after two seconds.
     */
    Map<String, Object> find(byte[] pattern, String from, int count) throws IOException {
        // A position is SHARD-CURSOR. Anything else begins a new search.
        String[] position = (from.matches("[0-9]{1,4}-[0-9]{1,20}") ? from : "0-0").split("-", 2);
        KeyScan walk =
                new KeyScan(commands.primaries(), pattern, this::scan).from(Integer.parseInt(position[0]), position[1]);
        long deadline = System.nanoTime() + PATIENCE_NS;
        int step = type == null && pattern.length == 1 && pattern[0] == '*' ? count : Math.max(count, LOOKED_AT);
        List<Object> found = new ArrayList<>();
        while (!walk.isDone() && found.size() < count && System.nanoTime() < deadline) {
            Node node = walk.node();
            describe(node, walk.next(step), found);
        }
        Map<String, Object> page = new LinkedHashMap<>();
        page.put("keys", found);
        if (!walk.isDone()) {
            page.put("next", walk.index() + "-" + walk.cursor());
        }
        return page;
    }

    /** Describes those of some keys that exist, and that the user may see. */
    List<Map<String, Object>> named(List<byte[]> names) throws IOException {
        List<Map<String, Object>> found = new ArrayList<>();
        for (byte[] name : names) {
            Map<String, Object> key =
                    description(name, unhidden(commands, name, commands.together(name, questions(name))));
            if (key.get("type") instanceof String actual
                    && !actual.equals("none")
                    && (type == null || type.equalsIgnoreCase(actual))) {
                found.add(key);
            }
        }
        return found;
    }

    private RespValue scan(Node node, byte[]... scan) throws IOException {
        List<byte[]> all = new ArrayList<>(List.of(scan));
        if (type != null) {
            all.addAll(List.of(words("TYPE", type)));
        }
        return commands.runAt(node, all.toArray(byte[][]::new));
    }

    private void describe(Node node, List<byte[]> keys, List<Object> into) throws IOException {
        List<byte[][]> questions = new ArrayList<>();
        keys.forEach(key -> questions.addAll(questions(key)));
        List<RespValue> answers = commands.at(node, questions);
        for (int i = 0; i < keys.size(); i++) {
            into.add(description(keys.get(i), unhidden(commands, keys.get(i), answers.subList(3 * i, 3 * i + 3))));
        }
    }

    /**
     * Corrects the answers to a key's {@link #questions}: outside a transaction, the shield hides a key during its
     * refresh.
     */
    static List<RespValue> unhidden(Commands commands, byte[] key, List<RespValue> answers) throws IOException {
        RespValue bytes = answers.get(2);
        if (!answers.getFirst().text().equals("none") || bytes.isError() || bytes.isNull()) {
            return answers;
        }
        RespValue exact = commands.atOnce(key, false, questions(key)).getLast();
        return exact.isError() ? answers : exact.items();
    }

    static List<byte[][]> questions(byte[] key) {
        return List.of(words("TYPE", key), words("PTTL", key), words("MEMORY", "USAGE", key));
    }

    /** Takes the answers to a key's {@link #questions}. What the user may not ask is left out. */
    static Map<String, Object> description(byte[] name, List<RespValue> answers) throws IOException {
        RespValue type = answers.get(0);
        RespValue ttl = answers.get(1);
        RespValue bytes = answers.get(2);
        Map<String, Object> key = new LinkedHashMap<>();
        key.put("key", Bytes.toJson(name));
        if (!type.isError()) {
            key.put("type", type.text());
        }
        if (!ttl.isError() && ttl.integer() >= 0) {
            key.put("ttl", ttl.integer() / 1000.0);
        }
        if (!bytes.isError() && !bytes.isNull()) {
            key.put("bytes", bytes.integer());
        }
        return key;
    }
}
