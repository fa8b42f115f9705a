package dev.torc.copy.scan;

import dev.torc.copy.DatabaseKey;
import dev.torc.nodes.NodeClient;
import dev.torc.protocol.client.RespValue;
import dev.torc.snapshot.HeldValue;
import dev.torc.store.types.Dialect;
import dev.torc.values.Kind;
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
        List<String> types = new ArrayList<>();
        for (RespValue type : source.askAll(
                keys.stream().map(key -> NodeClient.words("TYPE", key.bytes())).toList())) {
            types.add(type.text());
        }
        for (int i = 0; i < keys.size(); i++) {
            if (fieldsExpire && types.get(i).equals("hash")) {
                source.send(NodeClient.words("HKEYS", keys.get(i).bytes()));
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
        List<byte[]> fields = words(answer);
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
    private byte[][] fieldTimes() {
        List<byte[]> words =
                new ArrayList<>(List.of(command("HPEXPIRETIME", "FIELDS", Integer.toString(fields.size()))));
        words.addAll(fields);
        return words.toArray(byte[][]::new);
    }

    private byte[][] command(String name, String... arguments) {
        List<Object> words = new ArrayList<>(List.of(name.split(" ", -1)));
        words.add(key.bytes());
        words.addAll(List.of(arguments));
        return NodeClient.words(words.toArray());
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
    byte @Nullable [] payload(List<RespValue> replies, HeldValue held, Runnable incomplete) throws IOException {
        switch (type) {
            case "string" -> held.readString(bytes(replies.get(1)));
            case "list" -> held.readWords(Kind.LIST, words(replies.get(1)));
            case "set" -> held.readWords(Kind.SET, words(replies.get(1)));
            case "zset" -> held.readWords(Kind.SORTED_SET, words(replies.get(1)));
            case "hash" -> readHash(replies, held, incomplete);
            case "stream" -> held.readStream(stream -> new StreamReply(stream).fill(replies.get(1)));
            default -> held.clear();
        }
        return held.type() == null ? null : held.payload(Dialect.TORC, _ -> {}); // Torc holds all that was read
    }

    private void readHash(List<RespValue> replies, HeldValue held, Runnable incomplete) throws IOException {
        List<byte[]> pairs = words(replies.get(1));
        List<byte[]> timed = new ArrayList<>();
        boolean anyExpires = false;
        for (int i = 0; i + 1 < pairs.size(); i += 2) {
            int index = Collections.binarySearch(fields, pairs.get(i), Arrays::compare);
            if (index < 0) {
                incomplete.run();
            }
            long expireAtMs = index < 0 ? -1 : replies.get(2).item(index).integer();
            anyExpires |= expireAtMs >= 0;
            timed.addAll(List.of(NodeClient.words(pairs.get(i), pairs.get(i + 1), expireAtMs)));
        }
        held.readWords(anyExpires ? Kind.EXPIRING_HASH : Kind.HASH, anyExpires ? timed : pairs);
    }

    private static List<byte[]> words(RespValue reply) throws IOException {
        return reply.items(TypedRead::bytes);
    }

    /** Returns whether the replies to {@link #commands} show a stream with idempotent ids, which only DUMP reads. */
    boolean lacksIds(List<RespValue> replies) throws IOException {
        RespValue tracked = type.equals("stream") ? replies.get(1).get("iids-tracked") : null;
        return tracked != null && tracked.integer() > 0;
    }

    /** Returns whether the key has a type that only DUMP reads, such as a module's. */
    boolean needsDump() {
        return !type.equals("none") && commands().size() == 1;
    }

    static byte[] bytes(RespValue value) throws IOException {
        byte[] bytes = value.bytes();
        if (bytes == null) {
            throw new IOException("a reply is null (expected: a string)");
        }
        return bytes;
    }
}
