package dev.torc.sync;

import dev.torc.copy.Command;
import dev.torc.copy.DatabaseKey;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.protocol.client.RespValue;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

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
            boolean isMovable = command.item(2).items(RespValue::text).contains("movablekeys");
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
    List<DatabaseKey> keys(int database, List<byte[]> words) throws IOException {
        String name = Command.name(words);
        Keys keys = byName.get(name);
        if (keys != null && keys.first == 0 && words.size() > 1) {
            keys = byName.getOrDefault(name + "|" + Command.word(words, 1), keys);
        }
        if (keys == null || name.equals("SPUBLISH")) {
            return List.of();
        }
        int last = keys.last < 0 ? words.size() + keys.last : Math.min(keys.last, words.size() - 1);
        int step = Math.max(1, keys.step);
        Stream<byte[]> names = keys.isMovable
                ? ask(words)
                : IntStream.iterate(keys.first, i -> i > 0 && i <= last, i -> i + step)
                        .mapToObj(words::get);
        return names.map(key -> DatabaseKey.of(database, key)).distinct().toList();
    }

    private Stream<byte[]> ask(List<byte[]> words) throws IOException {
        Object[] question =
                Stream.concat(Stream.of("COMMAND", "GETKEYS"), words.stream()).toArray();
        try {
            return server.ask(question).items(key -> Objects.requireNonNull(key.bytes())).stream();
        } catch (RefusedException e) {
            if (!e.error().startsWith("ERR") || e.error().startsWith("ERR unknown")) {
                throw e;
            }
            return Stream.of(); // a script without keys
        }
    }
}
