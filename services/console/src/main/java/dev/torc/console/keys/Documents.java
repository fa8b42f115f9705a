package dev.torc.console.keys;

import static dev.torc.nodes.NodeClient.words;

import dev.torc.console.http.Bytes;
import dev.torc.console.http.Problem;
import dev.torc.console.users.Commands;
import dev.torc.memory.PageHeap;
import dev.torc.protocol.client.RespValue;
import dev.torc.store.types.JsonType;
import dev.torc.terminal.Json;
import dev.torc.values.json.JsonException;
import dev.torc.values.json.JsonParser;
import dev.torc.values.opaque.OpaqueBuffer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads and checks JSON documents. A reply has a document as its text in a string, so that no reader's parser rounds
 * its numbers or sorts its members.
 */
final class Documents {
    /** The path of the whole document, in the form for which servers do not wrap the reply in an array. */
    private static final String WHOLE = ".";

    /** The shield would take a plain JSON.GET for a reader's: it might open a load, or answer with an early miss. */
    private static final String LOOK =
            "return redis.call('EXISTS', KEYS[1]) == 1 and redis.call('JSON.GET', KEYS[1], ARGV[1])";

    /** Most members or elements whose paths are offered in place of a large value. */
    private static final int PARTS_MAX = 100;

    private final Commands commands;
    private final byte[] key;
    private final @Nullable String path;

    /** @param path a JSONPath, whose matches are read as an array; null for the whole document */
    Documents(Commands commands, byte[] key, @Nullable String path) throws Problem {
        if (path != null && !path.startsWith("$")) {
            throw Problem.badRequest("path=" + path + " (expected: a JSONPath, such as $.items[0])");
        }
        this.commands = commands;
        this.key = key;
        this.path = path;
    }

    /** Returns {@code value}. For a large one it returns {@code cut} and the {@code paths} of its first parts. */
    Map<String, Object> read() throws IOException {
        if (isSmall()) {
            byte[] text = look();
            if (text.length <= ValueReader.TEXT_MAX) {
                return Map.of("value", Bytes.toJson(text));
            }
        }
        return Map.of("cut", true, "paths", parts(path == null ? "$" : path));
    }

    /** Returns the text of any size. A large one is not passed through a script, which would copy it to the heap. */
    byte[] text() throws IOException {
        return isSmall() ? look() : get();
    }

    /** Reads by {@link #LOOK}, if the user may run scripts. */
    private byte[] look() throws IOException {
        RespValue reply = commands.together(key, List.<byte[][]>of(words("EVAL_RO", LOOK, 1, key, pathOrWhole())))
                .getFirst();
        return reply.isError() ? get() : bytes(reply);
    }

    private byte[] get() throws IOException {
        return bytes(commands.run(key, "JSON.GET", key, pathOrWhole()));
    }

    private String pathOrWhole() {
        return path == null ? WHOLE : path;
    }

    private static byte[] bytes(RespValue reply) throws IOException {
        if (reply.bytes() instanceof byte[] text) {
            return text;
        }
        throw new Problem(Problem.NOT_FOUND, "there is no such key");
    }

    /** Asks for the stored size, so that a huge document need not be fetched. */
    private boolean isSmall() throws IOException {
        RespValue sizes = commands.run(key, "JSON.DEBUG", "MEMORY", key, path == null ? "$" : path);
        long bytes = 0;
        for (RespValue size : sizes.type().hasItems() ? sizes.items() : List.<RespValue>of()) {
            bytes += size.integer();
        }
        return bytes <= ValueReader.TEXT_MAX;
    }

    /** Returns the paths of the first members or elements, if a path has one match. */
    private List<String> parts(String of) throws IOException {
        List<String> paths = new ArrayList<>();
        long elements = length("JSON.ARRLEN", of);
        for (int i = 0; i < Math.min(elements, PARTS_MAX); i++) {
            paths.add(of + "[" + i + "]");
        }
        long members = length("JSON.OBJLEN", of);
        if (members > 0 && members <= PARTS_MAX) { // servers tell either all names or none
            for (RespValue name :
                    commands.run(key, "JSON.OBJKEYS", key, of).item(0).items()) {
                paths.add(of + "[" + Json.line(name.text()) + "]");
            }
        }
        return paths;
    }

    private long length(String command, String of) throws IOException {
        List<RespValue> lengths = commands.run(key, command, key, of).items();
        return lengths.size() != 1 || lengths.getFirst().isNull()
                ? 0
                : lengths.getFirst().integer();
    }

    /**
     * Returns the command that stores a document. The old value is deleted before a server sees the new one, so the
     * servers' parser reads it here first.
     *
     * @param value the document's text if it is a string, and otherwise the document itself
     */
    static byte[][] storing(byte[] key, @Nullable Object value) throws Problem {
        String written = value instanceof String given ? given : value == null ? "null" : Json.line(value);
        byte[] text = Bytes.fromJson(written, "the value");
        try (PageHeap pages = new PageHeap(PageHeap.RANGE);
                OpaqueBuffer source = new OpaqueBuffer(pages);
                OpaqueBuffer parsed = new OpaqueBuffer(pages)) {
            source.add(text);
            new JsonParser().parse(source, parsed.begin(JsonType.TYPE.number()));
        } catch (JsonException e) {
            throw Problem.badRequest("the value is not a JSON document: " + e.getMessage());
        }
        return words("JSON.SET", key, "$", text);
    }
}
