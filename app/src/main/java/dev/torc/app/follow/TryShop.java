package dev.torc.app.follow;

import dev.torc.follow.postgres.Database;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.NodeClient;
import dev.torc.protocol.client.RespValue;
import dev.torc.store.marks.Marks;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The application of {@code torc follow try}. It loads values from a table into the cache, and never invalidates. */
final class TryShop implements AutoCloseable {
    static final String TABLE = """
            CREATE TABLE products (id int PRIMARY KEY, name text, category text, price int);
            ALTER TABLE products REPLICA IDENTITY FULL;
            INSERT INTO products VALUES (1, 'Sencha', 'tea', 400), (2, 'Assam', 'tea', 350),
                (3, 'Espresso', 'coffee', 900), (4, 'Mocha', 'coffee', 950), (5, 'Teapot', 'pots', 2500)""";

    static final String RULES = """
            products:
              keys: ["product:{id}"]
              tags: ["category:{category}"]
            """;

    /** Key, tag and text of all values, for the first 20 products. */
    private static final String VALUES = """
            WITH shown AS (SELECT id, category, concat(name, ' ', price) AS line FROM products ORDER BY id LIMIT 20)
            SELECT concat('product:', id), NULL, line FROM shown
            UNION ALL SELECT 'page:' || category, 'category:' || category, string_agg(line, ', ')
                FROM shown WHERE category IS NOT NULL GROUP BY category
            UNION ALL SELECT 'home', 'table:products', 'Welcome'""";

    record Value(String key, @Nullable String tag, String text) {}

    private final Database database;
    private final NodeClient cache;
    private final Map<String, Value> cached = new LinkedHashMap<>();

    TryShop(Database database, Cluster cluster) throws IOException {
        this.database = database;
        this.cache = cluster.access().connect(cluster.nodes().getFirst());
    }

    /** Loads what the cache lacks. It takes leases before it reads the values, so that it stores no old one. */
    void load() throws IOException, SQLException {
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement()) {
            statement.execute("SET lock_timeout = '1s'"); // the user's open transaction may have locked the table
            Map<String, String> leases = new HashMap<>();
            try {
                List<Value> wanted = values(statement);
                cached.clear();
                for (Value value : wanted) {
                    lease(value, leases);
                }
                for (Value value : values(statement)) {
                    store(value, leases.remove(value.key));
                }
            } finally {
                for (Map.Entry<String, String> unused : leases.entrySet()) {
                    cache.ask("RELEASE", unused.getKey(), unused.getValue());
                }
            }
        }
    }

    private static List<Value> values(Statement statement) throws SQLException {
        List<Value> values = new ArrayList<>();
        try (ResultSet rows = statement.executeQuery(VALUES)) {
            while (rows.next()) {
                values.add(new Value(rows.getString(1), rows.getString(2), rows.getString(3)));
            }
        }
        return values;
    }

    private void lease(Value value, Map<String, String> leases) throws IOException {
        RespValue reply = cache.attempt("FETCH", value.key, "WAIT", 0);
        if (reply.isError() || !reply.item(0).isNull()) { // the user may have stored another type there
            cached.put(value.key, value);
        } else if (!reply.item(1).isNull()) {
            leases.put(value.key, reply.item(1).text());
        }
    }

    /** A value that is refused was invalidated during its load. The next look finds it gone. */
    private void store(Value value, @Nullable String lease) throws IOException {
        if (lease != null) {
            List<Object> words = new ArrayList<>(List.of("SET", value.key, value.text, "LEASE", lease));
            if (value.tag != null) {
                words.addAll(List.of("TAGS", 1, value.tag));
            }
            cache.ask(words.toArray());
            cached.put(value.key, value);
        }
    }

    /** Asks the cache for all loaded values, and returns those that it has lost since the last call. */
    List<Value> takeGone() throws IOException {
        for (String key : cached.keySet()) {
            cache.send(NodeClient.words("EXISTS", key));
        }
        List<Value> gone = new ArrayList<>();
        for (Value value : cached.values()) {
            if (cache.answer().integer() == 0) {
                gone.add(value);
            }
        }
        gone.forEach(value -> cached.remove(value.key));
        return gone;
    }

    /** Returns the time before which the cache has all commits of a source. */
    long watermarkMs(String source) throws IOException {
        return Marks.parse(cache.ask("REGION", "MARKS", source).item(2).text()).heardMs();
    }

    @Override
    public void close() {
        cache.close();
    }
}
