package dev.torc.console.keys;

import static dev.torc.console.users.Commands.checked;
import static dev.torc.nodes.NodeClient.words;

import dev.torc.console.http.Bytes;
import dev.torc.console.http.Problem;
import dev.torc.console.users.Commands;
import dev.torc.protocol.client.RespValue;
import dev.torc.store.types.ExpiringHashType;
import dev.torc.store.types.HashType;
import dev.torc.store.types.ListType;
import dev.torc.store.types.SetType;
import dev.torc.store.types.SortedSetType;
import dev.torc.store.types.StreamType;
import dev.torc.store.types.StringType;
import dev.torc.store.types.ValueType;
import java.io.IOException;
import java.util.ArrayList;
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
 * </pre>
 *
 * <p>A large collection comes in pages: {@code next} is the {@code from} of the next one.
 */
final class ValueReader {
    /** A longer string is cut, as nobody reads it on a page. */
    private static final int TEXT_MAX = 1 << 20;

    private final Commands commands;

    ValueReader(Commands commands) {
        this.commands = commands;
    }

    /**
     * Returns a key's type, time to live and value.
     *
     * @param from where the page begins, as the page before said; null for the first
     * @param count about how many elements
     * @throws Problem if there is no such key
     */
    Map<String, Object> read(byte[] key, @Nullable String from, int count) throws IOException {
        List<RespValue> about = commands.together(
                key,
                List.of(
                        words("TYPE", key),
                        words("PTTL", key),
                        words("MEMORY", "USAGE", key),
                        words("TORC", "TAGS", key)));
        String type = checked(about.get(0)).text();
        if (type.equals("none")) {
            throw new Problem(Problem.NOT_FOUND, "there is no such key");
        }
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("key", Bytes.toJson(key));
        data.put("type", type);
        long ttlMillis = checked(about.get(1)).integer();
        if (ttlMillis >= 0) {
            data.put("ttl", ttlMillis / 1000.0);
        }
        if (!about.get(2).isError() && !about.get(2).isNull()) {
            data.put("bytes", about.get(2).integer());
        }
        if (!about.get(3).isError()) {
            data.put("tags", about.get(3).integer());
        }
        switch (ValueType.named(type)) {
            case StringType _ -> string(key, data);
            case ListType _ -> list(key, from, count, data);
            case SetType _ -> set(key, from, count, data);
            case HashType _, ExpiringHashType _ -> hash(key, from, count, data);
            case SortedSetType _ -> sortedSet(key, from, count, data);
            case StreamType _ -> stream(key, from, count, data);
            case null -> {} // a module's type, which has no value that others can read
        }
        return data;
    }

    private void string(byte[] key, Map<String, Object> data) throws IOException {
        long length = commands.run(key, "STRLEN", key).integer();
        data.put("length", length);
        RespValue value =
                length > TEXT_MAX ? commands.run(key, "GETRANGE", key, 0, TEXT_MAX - 1) : commands.run(key, "GET", key);
        data.put("value", json(value));
        if (length > TEXT_MAX) {
            data.put("cut", true);
        }
    }

    private void list(byte[] key, @Nullable String from, int count, Map<String, Object> data) throws IOException {
        long first = number(from);
        long length = length(data, commands.run(key, "LLEN", key));
        List<Object> items = new ArrayList<>();
        for (RespValue item :
                commands.run(key, "LRANGE", key, first, first + count - 1).items()) {
            items.add(json(item));
        }
        data.put("value", items);
        next(data, first + count < length ? Long.toString(first + count) : null);
    }

    private void sortedSet(byte[] key, @Nullable String from, int count, Map<String, Object> data) throws IOException {
        long first = number(from);
        long length = length(data, commands.run(key, "ZCARD", key));
        List<RespValue> pairs = commands.run(key, "ZRANGE", key, first, first + count - 1, "WITHSCORES")
                .items();
        List<Object> items = new ArrayList<>();
        for (int i = 0; i + 1 < pairs.size(); i += 2) {
            Map<String, Object> item = new LinkedHashMap<>();
            item.put("member", json(pairs.get(i)));
            item.put("score", score(pairs.get(i + 1).text()));
            items.add(item);
        }
        data.put("value", items);
        next(data, first + count < length ? Long.toString(first + count) : null);
    }

    /** Returns a score as a number, or as text where JSON has no number for it. */
    private static Object score(String text) {
        double score = text.endsWith("inf") ? Double.POSITIVE_INFINITY : Double.parseDouble(text);
        if (Double.isInfinite(score)) {
            return text;
        }
        return score == Math.rint(score) && Math.abs(score) < 1e15 ? (Object) (long) score : score;
    }

    private void set(byte[] key, @Nullable String from, int count, Map<String, Object> data) throws IOException {
        length(data, commands.run(key, "SCARD", key));
        List<Object> items = new ArrayList<>();
        for (RespValue item : page(key, "SSCAN", from, count, count, data)) {
            items.add(json(item));
        }
        data.put("value", items);
    }

    private void hash(byte[] key, @Nullable String from, int count, Map<String, Object> data) throws IOException {
        length(data, commands.run(key, "HLEN", key));
        List<RespValue> pairs = page(key, "HSCAN", from, count, 2 * count, data);
        Map<String, Object> fields = new LinkedHashMap<>();
        for (int i = 0; i + 1 < pairs.size(); i += 2) {
            if (json(pairs.get(i)) instanceof String name) {
                fields.put(name, json(pairs.get(i + 1)));
            }
        }
        data.put("value", 2 * fields.size() == pairs.size() ? fields : pairs(pairs));
    }

    private static List<Object> pairs(List<RespValue> values) throws IOException {
        List<Object> pairs = new ArrayList<>();
        for (int i = 0; i + 1 < values.size(); i += 2) {
            pairs.add(List.of(json(values.get(i)), json(values.get(i + 1))));
        }
        return pairs;
    }

    /** Reads by a cursor until there are enough words. The server may return more than it is asked for. */
    private List<RespValue> page(
            byte[] key, String scan, @Nullable String from, int count, int words, Map<String, Object> data)
            throws IOException {
        String cursor = from == null ? "0" : from;
        List<RespValue> found = new ArrayList<>();
        do {
            RespValue reply = commands.run(key, scan, key, cursor, "COUNT", count);
            cursor = reply.item(0).text();
            found.addAll(reply.item(1).items());
        } while (!cursor.equals("0") && found.size() < words);
        next(data, cursor.equals("0") ? null : cursor);
        return found;
    }

    private void stream(byte[] key, @Nullable String from, int count, Map<String, Object> data) throws IOException {
        long length = length(data, commands.run(key, "XLEN", key));
        List<Object> entries = new ArrayList<>();
        String last = "";
        for (RespValue entry : commands.run(key, "XRANGE", key, from == null ? "-" : "(" + from, "+", "COUNT", count)
                .items()) {
            last = entry.item(0).text();
            Map<String, Object> item = new LinkedHashMap<>();
            item.put("id", last);
            item.put("fields", pairs(entry.item(1).items()));
            entries.add(item);
        }
        data.put("value", entries);
        next(data, entries.size() == count && length > count ? last : null);
    }

    private static long length(Map<String, Object> data, RespValue length) throws IOException {
        data.put("length", length.integer());
        return length.integer();
    }

    private static void next(Map<String, Object> data, @Nullable String from) {
        if (from != null) {
            data.put("next", from);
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

    static Object json(RespValue value) throws IOException {
        byte[] bytes = value.bytes();
        return bytes == null ? "" : Bytes.toJson(bytes);
    }
}
