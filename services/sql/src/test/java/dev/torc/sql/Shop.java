package dev.torc.sql;

import dev.torc.nodes.LocalServers;
import dev.torc.topology.Node;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** A server with a few keys of each kind. */
final class Shop implements AutoCloseable {
    private static final String DATA = """
            HSET user:1 name Ann city Bern age 30 zip 0815 first-seen May key k1
            HSET user:2 name Bob city Bern age 41 zip 3000
            HSET user:3 name 李 city Zürich age 9
            RPUSH user:1:cart tea milk
            SET order:1 {"customer":1,"total":12.5,"paid":true,"address":{"city":"Thun"}}
            SET order:2 {"customer":1,"total":7,"paid":false}
            SET order:3 {"customer":3,"total":100,"paid":true}
            SET order:next 4
            SET session:ü token EX 100000
            SET odd:[a]*?\\ x
            SET odd:50% y
            SET {a}:1 z
            SADD colours red
            ZADD scores 1.5 ann
            XADD events 1-1 item 17
            """;

    private final LocalServers servers;
    final Node node;

    Shop(Path directory) throws IOException {
        servers = new LocalServers(directory);
        node = servers.start();
        for (String line : DATA.lines().toList()) {
            ask(line);
        }
    }

    String ask(String line) throws IOException {
        return LocalServers.ask(node, line.split(" "));
    }

    String address() {
        return "127.0.0.1:" + node.port();
    }

    Connection connect(String options) throws SQLException {
        return DriverManager.getConnection("jdbc:torc://" + address() + options);
    }

    /** Returns a result with spaces between its cells and semicolons between its rows. */
    String query(String options, String sql) throws SQLException {
        try (Connection connection = connect(options);
                Statement statement = connection.createStatement()) {
            return text(statement.executeQuery(sql));
        }
    }

    static String text(ResultSet result) throws SQLException {
        List<String> rows = new ArrayList<>();
        while (result.next()) {
            List<String> cells = new ArrayList<>();
            for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                cells.add(result.getString(i));
            }
            rows.add(String.join(" ", cells));
        }
        return String.join("; ", rows);
    }

    @Override
    public void close() {
        servers.close();
    }
}
