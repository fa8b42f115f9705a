package dev.torc.sql.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.torc.nodes.NodeClient;
import dev.torc.protocol.client.RespValue;
import dev.torc.sql.keys.Selection.Detail;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the details of some keys of one shard, with one pipeline for each detail. Keys that vanish meanwhile are left
 * out. Values come in portions of bounded size.
 */
final class Batch {
    private static final int VALUE_BYTES_MAX = 8 << 20;
    private static final int PORTION_BYTES = 1 << 20;
    private static final int TTL_OF_MISSING_KEY = -2;

    private static final class Key {
        final byte[] name;
        final String text;
        String type = "";
        long valueBytes;

        @Nullable Long ttlSeconds;

        @Nullable Long bytes;

        @Nullable String value;

        Key(byte[] name) {
            this.name = name;
            this.text = new String(name, UTF_8);
        }
    }

    private interface Receiver {
        /** Notes a reply, and returns whether the key stays in the batch. */
        boolean accept(Key key, RespValue reply) throws IOException;
    }

    private final Shards shards;
    private final Node shard;
    private final boolean needsValues;
    private final Deque<Key> left = new ArrayDeque<>();

    Batch(Shards shards, Node shard, Selection selection, List<byte[]> names) throws IOException {
        this.shards = shards;
        this.shard = shard;
        Set<Detail> details = selection.details();
        Set<String> types = selection.types();
        this.needsValues = details.contains(Detail.VALUE);
        names.stream().map(Key::new).filter(key -> selection.matches(key.text)).forEach(left::add);
        boolean mayBeMissing = selection.names() != null;
        if (needsValues || mayBeMissing || types != null || details.contains(Detail.TYPE)) {
            ask(left, key -> NodeClient.words("TYPE", key.name), (key, reply) -> {
                key.type = reply.text();
                return !key.type.equals("none") && (types == null || types.contains(key.type));
            });
        }
        if (details.contains(Detail.TTL)) {
            ask(left, key -> NodeClient.words("TTL", key.name), (key, reply) -> {
                key.ttlSeconds = reply.integer() < 0 ? null : reply.integer();
                return reply.integer() != TTL_OF_MISSING_KEY;
            });
        }
        if (details.contains(Detail.BYTES)) {
            ask(left, key -> NodeClient.words("MEMORY", "USAGE", key.name), (key, reply) -> {
                key.bytes = reply.isNull() ? null : reply.integer();
                return !reply.isNull();
            });
        }
        if (needsValues) {
            askTexts(left, key -> Values.sizeCommand(key.type, key.name), Batch::noteSize);
        }
    }

    private static boolean noteSize(Key key, RespValue reply) throws IOException {
        key.valueBytes = reply.isNull() ? 0 : reply.integer();
        if (key.valueBytes > VALUE_BYTES_MAX) {
            throw new QueryException("the value of " + key.text + " has more than " + (VALUE_BYTES_MAX >> 20)
                    + " MB: select other keys by =, IN or LIKE, or leave the value out");
        }
        return !reply.isNull();
    }

    boolean isDone() {
        return left.isEmpty();
    }

    List<Entry> next() throws IOException {
        Deque<Key> portion = new ArrayDeque<>();
        for (long bytes = 0; bytes < PORTION_BYTES && !left.isEmpty(); bytes += portion.getLast().valueBytes) {
            portion.add(left.removeFirst());
        }
        if (needsValues) {
            askTexts(portion, key -> Values.readCommand(key.type, key.name), (key, reply) -> {
                key.value = Values.text(key.type, reply);
                return key.value != null;
            });
        }
        return portion.stream()
                .map(key -> new Entry(key.text, key.type, key.ttlSeconds, key.bytes, key.value))
                .toList();
    }

    /** Asks only about the keys whose values have a text. The others stay, without a value. */
    private void askTexts(Deque<Key> keys, Function<Key, byte[][]> command, Receiver receiver) throws IOException {
        List<Key> others =
                keys.stream().filter(key -> !Values.hasText(key.type)).toList();
        keys.removeIf(key -> !Values.hasText(key.type));
        ask(keys, command, receiver);
        keys.addAll(others);
    }

    private void ask(Deque<Key> keys, Function<Key, byte[][]> command, Receiver receiver) throws IOException {
        for (RespValue reply : shards.run(shard, keys.stream().map(command).toList())) {
            Key key = keys.removeFirst();
            if (receiver.accept(key, reply)) {
                keys.addLast(key);
            }
        }
    }
}
