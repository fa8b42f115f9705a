package dev.torc.console.keys;

import static dev.torc.nodes.NodeClient.words;

import dev.torc.console.users.Commands;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.protocol.client.RespValue;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The keys that one primary has in one database. */
record Database(Node node, int number, long keys) {
    /** Number of databases that are tried for a user who may not run INFO. */
    private static final int TRIED_MAX = 256;

    /** Returns the databases that have keys, of all primaries. */
    static List<Database> all(Commands commands) throws IOException {
        List<Database> all = new ArrayList<>();
        for (Node node : commands.primaries()) {
            RespValue info = commands.ask(node, words("INFO", "keyspace"));
            if (!info.isError() && info.text().contains("# Keyspace")) {
                NodeClient.databasesIn(info.text())
                        .forEach((number, keys) -> all.add(new Database(node, number, keys)));
            } else {
                all.addAll(commands.in(0).with(node, client -> tryEach(node, client)));
            }
        }
        return all;
    }

    /** Finds the databases by selecting them, up to the first one that is refused. */
    private static List<Database> tryEach(Node node, NodeClient client) throws IOException {
        List<Database> found = new ArrayList<>();
        for (int number = 0; number < TRIED_MAX; number++) {
            try {
                client.use(number);
            } catch (RefusedException e) {
                break;
            }
            long keys = Commands.checked(client.attempt("DBSIZE")).integer();
            if (keys > 0) {
                found.add(new Database(node, number, keys));
            }
        }
        return found;
    }
}
