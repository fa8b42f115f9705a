package dev.torc.console.shell;

import static dev.torc.nodes.NodeClient.words;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.torc.console.http.Problem;
import dev.torc.console.users.User;
import dev.torc.protocol.client.RespValue;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Guards what a server opens only to its own machine, by a setting with the value {@code local}. The server sees the
 * console's address, and cannot tell that the visitor is elsewhere.
 */
final class LocalOnly {
    private static final Set<String> PROTECTED_SETTINGS = Set.of("dir", "dbfilename");
    private static final Set<String> MODULE_CHANGES = Set.of("module|load", "module|loadex", "module|unload");

    private LocalOnly() {}

    /** @throws Problem if the visitor is on another machine, and the node does not open the command to all */
    static void check(User user, Node node, CommandTable.Info info, List<byte[]> words) throws IOException {
        String setting = user.isLocal() ? null : opening(info.name(), words);
        if (setting == null) {
            return;
        }
        RespValue reply = user.commands().ask(node, words("CONFIG", "GET", setting));
        if (reply.isError()
                || reply.items().size() != 2
                || !reply.item(1).text().equals("yes")) {
            throw new Problem(
                    Problem.FORBIDDEN,
                    "this command is closed to other machines (expected: '" + setting
                            + " yes' at the server, and permission to run CONFIG GET)");
        }
    }

    /** Returns the setting that opens a command; null if it needs none. */
    private static @Nullable String opening(String name, List<byte[]> words) {
        if (name.equals("debug") || name.startsWith("debug|")) {
            return "enable-debug-command";
        }
        for (int i = 2; name.equals("config|set") && i < words.size(); i += 2) {
            if (PROTECTED_SETTINGS.contains(new String(words.get(i), ISO_8859_1).toLowerCase(Locale.ROOT))) {
                return "enable-protected-configs";
            }
        }
        return MODULE_CHANGES.contains(name) ? "enable-module-command" : null;
    }
}
