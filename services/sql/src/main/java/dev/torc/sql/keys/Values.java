package dev.torc.sql.keys;

import dev.torc.nodes.NodeClient;
import dev.torc.protocol.client.RespValue;
import dev.torc.terminal.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads a value of any type as text. Collections become JSON. */
final class Values {
    private Values() {}

    static byte[][] sizeCommand(String type, byte[] key) {
        // MEMORY USAGE would not count a string that lies on an SSD.
        return type.equals("string") ? NodeClient.words("STRLEN", key) : NodeClient.words("MEMORY", "USAGE", key);
    }

    static byte[][] readCommand(String type, byte[] key) {
        return switch (type) {
            case "hash" -> NodeClient.words("HGETALL", key);
            case "list" -> NodeClient.words("LRANGE", key, 0, -1);
            case "set" -> NodeClient.words("SMEMBERS", key);
            case "zset" -> NodeClient.words("ZRANGE", key, 0, -1, "WITHSCORES");
            case "stream" -> NodeClient.words("XRANGE", key, "-", "+");
            default -> NodeClient.words("GET", key);
        };
    }

    /** Converts the reply to {@link #readCommand}. Returns null if the key is gone. */
    static @Nullable String text(String type, RespValue reply) throws IOException {
        return switch (type) {
            case "hash", "zset" ->
                reply.items().isEmpty() ? null : object(reply).toString();
            case "list", "set" -> reply.items().isEmpty() ? null : array(reply);
            case "stream" -> {
                Json entries = new Json();
                for (RespValue entry : reply.items()) {
                    entries.put(entry.item(0).text(), object(entry.item(1)));
                }
                yield entries.toString();
            }
            default -> reply.isNull() ? null : reply.text();
        };
    }

    private static Json object(RespValue pairs) throws IOException {
        Json object = new Json();
        for (int i = 0; i < pairs.items().size(); i += 2) {
            object.put(pairs.item(i).text(), pairs.item(i + 1).text());
        }
        return object;
    }

    private static String array(RespValue elements) throws IOException {
        List<String> texts = new ArrayList<>();
        for (RespValue element : elements.items()) {
            texts.add(element.text());
        }
        return Json.line(texts);
    }
}
