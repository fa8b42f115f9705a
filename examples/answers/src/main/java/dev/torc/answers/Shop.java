package dev.torc.answers;

import dev.torc.app.process.LocalPorts;
import dev.torc.follow.postgres.LocalPostgres;
import dev.torc.testing.TestServer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisDataException;

/** Starts what an application would find running: PostgreSQL with some products, a server, and a follower. */
final class Shop implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final String TABLE = """
            CREATE TABLE product (id int PRIMARY KEY, name text, price int);
            INSERT INTO product VALUES (1, 'kettle', 20), (2, 'toaster', 35), (3, 'bicycle', 300);
            CREATE PUBLICATION torc_shop FOR TABLE product""";

    /** Stops what was started, the latest first. */
    private final Deque<Runnable> stops = new ArrayDeque<>();

    final Connection database;
    final UnifiedJedis torc;
    private final Process follower;

    Shop() throws IOException, SQLException {
        try {
            int port = LocalPorts.anyFree();
            LocalPostgres postgres = LocalPostgres.start(port);
            stops.push(postgres::close);
            database = DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=postgres");
            execute(TABLE);

            TestServer server = TestServer.start("--search-timeout", Long.toString(PATIENCE.toMillis()));
            stops.push(server::close);
            torc = connect(server.port());
            stops.push(torc::close);

            Process started = follow(postgres.url(), server.uri());
            stops.push(() -> started.destroyForcibly().onExit().join());
            follower = started;
            awaitFollower();
        } catch (IOException | SQLException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private static UnifiedJedis connect(int port) {
        var config = DefaultJedisClientConfig.builder().timeoutMillis((int) PATIENCE.toMillis());
        return RedisClient.builder()
                .hostAndPort("127.0.0.1", port)
                .clientConfig(config.build())
                .build();
    }

    /** Starts {@code torc follow --database URL --name shop --server ADDRESS rules.yml} from this class path. */
    private static Process follow(String database, String server) throws IOException {
        Path rules = Files.createTempFile("answers-rules-", ".yml");
        rules.toFile().deleteOnExit();
        try (InputStream in = Objects.requireNonNull(Shop.class.getResourceAsStream("/rules.yml"))) {
            Files.copy(in, rules, StandardCopyOption.REPLACE_EXISTING);
        }
        ProcessBuilder torc = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                "dev.torc.app.Main");
        torc.command().addAll(List.of("follow", "--database", database, "--name", "shop", "--server", server));
        torc.command().addAll(List.of("--quiet", rules.toString()));
        Process process = torc.redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroy));
        return process;
    }

    /** Changes the database, and returns when the follower has told the cache. */
    void change(String sql) throws SQLException {
        execute(sql);
        awaitFollower();
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = database.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Waits until the server has the invalidations of all commits before this moment. */
    private void awaitFollower() {
        try {
            Commands.send(torc, List.of("REGION", "WAIT", Long.toString(PATIENCE.toMillis() - 1000), "database:shop"));
        } catch (JedisDataException e) {
            String state = follower.isAlive() ? "has not caught up" : "has ended with code " + follower.exitValue();
            throw new IllegalStateException("torc follow " + state, e);
        }
    }

    @Override
    public void close() {
        stops.forEach(Runnable::run);
    }
}
