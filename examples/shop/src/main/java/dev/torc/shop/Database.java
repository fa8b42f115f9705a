package dev.torc.shop;

import dev.torc.app.process.LocalPorts;
import dev.torc.follow.postgres.LocalPostgres;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.LongAdder;

/** PostgreSQL with a table of products. A query takes {@value #QUERY_MS} ms, as one with some joins would. */
final class Database implements Products {
    static final int PRODUCTS = 2_000;

    private static final int QUERY_MS = 50;
    private static final int CONNECTIONS = 50;

    private final int port = LocalPorts.anyFree();
    private final LocalPostgres postgres;
    private final BlockingQueue<Connection> free = new ArrayBlockingQueue<>(CONNECTIONS);

    private final LongAdder queries = new LongAdder();
    private final AtomicInteger running = new AtomicInteger();
    private final AtomicInteger runningMost = new AtomicInteger();
    private final AtomicIntegerArray runningOfProduct = new AtomicIntegerArray(PRODUCTS);
    private final AtomicInteger sameMost = new AtomicInteger();

    /**
     * How the database was used.
     *
     * @param atOnce most queries at the same time, those that waited for a connection included
     * @param sameAtOnce most of them for the same product
     */
    record Load(long queries, int atOnce, int sameAtOnce) {}

    Database() throws IOException, SQLException {
        postgres = LocalPostgres.start(port);
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE product (id int PRIMARY KEY, name text, cents int)");
            statement.execute("INSERT INTO product SELECT id, 'product ' || id, 100 + id FROM generate_series(0, "
                    + (PRODUCTS - 1) + ") id");
            statement.execute("CREATE PUBLICATION torc_shop FOR TABLE product");
        }
        for (int i = 0; i < CONNECTIONS; i++) {
            free.add(connect());
        }
    }

    Connection connect() throws SQLException {
        return DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=postgres");
    }

    String url() {
        return postgres.url();
    }

    @Override
    public Product get(int id) throws SQLException, InterruptedException {
        queries.increment();
        runningMost.accumulateAndGet(running.incrementAndGet(), Math::max);
        sameMost.accumulateAndGet(runningOfProduct.incrementAndGet(id), Math::max);
        Connection connection = free.take();
        try (PreparedStatement query =
                connection.prepareStatement("SELECT name, cents, pg_sleep(?) FROM product WHERE id = ?")) {
            query.setDouble(1, QUERY_MS / 1000.0);
            query.setInt(2, id);
            try (ResultSet row = query.executeQuery()) {
                row.next();
                return new Product(id, row.getString(1), row.getInt(2));
            }
        } finally {
            free.add(connection);
            runningOfProduct.decrementAndGet(id);
            running.decrementAndGet();
        }
    }

    /** Returns what was counted since the last call. */
    Load load() {
        return new Load(queries.sumThenReset(), runningMost.getAndSet(0), sameMost.getAndSet(0));
    }

    @Override
    public void close() {
        postgres.close();
    }
}
