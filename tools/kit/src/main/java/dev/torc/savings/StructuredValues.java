package dev.torc.savings;

import dev.torc.nodes.NodeClient;
import dev.torc.protocol.client.RespValue;
import dev.torc.store.compression.StoredForm;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Reads the hashes and JSON documents among some sampled keys. It asks for sizes first, so it never fetches a huge
 * value.
 */
final class StructuredValues {
    /** MEMORY USAGE includes the server's overhead. */
    private static final long MAX_MEMORY_BYTES = 2L * StoredForm.MAX_LENGTH;

    private static final int VALUES_PER_PIPELINE = 8;

    @FunctionalInterface
    interface Pipeline {
        List<RespValue> ask(List<byte[][]> commands) throws IOException;
    }

    @FunctionalInterface
    private interface Receiver {
        void take(byte[] key, RespValue reply) throws IOException;
    }

    private final Pipeline server;
    private int unreadable;

    StructuredValues(Pipeline server) {
        this.server = server;
    }

    /** Returns the number of keys that could not be read. */
    int read(List<byte[]> keys, SampledValues into) throws IOException {
        List<byte[]> hashes = new ArrayList<>();
        List<byte[]> documents = new ArrayList<>();
        ask(keys, key -> NodeClient.words("TYPE", key), (key, type) -> {
            if (type.text().equals("hash")) {
                hashes.add(key);
            } else if (type.text().equals("ReJSON-RL")) {
                documents.add(key);
            }
        });
        fetch(within(StoredForm.MAX_FIELDS, hashes, key -> NodeClient.words("HLEN", key)), "HGETALL", (key, hash) -> {
            byte[] packed = pack(hash.items());
            into.add(key, packed.length, packed, longest(hash.items()));
        });
        fetch(documents, "JSON.GET", (key, document) -> {
            if (document.bytes() instanceof byte[] text) {
                into.add(key, text.length, text);
            }
        });
        return unreadable;
    }

    private void fetch(List<byte[]> keys, String command, Receiver to) throws IOException {
        List<byte[]> small =
                within(MAX_MEMORY_BYTES, keys, key -> NodeClient.words("MEMORY", "USAGE", key, "SAMPLES", 0));
        for (int i = 0; i < small.size(); i += VALUES_PER_PIPELINE) {
            ask(
                    small.subList(i, Math.min(small.size(), i + VALUES_PER_PIPELINE)),
                    key -> NodeClient.words(command, key),
                    to);
        }
    }

    private List<byte[]> within(long limit, List<byte[]> keys, Function<byte[], byte[][]> measure) throws IOException {
        List<byte[]> kept = new ArrayList<>();
        ask(keys, measure, (key, size) -> {
            if (size.integer() <= limit) {
                kept.add(key);
            }
        });
        return kept;
    }

    private void ask(List<byte[]> keys, Function<byte[], byte[][]> command, Receiver to) throws IOException {
        List<RespValue> replies = keys.isEmpty()
                ? List.of()
                : server.ask(keys.stream().map(command).toList());
        for (int i = 0; i < keys.size(); i++) {
            if (replies.get(i).isError()) {
                unreadable++;
            } else if (!replies.get(i).isNull()) {
                to.take(keys.get(i), replies.get(i));
            }
        }
    }

    private static byte[] longest(List<RespValue> namesAndValues) throws IOException {
        byte[] longest = {};
        for (RespValue each : namesAndValues) {
            if (each.bytes() instanceof byte[] bytes && bytes.length > longest.length) {
                longest = bytes;
            }
        }
        return longest;
    }

    /** Approximates a hash's bytes in Torc, where each name and value follows its length. */
    private static byte[] pack(List<RespValue> namesAndValues) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        for (RespValue each : namesAndValues) {
            if (each.bytes() instanceof byte[] bytes) {
                packed.write(bytes.length);
                packed.writeBytes(bytes);
            }
        }
        return packed.toByteArray();
    }
}
