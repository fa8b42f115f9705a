package dev.torc.console.keys;

import dev.torc.console.http.Bytes;
import dev.torc.console.http.Exchange;
import dev.torc.console.http.Problem;
import dev.torc.console.keys.ValueWriter.Options;
import dev.torc.console.users.Commands;
import dev.torc.console.users.User;
import dev.torc.protocol.client.RespValue;
import dev.torc.store.types.JsonType;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The part of the API that is about keys.
 *
 * <pre>
 * GET    /v1/keys/{key}     type, time to live, tags and value; ?raw for the bytes alone; ?path in a document
 * PUT    /v1/keys/{key}     a new value: bytes, or JSON with ttl and tags; "If-None-Match: *" only creates
 * DELETE /v1/keys/{key}     all three take ?key in place of the path, where browsers would resolve "." and ".."
 * GET    /v1/keys           ?prefix or ?match, and ?type: keys by name; ?exact also looks a name up
 * POST   /v1/invalidate     many keys, by prefix, pattern or tag; "preview" only counts
 * </pre>
 */
public final class KeysApi {
    private static final int COUNT = 100;
    private static final int COUNT_MAX = 1_000;

    private KeysApi() {}

    /** Serves {@code GET /v1/keys}: one key, or a search. */
    public static void get(Exchange exchange, User user) throws IOException {
        if (exchange.length() > 3 || exchange.bytes(2).length > 0 || exchange.bytesOf("key") != null) {
            get(exchange, user.commands(), key(exchange));
        } else {
            search(exchange, user.commands());
        }
    }

    /** Serves {@code DELETE /v1/keys}. */
    public static void delete(Exchange exchange, User user) throws IOException {
        byte[] key = key(exchange);
        long deleted = user.commands().run(key, "UNLINK", key).integer();
        exchange.reply(200, Map.of("deleted", deleted == 1));
    }

    /** Returns the parameter {@code key}, or the rest of the path. A slash in a key needs no encoding. */
    private static byte[] key(Exchange exchange) throws Problem {
        if (exchange.bytesOf("key") instanceof byte[] named) {
            if (exchange.length() > 3 || exchange.bytes(2).length > 0) {
                throw Problem.badRequest("the request names two keys (expected: /v1/keys/KEY or /v1/keys?key=KEY)");
            }
            return named;
        }
        ByteArrayOutputStream key = new ByteArrayOutputStream();
        for (int i = 2; i < exchange.length(); i++) {
            if (i > 2) {
                key.write('/');
            }
            key.writeBytes(exchange.bytes(i));
        }
        if (key.size() == 0) {
            throw Problem.badRequest("the path has no key (expected: /v1/keys/KEY)");
        }
        return key.toByteArray();
    }

    private static void get(Exchange exchange, Commands commands, byte[] key) throws IOException {
        String path = exchange.text("path");
        if (exchange.text("raw") == null) {
            int count = exchange.number("count", COUNT, COUNT_MAX);
            exchange.reply(200, new ValueReader(commands, key, exchange.text("from"), count, path).read());
            return;
        }
        byte[] bytes = path != null || isDocument(commands, key)
                ? new Documents(commands.forBytes(), key, path).text()
                : string(commands.forBytes(), key);
        exchange.replyHeader("Cache-Control", "no-store");
        exchange.replyHeader("Content-Disposition", "attachment"); // browsers store it, and never run it
        exchange.reply(200, "application/octet-stream", bytes);
    }

    /** Returns false also if the user may not run TYPE, which reading a string does not need. */
    private static boolean isDocument(Commands commands, byte[] key) throws IOException {
        RespValue type = KeySearch.unhidden(commands, key, commands.together(key, KeySearch.questions(key)))
                .getFirst();
        return type.text().equals(JsonType.TYPE.name());
    }

    private static byte[] string(Commands commands, byte[] key) throws IOException {
        byte[] bytes = commands.look(key, -1).bytes();
        if (bytes != null && bytes.length == 0) { // only GET tells an empty string from a missing one
            bytes = commands.run(key, "GET", key).bytes();
        }
        if (bytes == null) {
            throw new Problem(Problem.NOT_FOUND, "there is no such key");
        }
        return bytes;
    }

    private static void search(Exchange exchange, Commands commands) throws IOException {
        byte[] prefix = Objects.requireNonNullElse(exchange.bytesOf("prefix"), new byte[0]);
        byte[] pattern = Objects.requireNonNullElse(exchange.bytesOf("match"), Glob.startingWith(prefix));
        KeySearch search = new KeySearch(commands, exchange.text("type"));
        Map<String, Object> page =
                search.find(pattern, exchange.text("next", ""), exchange.number("count", COUNT, COUNT_MAX));
        if (!exchange.allOf("exact").isEmpty()) {
            page.put("exact", search.named(exchange.allOf("exact")));
        }
        exchange.reply(200, page);
    }

    /** Serves {@code PUT /v1/keys}. */
    public static void put(Exchange exchange, User user) throws IOException {
        byte[] key = key(exchange);
        ValueWriter writer = new ValueWriter(user.commands(), "*".equals(exchange.header("If-None-Match")));
        if (exchange.isJson()) {
            Map<String, @Nullable Object> request = exchange.json();
            if (!request.containsKey("value")) {
                throw Problem.badRequest("the request has no value (expected: {\"value\": ..., \"ttl\": 60})");
            }
            List<byte[]> names = tags(request);
            String type = request.get("type") == null ? null : String.valueOf(request.get("type"));
            writer.write(key, type, request.get("value"), Options.of(request.get("ttl"), names));
        } else {
            writer.write(key, exchange.body(), Options.of(exchange.text("ttl"), exchange.allOf("tag")));
        }
        exchange.reply(200, Map.of("key", Bytes.toJson(key)));
    }

    /** Returns a request's member "tags"; empty if there is none. */
    static List<byte[]> tags(Map<String, @Nullable Object> request) throws Problem {
        return switch (request.get("tags")) {
            case null -> List.of();
            case List<?> list -> Bytes.allFromJson(list, "a tag");
            default -> throw Problem.badRequest("tags (expected: a list of strings)");
        };
    }

    /** Serves {@code /v1/invalidate}. */
    public static void invalidate(Exchange exchange, User user) throws IOException {
        Invalidation invalidation = Invalidation.of(user.commands(), exchange.json());
        exchange.reply(200, exchange.isPreview() ? invalidation.preview() : invalidation.run());
    }
}
