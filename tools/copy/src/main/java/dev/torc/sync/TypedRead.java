package dev.torc.sync;

import dev.torc.nodes.NodeClient;
import dev.torc.protocol.client.RespValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads a value by the commands of its type, from a source that forbids DUMP. The commands depend on a first look at
 * the key, so their replies also show whether the key has changed since.
 *
 * @param type what TYPE said at the first look
 * @param fields a hash's fields at the first look; none if the source's fields cannot expire
 */
record TypedRead(DatabaseKey key, String type, List<byte[]> fields) {
    /** Takes the first look at keys of the selected database. */
    static List<TypedRead> prepare(NodeClient source, List<DatabaseKey> keys, boolean fieldsExpire) throws IOException {
        for (DatabaseKey key : keys) {
            source.send(Target.ascii("TYPE"), key.bytes());
        }
        List<String> types = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            types.add(source.answer().text());
        }
        for (int i = 0; i < keys.size(); i++) {
            if (fieldsExpire && types.get(i).equals("hash")) {
                source.send(Target.ascii("HKEYS"), keys.get(i).bytes());
            }
        }
        List<TypedRead> reads = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            boolean hasFields = fieldsExpire && types.get(i).equals("hash");
            reads.add(new TypedRead(keys.get(i), types.get(i), hasFields ? sortedFields(source) : List.of()));
        }
        return reads;
    }

    private static List<byte[]> sortedFields(NodeClient source) throws IOException {
        RespValue answer = source.receive();
        if (answer.isError()) {
            if (!answer.text().startsWith("WRONGTYPE")) {
                throw new IOException(source.address() + ": " + answer.text());
            }
            return List.of();
        }
        List<byte[]> fields = new ArrayList<>();
        for (RespValue field : answer.items()) {
            fields.add(bytes(field));
        }
        fields.sort(Arrays::compare);
        return fields;
    }

    /** Returns the commands that read the value. They belong into one transaction. */
    List<byte[][]> commands() {
        byte[][] check = command("TYPE");
        return switch (type) {
            case "string" -> List.of(check, command("GET"));
            case "list" -> List.of(check, command("LRANGE", "0", "-1"));
            case "set" -> List.of(check, command("SMEMBERS"));
            case "zset" -> List.of(check, command("ZRANGE", "0", "-1", "WITHSCORES"));
            case "hash" ->
                fields.isEmpty()
                        ? List.of(check, command("HGETALL"))
                        : List.of(check, command("HGETALL"), fieldTimes());
            case "stream" -> List.of(check, command("XINFO STREAM", "FULL", "COUNT", "0"));
            default -> List.<byte[][]>of(check);
        };
    }

    /** Returns the command that asks when the {@link #fields} expire. */
    byte[][] fieldTimes() {
        List<byte[]> words =
                new ArrayList<>(List.of(command("HPEXPIRETIME", "FIELDS", Integer.toString(fields.size()))));
        words.addAll(fields);
        return words.toArray(byte[][]::new);
    }

    private byte[][] command(String name, String... arguments) {
        List<byte[]> words = new ArrayList<>();
        Arrays.stream(name.split(" ", -1)).map(Target::ascii).forEach(words::add);
        words.add(key.bytes());
        Arrays.stream(arguments).map(Target::ascii).forEach(words::add);
        return words.toArray(byte[][]::new);
    }

    /** Returns whether the replies to {@link #commands} show the type of the first look. */
    boolean hasSameType(List<RespValue> replies) throws IOException {
        return replies.getFirst().text().equals(type);
    }

    /**
     * Returns the value in the replies to {@link #commands} as a payload, or null if no commands read its type.
     *
     * @param incomplete runs if a hash has a field that the first look did not show, so that its expiry time is unknown
     */
    byte @Nullable [] payload(List<RespValue> replies, Runnable incomplete) throws IOException {
        return switch (type) {
            case "string" ->
                new Payload(Payload.STRING).string(bytes(replies.get(1))).finish(Payload.VERSION_REDIS_5);
            case "list" -> strings(Payload.LIST, replies.get(1).items(), 1);
            case "set" -> strings(Payload.SET, replies.get(1).items(), 1);
            case "zset" -> sortedSet(replies.get(1).items());
            case "hash" ->
                hash(
                        replies.get(1).items(),
                        fields.isEmpty() ? List.of() : replies.get(2).items(),
                        incomplete);
            case "stream" -> StreamPayload.of(replies.get(1));
            default -> null;
        };
    }

    private static byte[] strings(int type, List<RespValue> words, int wordsPerEntry) throws IOException {
        Payload out = new Payload(type).length(words.size() / wordsPerEntry);
        for (RespValue word : words) {
            out.string(bytes(word));
        }
        return out.finish(Payload.VERSION_REDIS_5);
    }

    private static byte[] sortedSet(List<RespValue> words) throws IOException {
        Payload out = new Payload(Payload.SORTED_SET).length(words.size() / 2);
        for (int i = 0; i + 1 < words.size(); i += 2) {
            out.string(bytes(words.get(i))).fixed(Double.doubleToRawLongBits(score(words.get(i + 1))));
        }
        return out.finish(Payload.VERSION_REDIS_5);
    }

    /** Returns null for a hash whose fields have all expired. */
    private byte @Nullable [] hash(List<RespValue> words, List<RespValue> times, Runnable incomplete)
            throws IOException {
        Payload out = new Payload(Payload.EXPIRING_HASH_VALKEY).length(words.size() / 2);
        boolean anyExpires = false;
        for (int i = 0; i + 1 < words.size(); i += 2) {
            byte[] name = bytes(words.get(i));
            int index = Collections.binarySearch(fields, name, Arrays::compare);
            if (index < 0) {
                incomplete.run();
            }
            long expireAtMs = index < 0 ? -1 : Math.max(-1, times.get(index).integer());
            anyExpires |= expireAtMs >= 0;
            out.string(name).string(bytes(words.get(i + 1))).fixed(expireAtMs);
        }
        if (words.isEmpty()) {
            return null;
        }
        return anyExpires ? out.finish(Payload.VERSION_VALKEY) : strings(Payload.HASH, words, 2);
    }

    /** Returns whether the key has a type that only DUMP reads, such as a module's. */
    boolean needsDump() {
        return !type.equals("none") && commands().size() == 1;
    }

    static double score(RespValue value) throws IOException {
        return Double.parseDouble(value.text().replace("inf", "Infinity"));
    }

    static byte[] bytes(RespValue value) throws IOException {
        byte[] bytes = value.bytes();
        if (bytes == null) {
            throw new IOException("a reply is null (expected: a string)");
        }
        return bytes;
    }
}
