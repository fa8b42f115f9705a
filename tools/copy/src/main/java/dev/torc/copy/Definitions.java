package dev.torc.copy;

import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.protocol.client.RespValue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Reads and writes what a server has beside its keys: libraries of functions, and users. */
public final class Definitions {
    private Definitions() {}

    /**
     * Returns the libraries of each primary: their texts in Latin-1, by name.
     *
     * @throws RefusedException if this user may not list them
     */
    public static List<Map<String, String>> libraries(ClusterClient side) throws IOException {
        return side.atAll(node -> {
            Map<String, String> texts = new TreeMap<>();
            if (Info.of(node, "memory").text("number_of_libraries").equals("0")) {
                return texts; // this user need not have the right to list them
            }
            for (RespValue library : list(node, "FUNCTION", "LIST", "WITHCODE")) {
                RespValue name = library.get("library_name");
                RespValue code = library.get("library_code");
                if (name == null || code == null) {
                    throw new IOException(node.address() + ": FUNCTION LIST has a library without name or code");
                }
                texts.put(name.text(), new String(Objects.requireNonNull(code.bytes()), StandardCharsets.ISO_8859_1));
            }
            return texts;
        });
    }

    /** Loads a library at all primaries, in place of one with its name. Returns the error, or an empty text. */
    public static String load(ClusterClient target, byte[] library) throws IOException {
        return everywhere(target, "FUNCTION", "LOAD", "REPLACE", library);
    }

    /**
     * Returns the lines of ACL LIST by the users' names, for each primary.
     *
     * @throws RefusedException if this user may not list them
     */
    public static List<Map<String, String>> users(ClusterClient side) throws IOException {
        return side.atAll(node -> {
            Map<String, String> lines = new TreeMap<>();
            for (RespValue line : list(node, "ACL", "LIST")) {
                lines.put(line.text().split(" ", 3)[1], line.text());
            }
            return lines;
        });
    }

    /** Creates a user at all primaries from a line of ACL LIST. Returns the error, or an empty text. */
    public static String addUser(ClusterClient target, String line) throws IOException {
        List<String> words = new ArrayList<>(List.of(line.split(" ", -1)));
        words.set(0, "SETUSER");
        words.addFirst("ACL");
        return everywhere(target, words.toArray());
    }

    private static String everywhere(ClusterClient target, Object... words) throws IOException {
        try {
            target.atAll(node -> node.ask(words));
            return "";
        } catch (RefusedException e) {
            return e.error().replaceAll("#\\p{XDigit}+", "#…"); // an error may repeat the hashes of passwords
        }
    }

    /** Returns the items of a reply, or none if the server lacks the command, as Redis 6 and the first Torc do. */
    private static List<RespValue> list(NodeClient node, String... words) throws IOException {
        try {
            return node.call(words).items();
        } catch (RefusedException e) {
            if (e.error().startsWith("ERR unknown command") || e.error().startsWith("ERR Torc does not run scripts")) {
                return List.of();
            }
            throw e;
        }
    }
}
