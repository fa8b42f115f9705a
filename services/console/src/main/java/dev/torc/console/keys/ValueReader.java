package dev.torc.console.keys;

import static dev.torc.console.users.Commands.checked;
import static dev.torc.nodes.NodeClient.words;

import dev.torc.console.http.Bytes;
import dev.torc.console.http.Problem;
import dev.torc.console.users.Commands;
import dev.torc.protocol.client.RespValue;
import dev.torc.store.types.ExpiringHashType;
import dev.torc.store.types.HashType;
import dev.torc.store.types.JsonType;
import dev.torc.store.types.ListType;
import dev.torc.store.types.OpaqueType;
import dev.torc.store.types.SetType;
import dev.torc.store.types.SortedSetType;
import dev.torc.store.types.StreamType;
import dev.torc.store.types.StringType;
import dev.torc.store.types.ValueType;
import dev.torc.terminal.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads a key as JSON.
 *
 * <pre>
 * string   "text"
 * list     ["a", "b"]
 * set      ["a", "b"]
 * hash     {"field": "value"}, or [["field", "value"]] if a field is not text
 * zset     [{"member": "a", "score": 1.5}]
 * stream   [{"id": "1-0", "fields": [["field", "value"]]}]
 * document "{\"a\":1}", see {@link Documents}
 * </pre>
 *
 * <p>A large collection comes in pages: {@code next} is the {@code from} of the next one.
 */
final class ValueReader {
    /** A longer string or document is cut, as nobody reads it on a page. */
    static final int TEXT_MAX = 1 << 20;

    private final Commands commands;
    private final byte[] key;
    private final @Nullable String from;
    private final int count;
    private final @Nullable String path;
    private final Map<String, Object> data = new LinkedHashMap<>();

    /**
     * @param from where the page begins, as the page before said; null for the first
     * @param count about how many elements
     * @param path selects parts of a document; null for all of it
     */
    ValueReader(Commands commands, byte[] key, @Nullable String from, int count, @Nullable String path) {
        this.commands = commands;
        this.key = key;
        this.from = from;
        this.count = count;
        this.path = path;
    }

    /**
     * Returns the key's type, time to live and value.
     *
     * @throws Problem if there is no such key
     */
    Map<String, Object> read() throws IOException {
        List<byte[][]> questions = new ArrayList<>(KeySearch.questions(key));
        questions.add(words("TORC", "TAGS", key));
        List<RespValue> replies = commands.together(key, questions);
        List<RespValue> about = KeySearch.unhidden(commands, key, replies);
        String type = checked(about.get(0)).text();
        if (type.equals("none")) {
            throw new Problem(Problem.NOT_FOUND, "there is no such key");
        }
        if (path != null && !type.equals(JsonType.TYPE.name())) {
            throw new Problem(Problem.CONFLICT, "the key's type is " + type + " (expected: a document, or no path)");
        }
        checked(about.get(1)); // a key without "ttl" would seem to have no end
        data.putAll(KeySearch.description(key, about));
        if (!replies.getLast().isError()) {
            data.put("tags", replies.getLast().integer());
        }
        switch (ValueType.named(type)) {
            case StringType _ -> string();
            case ListType _ -> list();
            case SetType _ -> set();
            case HashType _, ExpiringHashType _ -> hash();
            case SortedSetType _ -> sortedSet();
            case StreamType _ -> stream();
            case JsonType _ -> data.putAll(new Documents(commands, key, path).read());
            case OpaqueType opaque -> data.put("description", opaque.description());
            case null -> {} // a module's type, which has no value that others can read
        }
        return data;
    }

    private void string() throws IOException {
        long length = length("STRLEN");
        RespValue value = commands.look(key, length > TEXT_MAX ? TEXT_MAX - 1 : -1);
        if (length > TEXT_MAX && value.bytes() instanceof byte[] start) {
            data.put("value", beginning(start));
            data.put("cut", true);
        } else {
            data.put("value", Bytes.toJson(value));
        }
    }

    /** Returns the start of a string as JSON. Text stays text even if the cut splits a character of up to 4 bytes. */
    private static Object beginning(byte[] start) {
        for (int dropped = 0; dropped < Math.min(4, start.length); dropped++) {
            if (Bytes.text(Arrays.copyOf(start, start.length - dropped)) instanceof String text) {
                return text;
            }
        }
        return Bytes.toJson(start);
    }

    private void list() throws IOException {
        long first = number(from);
        long length = length("LLEN");
        RespValue items = commands.run(key, "LRANGE", key, first, first + count - 1);
        data.put("value", Bytes.toJson(items.items()));
        next(first + count < length ? Long.toString(first + count) : null);
    }

    private void sortedSet() throws IOException {
        long first = number(from);
        long length = length("ZCARD");
        List<RespValue> pairs = commands.run(key, "ZRANGE", key, first, first + count - 1, "WITHSCORES")
                .items();
        List<Object> items = new ArrayList<>();
        for (int i = 0; i + 1 < pairs.size(); i += 2) {
            Object score = score(pairs.get(i + 1).text());
            items.add(new Json().put("member", Bytes.toJson(pairs.get(i))).put("score", score));
        }
        data.put("value", items);
        next(first + count < length ? Long.toString(first + count) : null);
    }

    /** Returns a score as a number, or as text where JSON has no number for it. */
    private static Object score(String text) {
        double score = text.endsWith("inf") ? Double.POSITIVE_INFINITY : Double.parseDouble(text);
        if (Double.isInfinite(score)) {
            return text;
        }
        return score == Math.rint(score) && Math.abs(score) < 0x1p63 ? (Object) (long) score : score;
    }

    private void set() throws IOException {
        length("SCARD");
        data.put("value", Bytes.toJson(page("SSCAN", count)));
    }

    private void hash() throws IOException {
        length("HLEN");
        List<RespValue> pairs = page("HSCAN", 2 * count);
        Map<String, Object> fields = new LinkedHashMap<>();
        for (int i = 0; i + 1 < pairs.size(); i += 2) {
            if (Bytes.toJson(pairs.get(i)) instanceof String name) {
                fields.put(name, Bytes.toJson(pairs.get(i + 1)));
            }
        }
        data.put("value", 2 * fields.size() == pairs.size() ? fields : pairs(pairs));
    }

    private static List<Object> pairs(List<RespValue> values) throws IOException {
        List<Object> pairs = new ArrayList<>();
        for (int i = 0; i + 1 < values.size(); i += 2) {
            pairs.add(List.of(Bytes.toJson(values.get(i)), Bytes.toJson(values.get(i + 1))));
        }
        return pairs;
    }

    /** Reads by a cursor until there are enough words. The server may return more than it is asked for. */
    private List<RespValue> page(String scan, int words) throws IOException {
        String cursor = from == null ? "0" : from;
        List<RespValue> found = new ArrayList<>();
        do {
            RespValue reply = commands.run(key, scan, key, cursor, "COUNT", count);
            cursor = reply.item(0).text();
            found.addAll(reply.item(1).items());
        } while (!cursor.equals("0") && found.size() < words);
        next(cursor.equals("0") ? null : cursor);
        return found;
    }

    private void stream() throws IOException {
        long length = length("XLEN");
        List<Object> entries = new ArrayList<>();
        String last = "";
        for (RespValue entry : commands.run(key, "XRANGE", key, from == null ? "-" : "(" + from, "+", "COUNT", count)
                .items()) {
            last = entry.item(0).text();
            List<Object> fields = pairs(entry.item(1).items());
            entries.add(new Json().put("id", last).put("fields", fields));
        }
        data.put("value", entries);
        next(entries.size() == count && length > count ? last : null);
    }

    private long length(String command) throws IOException {
        long length = commands.run(key, command, key).integer();
        data.put("length", length);
        return length;
    }

    private void next(@Nullable String position) {
        if (position != null) {
            data.put("next", position);
        }
    }

    private static long number(@Nullable String from) throws Problem {
        if (from == null) {
            return 0;
        }
        if (!from.matches("[0-9]{1,18}")) {
            throw Problem.badRequest("from=" + from + " (expected: what the page before has as 'next')");
        }
        return Long.parseLong(from);
    }
}
