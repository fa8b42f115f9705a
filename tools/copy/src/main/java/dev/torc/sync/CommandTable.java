package dev.torc.sync;

import dev.torc.copy.Command;
import dev.torc.copy.DatabaseKey;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.protocol.client.RespValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Finds the keys in a server's commands, as the server itself describes them. */
final class CommandTable {
    /** Index of the subcommands in a command's description. */
    private static final int SUBCOMMANDS = 9;

    private record Keys(int first, int last, int step, boolean isMovable) {}

    private final Map<String, Keys> byName = new HashMap<>();
    private final NodeClient server;

    CommandTable(NodeClient server) throws IOException {
        this.server = server;
        add(server.call("COMMAND").items());
    }

    private void add(List<RespValue> commands) throws IOException {
        for (RespValue command : commands) {
            boolean isMovable = false;
            for (RespValue flag : command.item(2).items()) {
                isMovable |= flag.text().equals("movablekeys");
            }
            int first = (int) command.item(3).integer();
            int last = (int) command.item(4).integer();
            int step = (int) command.item(5).integer();
            byName.put(command.item(0).text().toUpperCase(Locale.ROOT), new Keys(first, last, step, isMovable));
            if (command.items().size() > SUBCOMMANDS) { // since Redis 7; the names look like "xgroup|create"
                add(command.item(SUBCOMMANDS).items());
            }
        }
    }

    /** Returns all names in upper case. Those of subcommands look like {@code XGROUP|CREATE}. */
    Set<String> names() {
        return Set.copyOf(byName.keySet());
    }

    /**
     * Returns the keys of a command without duplicates. The list is empty for commands that have no keys or are
     * unknown.
     */
    List<byte[]> keys(List<byte[]> words) throws IOException {
        String name = Command.name(words);
        Keys keys = byName.get(name);
        if (keys != null && keys.first == 0 && words.size() > 1) {
            keys = byName.getOrDefault(name + "|" + Command.word(words, 1), keys);
        }
        if (keys == null || name.equals("SPUBLISH")) {
            return List.of();
        }
        if (keys.isMovable) {
            return ask(words);
        }
        List<byte[]> found = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        int last = keys.last < 0 ? words.size() + keys.last : Math.min(keys.last, words.size() - 1);
        for (int i = keys.first; i > 0 && i <= last; i += Math.max(1, keys.step)) {
            if (seen.add(DatabaseKey.of(0, words.get(i)).name())) {
                found.add(words.get(i));
            }
        }
        return found;
    }

    private List<byte[]> ask(List<byte[]> words) throws IOException {
        byte[][] question = new byte[words.size() + 2][];
        System.arraycopy(NodeClient.words("COMMAND", "GETKEYS"), 0, question, 0, 2);
        for (int i = 0; i < words.size(); i++) {
            question[i + 2] = words.get(i);
        }
        server.send(question);
        List<byte[]> found = new ArrayList<>();
        try {
            for (RespValue key : server.answer().items()) {
                byte[] bytes = key.bytes();
                if (bytes != null) {
                    found.add(bytes);
                }
            }
        } catch (RefusedException e) {
            return List.of(); // a script without keys
        }
        return found;
    }
}
