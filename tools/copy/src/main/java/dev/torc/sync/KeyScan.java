package dev.torc.sync;

import dev.torc.nodes.NodeClient;
import dev.torc.protocol.client.RespValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Iterates over the names of a server's keys. */
final class KeyScan {
    private static final byte[] SCAN = Target.ascii("SCAN");
    private static final byte[] MATCH = Target.ascii("MATCH");
    private static final byte[] COUNT = Target.ascii("COUNT");
    private static final byte[] PAGE = Target.ascii("1000");

    /** Receives some names at a time. A name may come twice. */
    interface Taker {
        void take(List<DatabaseKey> keys) throws IOException;
    }

    private KeyScan() {}

    /** Selects a database, and returns those of some random keys that a filter selects. */
    static List<DatabaseKey> sample(NodeClient server, int database, Filter filter, int count) throws IOException {
        server.select(database);
        for (int i = 0; i < count; i++) {
            server.send(Target.ascii("RANDOMKEY"));
        }
        Set<DatabaseKey> keys = new HashSet<>();
        for (int i = 0; i < count; i++) {
            RespValue answer = server.receive();
            byte[] name = answer.isError() ? null : answer.bytes(); // a server may forbid RANDOMKEY
            if (name != null) {
                keys.add(DatabaseKey.of(database, name));
            }
        }
        return keys.stream().filter(filter::has).toList();
    }

    /**
     * Passes on all keys that a filter selects. The taker may use the connection, too, but only in the same database.
     */
    static void run(NodeClient server, Filter filter, Taker taker) throws IOException {
        for (int database : server.databases().keySet()) {
            if (!filter.hasDatabase(database)) {
                continue;
            }
            byte[] cursor = Target.ascii("0");
            do {
                server.select(database);
                if (filter.pattern().isEmpty()) {
                    server.send(SCAN, cursor, COUNT, PAGE);
                } else {
                    server.send(SCAN, cursor, MATCH, new DatabaseKey(0, filter.pattern()).bytes(), COUNT, PAGE);
                }
                RespValue page = server.answer();
                List<DatabaseKey> keys = new ArrayList<>();
                for (RespValue name : page.item(1).items()) {
                    byte[] bytes = name.bytes();
                    if (bytes != null) {
                        keys.add(DatabaseKey.of(database, bytes));
                    }
                }
                if (!keys.isEmpty()) {
                    taker.take(keys);
                }
                cursor = Target.ascii(page.item(0).text());
            } while (cursor.length != 1 || cursor[0] != '0');
        }
    }
}
