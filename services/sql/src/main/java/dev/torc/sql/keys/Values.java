package dev.torc.sql.keys;

import dev.torc.nodes.NodeClient;
import dev.torc.protocol.client.RespValue;
import dev.torc.store.types.CollectionType;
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
import org.jspecify.annotations.Nullable;

/** Reads values as text. Collections become JSON. */
final class Values {
    private Values() {}

    /** Returns false for the types that only their own commands can read, such as those of Redis's modules. */
    static boolean hasText(String type) {
        return switch (ValueType.named(type)) {
            case StringType _, CollectionType _, JsonType _ -> true;
            case OpaqueType _ -> false;
            case null -> false;
        };
    }

    static byte[][] sizeCommand(String type, byte[] key) {
        // MEMORY USAGE would not count a value that lies on an SSD.
        if (type.equals(JsonType.TYPE.name())) {
            return NodeClient.words("JSON.DEBUG", "MEMORY", key, ".");
        }
        return type.equals("string") ? NodeClient.words("STRLEN", key) : NodeClient.words("MEMORY", "USAGE", key);
    }

    static byte[][] readCommand(String type, byte[] key) {
        return switch (ValueType.named(type)) {
            case HashType _, ExpiringHashType _ -> NodeClient.words("HGETALL", key);
            case ListType _ -> NodeClient.words("LRANGE", key, 0, -1);
            case SetType _ -> NodeClient.words("SMEMBERS", key);
            case SortedSetType _ -> NodeClient.words("ZRANGE", key, 0, -1, "WITHSCORES");
            case StreamType _ -> NodeClient.words("XRANGE", key, "-", "+");
            case StringType _ -> NodeClient.words("GET", key);
            case JsonType _ -> NodeClient.words("JSON.GET", key, ".");
            case OpaqueType _ -> throw withoutText(type);
            case null -> throw withoutText(type);
        };
    }

    /** Converts the reply to {@link #readCommand}. Returns null if the key is gone. */
    static @Nullable String text(String type, RespValue reply) throws IOException {
        return switch (ValueType.named(type)) {
            case HashType _, ExpiringHashType _, SortedSetType _ ->
                reply.items().isEmpty() ? null : object(reply).toString();
            case ListType _, SetType _ -> reply.items().isEmpty() ? null : Json.line(reply.items(RespValue::text));
            case StreamType _ -> {
                Json entries = new Json();
                for (RespValue entry : reply.items()) {
                    entries.put(entry.item(0).text(), object(entry.item(1)));
                }
                yield entries.toString();
            }
            case StringType _, JsonType _ -> reply.isNull() ? null : reply.text();
            case OpaqueType _ -> throw withoutText(type);
            case null -> throw withoutText(type);
        };
    }

    private static IllegalArgumentException withoutText(String type) {
        return new IllegalArgumentException("type " + type + " (expected: one that has a text)");
    }

    private static Json object(RespValue pairs) throws IOException {
        Json object = new Json();
        for (int i = 0; i < pairs.items().size(); i += 2) {
            object.put(pairs.item(i).text(), pairs.item(i + 1).text());
        }
        return object;
    }
}
