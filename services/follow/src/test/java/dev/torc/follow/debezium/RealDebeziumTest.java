package dev.torc.follow.debezium;

import static dev.torc.follow.debezium.Connector.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.follow.TestCache;
import dev.torc.follow.TestPostgres;
import dev.torc.follow.apply.DatabaseFollower;
import dev.torc.follow.apply.FollowStatus;
import dev.torc.follow.postgres.LocalPostgres;
import dev.torc.follow.rules.Rule;
import dev.torc.follow.rules.RulesFile;
import dev.torc.peers.FreePort;
import dev.torc.peers.MysqlServer;
import dev.torc.peers.Nightly;
import dev.torc.relay.KafkaAccess;
import dev.torc.relay.LocalBroker;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Followers behind real databases, Debezium and Kafka, with the settings of the manual. Each test has tables of its
 * own. All have rows from the start, since a new topic would invalidate everything and so hide what is missed.
 */
@Nightly
class RealDebeziumTest {
    private static final Path MANUAL = Path.of("../../docs/database-debezium.md");
    private static final String MARIADB = "shop";
    private static final String POSTGRES = "pg";

    /** A connector of the same PostgreSQL without publish_via_partition_root, and without schemas in its events. */
    private static final String UNROUTED = "unrouted";

    private static final String MARIADB_TABLES = """
            CREATE DATABASE shop; USE shop;
            CREATE TABLE items (id bigint unsigned PRIMARY KEY, price decimal(6, 2), code varbinary(4));
            INSERT INTO items VALUES (1, 1.5, x'0a'), (2, 0, NULL), (18446744073709551615, 0, NULL);
            CREATE TABLE authors (id int PRIMARY KEY, name text);
            CREATE TABLE books (id int PRIMARY KEY, author int, FOREIGN KEY (author) REFERENCES authors (id)
                ON DELETE CASCADE ON UPDATE CASCADE);
            CREATE TABLE reviews (id int PRIMARY KEY, book int REFERENCES books (id) ON DELETE SET NULL);
            INSERT INTO authors VALUES (1, ''), (2, ''), (3, '');
            INSERT INTO books VALUES (1, 1), (2, 2), (3, 3);
            INSERT INTO reviews VALUES (1, 1)""";
    private static final List<String> MARIADB_PLAIN = List.of(
            "emptied", "narrowed", "swapped", "indexed", "shelves", "boxes", "prepared", "stated", "hidden", "seen");
    private static final String MARIADB_RULES =
            """
            items: {keys: ["item:{id}", "price:{price}", "code:{code}"]}
            books: {tags: "author:{author}"}
            reviews: {keys: "review:{id}"}
            """ + plainRules("emptied", "narrowed", "swapped", "indexed", "boxes", "prepared", "stated", "seen");

    private static final String POSTGRES_TABLES = """
            CREATE TABLE products (id int PRIMARY KEY, category numeric(4, 1) NOT NULL);
            ALTER TABLE products REPLICA IDENTITY FULL;
            INSERT INTO products VALUES (1, 1), (2, 2), (3, 3);
            CREATE TABLE migrated (id int PRIMARY KEY, x int);
            INSERT INTO migrated VALUES (1, 0);
            CREATE TABLE orders (id int PRIMARY KEY, x int) PARTITION BY LIST (id);
            CREATE TABLE orders_2026 PARTITION OF orders FOR VALUES IN (1, 2);
            CREATE TABLE orders_eu PARTITION OF orders FOR VALUES IN (3);
            INSERT INTO orders VALUES (1, 0), (2, 0), (3, 0);
            CREATE TABLE logs (id int PRIMARY KEY) PARTITION BY LIST (id);
            CREATE TABLE logs_old PARTITION OF logs FOR VALUES IN (1);
            CREATE TABLE logs_older PARTITION OF logs FOR VALUES IN (2);
            INSERT INTO logs VALUES (1), (2)""";
    private static final String POSTGRES_RULES = "products: {keys: 'product:{id}', tags: 'category:{category}'}\n"
            + plainRules("migrated", "orders", "logs");
    private static final String UNROUTED_RULES = "orders: {keys: 'unrouted:{id}'}";

    private static final Deque<AutoCloseable> STARTED = new ArrayDeque<>();
    private static LocalBroker broker;
    private static Admin admin;
    private static MysqlServer mariadb;
    private static LocalPostgres postgres;
    private static TestCache cache;

    private static String plainRules(String... tables) {
        return String.join(
                "",
                Stream.of(tables)
                        .map(name -> name + ": {keys: '" + name + ":{id}'}\n")
                        .toList());
    }

    /** Returns the first code of a language behind a heading of the manual. */
    private static String manual(String heading, String language) throws IOException {
        String section = Files.readString(MANUAL).split("# " + heading + "\n", 2)[1];
        return section.split("```" + language + "\n", 2)[1].split("```", 2)[0];
    }

    private static <T extends AutoCloseable> T started(T program) {
        STARTED.push(program);
        return program;
    }

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        KafkaConnect.require();
        mariadb = started(MysqlServer.start(MysqlServer.Kind.MARIADB, "--binlog-row-metadata=NO_LOG"));
        mariadb.sql(MARIADB_TABLES, manual("MySQL and MariaDB", "sql"));
        MARIADB_PLAIN.forEach(table -> mariadb.sql(
                "CREATE TABLE shop." + table + " (id int PRIMARY KEY, x int)",
                "INSERT INTO shop." + table + " VALUES (1, 1)"));
        mariadb.sql("ALTER TABLE shop.seen ADD FOREIGN KEY (x) REFERENCES shop.hidden (id) ON DELETE CASCADE");
        postgres = started(TestPostgres.start());
        postgres.run(POSTGRES_TABLES);
        broker = LocalBroker.start(
                Path.of("../../tests/kafka/target/broker"), FreePort.find(), FreePort.find(), folder.resolve("kafka"));
        STARTED.push(broker::kill);
        admin = started(Admin.create(Map.of("bootstrap.servers", broker.address())));
        KafkaConnect connect = started(new KafkaConnect(
                broker.address(),
                folder,
                mariadbConnector(),
                postgresConnector(POSTGRES),
                postgresConnector(UNROUTED) + """
                        publish.via.partition.root=false
                        key.converter.schemas.enable=false
                        value.converter.schemas.enable=false
                        """));
        cache = started(new TestCache());
        try {
            follow(MARIADB, MARIADB_RULES);
            follow(POSTGRES, POSTGRES_RULES);
            follow(UNROUTED, UNROUTED_RULES);
        } catch (ConditionTimeoutException e) {
            throw new AssertionError("Debezium has sent no heartbeat. Its errors: " + connect.errors(), e);
        }
    }

    private static String mariadbConnector() throws IOException {
        return manual("The connector", "properties")
                + manual("MySQL and MariaDB", "properties")
                + """
                database.hostname=127.0.0.1
                database.port=%d
                database.user=root
                database.server.id=1
                schema.history.internal.kafka.bootstrap.servers=%s
                table.exclude.list=shop.hidden
                """.formatted(mariadb.port(), broker.address());
    }

    private static String postgresConnector(String prefix) throws IOException {
        return manual("The connector", "properties")
                + manual("PostgreSQL", "properties")
                + """
                database.hostname=127.0.0.1
                database.port=%d
                database.user=postgres
                database.dbname=postgres
                topic.prefix=%2$s
                slot.name=%2$s
                publication.name=%2$s
                """.formatted(URI.create(postgres.url()).getPort(), prefix);
    }

    private static DebeziumSource source(String prefix, List<Rule> rules, FollowStatus status) {
        Properties patient = new Properties();
        patient.putAll(Map.of("request.timeout.ms", "60000", "default.api.timeout.ms", "60000"));
        patient.put("session.timeout.ms", "60000");
        KafkaAccess kafka = new KafkaAccess(broker.address(), patient);
        return new DebeziumSource(
                new DebeziumSource.Options(kafka, prefix, prefix, Duration.ofMillis(250), false), rules, status);
    }

    /** Nothing but the manual's heartbeat commits here, so the wait for the watermark tests it. */
    private static void follow(String prefix, String rulesText) throws Exception {
        until(() -> admin.listTopics().names().get().stream().anyMatch(topic -> topic.startsWith(prefix + ".")));
        List<Rule> rules = RulesFile.parse("rules.yml", rulesText);
        FollowStatus status = new FollowStatus(prefix);
        started(DatabaseFollower.start(source(prefix, rules, status), rules, cache.cluster(), status));
        catchUp(prefix);
    }

    @AfterAll
    static void stop() throws Exception {
        while (!STARTED.isEmpty()) {
            STARTED.pop().close();
        }
    }

    private static void catchUp(String prefix) {
        cache.awaitWatermark("database:" + prefix);
    }

    private static void inMariadb(String... statements) {
        mariadb.sql("USE shop;" + String.join(";", statements));
        catchUp(MARIADB);
    }

    private static void inPostgres(String... statements) throws IOException {
        postgres.run(statements);
        catchUp(POSTGRES);
        catchUp(UNROUTED);
    }

    private static List<String> warnings(String prefix, String rules) throws IOException {
        try (DebeziumSource source = source(prefix, RulesFile.parse("rules.yml", rules), new FollowStatus(prefix))) {
            return source.warnings();
        }
    }

    @Test
    void rowsOfMariadbEndTheirKeysAlsoWithUnsignedIds() {
        String[] keys = {"item:1", "item:2", "item:18446744073709551615", "price:1.50", "code:0a", "emptied:1"};
        cache.set(keys);
        inMariadb("UPDATE items SET price = 9 WHERE id <> 2", "TRUNCATE emptied");
        assertThat(cache.existing(keys)).containsExactly("item:2");
    }

    @Test
    void foreignKeysEndWhatTheyChangeInMariadb() {
        cache.setTagged("by:1", "author:1");
        cache.setTagged("by:2", "author:2");
        cache.set("review:1");
        inMariadb("UPDATE authors SET name = 'new'");
        assertThat(cache.existing("by:1", "by:2", "review:1")).hasSize(3);

        inMariadb("DELETE FROM authors WHERE id = 1");
        assertThat(cache.existing("by:1", "by:2", "review:1")).containsExactly("by:2");

        cache.setTagged("by:7", "author:7");
        cache.set("review:1");
        inMariadb("UPDATE authors SET id = 7 WHERE id = 2");
        assertThat(cache.existing("by:2", "by:7", "review:1")).containsExactly("review:1");
    }

    @Test
    void aForeignKeyThatIsAddedLaterCountsToo() {
        inMariadb("ALTER TABLE boxes ADD FOREIGN KEY (x) REFERENCES shelves (id) ON DELETE CASCADE");
        cache.set("boxes:1", "item:2");
        inMariadb("DELETE FROM shelves");
        assertThat(cache.existing("boxes:1", "item:2")).containsExactly("item:2");
    }

    @Test
    void migrationsOfMariadbEndTheirTables() {
        cache.set("narrowed:1", "swapped:1", "indexed:1");
        inMariadb(
                "ALTER TABLE narrowed DROP COLUMN x",
                "CREATE TABLE fresh LIKE swapped",
                "RENAME TABLE swapped TO stale, fresh TO swapped",
                "DROP TABLE stale",
                "ALTER TABLE indexed ADD INDEX (x)");
        assertThat(cache.existing("narrowed:1", "swapped:1", "indexed:1")).containsExactly("indexed:1");
    }

    @Test
    void theTopicOfSchemaChangesKeepsAllRecords() throws Exception {
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, MARIADB);
        assertThat(admin.describeConfigs(List.of(topic))
                        .all()
                        .get()
                        .get(topic)
                        .get("retention.ms")
                        .value())
                .isEqualTo("-1");
    }

    @Test
    void debeziumShowsXaAtPrepareAndNotAtCommit() {
        cache.set("prepared:1");
        inMariadb("XA START 'x'", "UPDATE prepared SET x = 2", "XA END 'x'", "XA PREPARE 'x'");
        assertThat(cache.existing("prepared:1")).isEmpty();

        cache.set("prepared:1");
        inMariadb("XA COMMIT 'x'");
        assertThat(cache.existing("prepared:1")).isNotEmpty();
    }

    @Test
    void debeziumShowsALoggedStatementOnlyBehindAComment() {
        cache.set("stated:1");
        inMariadb("SET binlog_format = STATEMENT", "UPDATE stated SET x = 2");
        assertThat(cache.existing("stated:1")).isNotEmpty();

        inMariadb("SET binlog_format = STATEMENT", "/* job */ UPDATE stated SET x = 3");
        assertThat(cache.existing("stated:1")).isEmpty();
    }

    @Test
    void debeziumShowsNoCascadeOfAnUncapturedParentAndTheFollowerWarns() throws IOException {
        cache.set("seen:1");
        inMariadb("DELETE FROM hidden");
        assertThat(cache.existing("seen:1")).isNotEmpty();
        assertThat(warnings(MARIADB, plainRules("seen")))
                .singleElement()
                .asString()
                .contains("foreign keys", "[shop.hidden]");
        assertThat(warnings(MARIADB, plainRules("hidden")))
                .singleElement()
                .asString()
                .contains("no topic yet", "[hidden]");
    }

    @Test
    void rowsOfPostgresEndTheirKeysAndTags() throws IOException {
        String[] keys = {"product:1", "product:2", "product:3", "old", "new", "other"};
        cache.set(keys);
        cache.setTagged("old", "category:1.0");
        cache.setTagged("new", "category:7.5");
        cache.setTagged("other", "category:3.0");
        inPostgres("UPDATE products SET category = 7.5 WHERE id = 1", "DELETE FROM products WHERE id = 2");
        assertThat(cache.existing(keys)).containsExactly("product:3", "other");

        inPostgres("TRUNCATE products");
        assertThat(cache.existing(keys)).isEmpty();
    }

    @Test
    void withoutRoutingPartitionsAreFoundByTheirNamesOrWarnedOf() throws IOException {
        String[] keys = {"orders:1", "orders:2", "orders:3", "unrouted:1", "unrouted:2", "unrouted:3"};
        cache.set(keys);
        inPostgres("UPDATE orders SET x = 1 WHERE id <> 2");
        assertThat(cache.existing(keys)).containsExactly("orders:2", "unrouted:2", "unrouted:3");
        assertThat(warnings(UNROUTED, UNROUTED_RULES))
                .singleElement()
                .asString()
                .contains("[orders]", "publish_via_partition_root");
        assertThat(warnings(POSTGRES, UNROUTED_RULES)).isEmpty();
    }

    @Test
    void debeziumShowsNoDdlOfPostgres() throws IOException {
        cache.set("migrated:1", "logs:1", "logs:2");
        inPostgres(
                "ALTER TABLE migrated DROP COLUMN x",
                "ALTER TABLE migrated RENAME TO stale; CREATE TABLE migrated (id int PRIMARY KEY)",
                "TRUNCATE logs_old",
                "DROP TABLE logs_older");
        assertThat(cache.existing("migrated:1", "logs:1", "logs:2")).hasSize(3);
    }
}
