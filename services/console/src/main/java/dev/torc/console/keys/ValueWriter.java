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
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Stores a key's new value, in the form that {@link ValueReader} has, with its time to live and tags at once.
 *
 * @param isNew whether a key that exists has to stay as it is
 */
record ValueWriter(Commands commands, boolean isNew) {
    private static final int PIECE = 1_000;
    private static final int TAGS_MAX = 50;
    private static final Pattern ID = Pattern.compile("([0-9]{1,19})(?:-([0-9]{1,19}))?");
    private static final Pattern DECIMAL =
            Pattern.compile("[+-]?([0-9]{1,400}(?:\\.[0-9]{0,400})?|\\.[0-9]{1,400})(?:[eE][+-]?[0-9]{1,4})?");

    /**
     * What a key gets beside its value.
     *
     * @param ttlMillis 0 for no end
     */
    record Options(long ttlMillis, List<byte[]> tags) {
        /** @param seconds null for no end */
        static Options of(@Nullable Object seconds, List<byte[]> tags) throws Problem {
            if (tags.size() > TAGS_MAX) {
                throw Problem.badRequest(tags.size() + " tags (expected: at most " + TAGS_MAX + ")");
            }
            if (seconds == null) {
                return new Options(0, tags);
            }
            // Java's own parser would read "10d" as 10.
            double parsed = isDouble(seconds.toString()) ? Double.parseDouble(seconds.toString()) : 0;
            if (parsed >= 0.001 && parsed < 1e12) {
                return new Options(Math.round(parsed * 1000), tags);
            }
            throw Problem.badRequest("ttl " + seconds + " (expected: seconds, 0.001 or more)");
        }
    }

    /** Stores a string. */
    void write(byte[] key, byte[] value, Options options) throws IOException {
        List<Object> words = new ArrayList<>(List.of("SET", key, value));
        if (!options.tags.isEmpty()) {
            words.add("TAGS");
            words.add(options.tags.size());
            words.addAll(options.tags);
        }
        if (options.ttlMillis > 0) {
            words.add("PX");
            words.add(options.ttlMillis);
        }
        if (isNew) {
            words.add("NX");
        }
        if (commands.run(key, words.toArray()).isNull()) {
            throw exists();
        }
    }

    private static Problem unwritable(String type) {
        return Problem.badRequest(
                "type " + type + " (expected: string, list, set, hash, zset, stream or " + JsonType.TYPE.name() + ")");
    }

    private static Problem exists() {
        return new Problem(Problem.PRECONDITION_FAILED, "a key with this name exists already");
    }

    /** @param type null to take the one that the value's form suggests */
    void write(byte[] key, @Nullable String type, @Nullable Object value, Options options) throws IOException {
        boolean isBytes = value instanceof Map<?, ?> map && map.size() == 1 && map.containsKey("base64");
        String suggested = value instanceof List ? "list" : value instanceof Map && !isBytes ? "hash" : "string";
        String wanted = type != null ? type : suggested;
        List<byte[][]> all = new ArrayList<>();
        if (!isNew) {
            all.add(words("DEL", key));
        }
        switch (ValueType.named(wanted)) {
            case ListType _ -> add(all, "RPUSH", key, Bytes.allFromJson(list(value), "an element"), 1);
            case SetType _ -> add(all, "SADD", key, Bytes.allFromJson(list(value), "an element"), 1);
            case HashType _, ExpiringHashType _ -> add(all, "HSET", key, fields(value), 2);
            case SortedSetType _ -> add(all, "ZADD", key, scores(value), 2);
            case StreamType _ -> entries(all, key, value);
            case StringType _ -> {
                write(key, Bytes.fromJson(value, "the value"), options);
                return;
            }
            case JsonType _ -> all.add(Documents.storing(key, value));
            case OpaqueType _ -> throw unwritable(wanted);
            case null -> throw unwritable(wanted);
        }
        if (options.ttlMillis > 0) {
            all.add(words("PEXPIRE", key, options.ttlMillis));
        }
        if (!options.tags.isEmpty()) {
            List<Object> words = new ArrayList<>(List.of("TAG", key));
            words.addAll(options.tags);
            all.add(words(words.toArray()));
        }
        List<RespValue> replies = commands.atOnce(key, isNew, all);
        for (RespValue reply : replies) {
            checked(reply); // the first error says more than that of EXEC
        }
        if (replies.isEmpty() || replies.getLast().isNull()) {
            throw exists();
        }
        for (RespValue reply : replies.getLast().items()) {
            checked(reply);
        }
    }

    private static void add(List<byte[][]> all, String name, byte[] key, List<byte[]> words, int step) throws Problem {
        if (words.isEmpty()) {
            throw Problem.badRequest("the value is empty (expected: at least one element; DELETE removes a key)");
        }
        for (int i = 0; i < words.size(); i += PIECE * step) {
            List<Object> command = new ArrayList<>(Arrays.asList(name, key));
            command.addAll(words.subList(i, Math.min(words.size(), i + PIECE * step)));
            all.add(words(command.toArray()));
        }
    }

    private static List<?> list(@Nullable Object value) throws Problem {
        if (value instanceof List<?> list) {
            return list;
        }
        throw Problem.badRequest("the value (expected: a list)");
    }

    private static List<byte[]> fields(@Nullable Object value) throws Problem {
        List<byte[]> words = new ArrayList<>();
        if (value instanceof Map<?, ?> map) {
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                words.add(Bytes.fromJson(entry.getKey(), "a field"));
                words.add(Bytes.fromJson(entry.getValue(), "the value of field '" + entry.getKey() + "'"));
            }
            return words;
        }
        for (Object pair : list(value)) {
            if (!(pair instanceof List<?> both) || both.size() != 2) {
                throw Problem.badRequest("fields (expected: [[\"field\", \"value\"], ...])");
            }
            words.add(Bytes.fromJson(both.getFirst(), "a field"));
            words.add(Bytes.fromJson(both.getLast(), "a field's value"));
        }
        return words;
    }

    private static List<byte[]> scores(@Nullable Object value) throws Problem {
        List<byte[]> words = new ArrayList<>();
        for (Object item : list(value)) {
            if (!(item instanceof Map<?, ?> map) || map.get("score") == null || map.get("member") == null) {
                throw Problem.badRequest("an element (expected: {\"member\": \"a\", \"score\": 1})");
            }
            words.add(score(map.get("score")));
            words.add(Bytes.fromJson(map.get("member"), "a member"));
        }
        return words;
    }

    /** The old value is deleted before the server sees the new one, so errors have to be found here. */
    private static byte[] score(@Nullable Object value) throws Problem {
        String text = String.valueOf(value);
        if (text.matches("[+-]?inf") || isDouble(text)) {
            return Bytes.fromJson(value, "a score");
        }
        throw Problem.badRequest("score " + text + " (expected: a number, inf or -inf)");
    }

    /** Whether a text is a decimal number that is neither too large nor too small for a double. */
    private static boolean isDouble(String text) {
        Matcher parts = DECIMAL.matcher(text);
        if (!parts.matches()) {
            return false;
        }
        double number = Double.parseDouble(text);
        return Double.isFinite(number) && (number != 0 || parts.group(1).matches("[0.]+"));
    }

    /** Checks an entry's id, for the reason that {@link #score} has. Returns it as one that can be compared. */
    private static BigInteger position(String id, BigInteger before) throws Problem {
        Matcher parts = ID.matcher(id);
        if (parts.matches()) {
            BigInteger position = new BigInteger(parts.group(1))
                    .shiftLeft(64)
                    .add(new BigInteger(parts.group(2) == null ? "0" : parts.group(2)));
            if (position.compareTo(before) > 0) {
                return position;
            }
        }
        throw Problem.badRequest("id " + id + " (expected: ids such as 1700000000000-0, each greater than the last)");
    }

    private static void entries(List<byte[][]> all, byte[] key, @Nullable Object value) throws Problem {
        BigInteger last = BigInteger.ZERO;
        boolean followsAutomatic = false;
        for (Object item : list(value)) {
            if (!(item instanceof Map<?, ?> map) || map.get("fields") == null) {
                throw Problem.badRequest("an entry (expected: {\"id\": \"1-0\", \"fields\": {\"field\": \"value\"}})");
            }
            List<byte[]> words = new ArrayList<>();
            boolean isAutomatic = map.get("id") == null;
            if (followsAutomatic && !isAutomatic) {
                throw Problem.badRequest("an entry with an id follows one without (expected: those with ids first)");
            }
            followsAutomatic = isAutomatic;
            last = isAutomatic ? last : position(String.valueOf(map.get("id")), last);
            words.add(Bytes.fromJson(isAutomatic ? "*" : map.get("id"), "an id"));
            words.addAll(fields(map.get("fields")));
            if (words.size() < 3) {
                throw Problem.badRequest("an entry has no fields (expected: at least one)");
            }
            add(all, "XADD", key, words, words.size());
        }
        if (list(value).isEmpty()) {
            throw Problem.badRequest("the stream is empty (expected: at least one entry)");
        }
    }
}
