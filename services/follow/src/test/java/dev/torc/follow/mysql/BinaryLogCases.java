package dev.torc.follow.mysql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.torc.follow.apply.DatabaseFollower;
import dev.torc.follow.apply.FollowStatus;
import dev.torc.peers.MysqlServer;
import dev.torc.peers.MysqlServer.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** What holds for one server of either kind. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class BinaryLogCases {
    static final String RULES = "{items: {keys: 'item:{id}'}, users: {keys: 'user:{id}'}}";
    static final String KEYS = "item:1 item:2 item:3 user:1";
    static final String[] TABLES = {
        "CREATE TABLE items (id int PRIMARY KEY, price int, note longtext)",
        "CREATE TABLE users (id int PRIMARY KEY, name varchar(20))",
        "INSERT INTO items (id, price) VALUES (1, 0), (2, 0), (3, 0)",
        "INSERT INTO users VALUES (1, 'Ada')"
    };
    static final String UPDATE = "UPDATE items SET price = price + 1 WHERE id = 1";

    MysqlServer server;

    abstract MysqlServer startServer();

    @BeforeAll
    void start() {
        server = startServer();
    }

    @AfterAll
    void stop() {
        if (server != null) {
            server.close();
        }
    }

    Following shop() throws IOException {
        return new Following(server, RULES, TABLES).start();
    }

    boolean isMariadb() {
        return server.kind() == Kind.MARIADB;
    }

    @Test
    void changedRowsLoseTheirOldAndNewKeysAndTags() throws IOException {
        try (Following shop =
                new Following(server, "items: {keys: 'item:{ID}', tags: 'price:{price}'}", TABLES).start()) {
            assertThat(shop.gone("item:1 item:2 item:7", "UPDATE items SET id = 7 WHERE id = 1"))
                    .containsExactly("item:1", "item:7");
            assertThat(shop.gone(
                            "item:2 item:3 item:8",
                            "DELETE FROM items WHERE id = 2",
                            "INSERT INTO items (id) VALUES (8)"))
                    .containsExactly("item:2", "item:8");
            assertThat(shop.gone(KEYS, "BEGIN", "DELETE FROM items", "ROLLBACK", "DELETE FROM users"))
                    .isEmpty();
            Stream.of("0", "5", "6").forEach(price -> shop.cache.setTagged("page" + price, "price:" + price));
            shop.run("BEGIN", "SAVEPOINT a", "UPDATE items SET price = 5 WHERE id = 3", "COMMIT");
            shop.catchUp();
            assertThat(shop.cache.existing("page0", "page5", "page6")).containsExactly("page6");
        }
    }

    @Test
    void watermarkRisesOnAQuietServerWithoutAWrite() throws IOException {
        try (Following shop = shop()) {
            String end = isMariadb() ? "SHOW MASTER STATUS" : "SHOW BINARY LOG STATUS";
            String before = server.sql(end);
            shop.catchUp();
            shop.catchUp();
            assertThat(server.sql(end)).isEqualTo(before);
        }
    }

    /** Each line has a type and some of its values. The server's own text is the right one. */
    private static final String TYPES = """
            tinyint | -128 | 127
            tinyint unsigned | 255
            smallint | -32768
            mediumint | -8388608 | 8388607
            mediumint unsigned | 16777215
            year | 2155 | 0
            int unsigned | 4294967295
            bigint | -9223372036854775808
            bigint unsigned | 9223372036854775808 | 18446744073709551615
            decimal(30,10) | -12345678901234567890.0123456789 | 0.5 | 0
            decimal(5,0) | -7 | 0
            decimal(4,4) | -0.0001
            double | 0.1 | -1234567.890123 | 100 | 0.0001 | 99999999999999
            float | 0.1 | 1234567 | -2.5
            double(8,3) | 2.5
            date | '2026-02-28' | '0000-00-00' | '0001-01-00'
            time | '-838:59:59' | '00:00:01'
            time(1) | '-00:00:00.1' | '-01:02:03.9'
            time(4) | '-12:00:00.0001' | '100:00:00.5'
            time(6) | '-00:00:01.000001'
            datetime | '9999-12-31 23:59:59' | '0000-00-00 00:00:00'
            datetime(3) | '2026-01-02 03:04:05.06'
            timestamp(6) null | '2038-01-19 03:14:07.000001' | 0
            char(10) | 'a b  ' | ''
            char(200) | 'Größe 😀'
            varchar(300) | 'Tail ' | '*{}'
            varchar(10) charset latin1 | 'é€'
            varchar(10) charset latin2 | 'Łódź'
            varchar(10) charset cp1251 | 'Чай'
            varchar(10) charset gbk | '茶'
            varchar(10) charset cp932 | 'お茶'
            varchar(10) charset euckr | '차'
            char(10) charset utf16 | 'é😀'
            varchar(10) charset utf32 | 'é'
            varchar(10) charset armscii8 | 'plain'
            tinytext | 'ü'
            mediumtext | 'ü'
            enum('a','é') charset latin1 | 'é' | 'a'
            set('a','b','c','d','e','f','g','h','ü') | 'a,ü' | ''
            enum('x','y') | 'y'
            bit(10) | 513
            bit(64) | 18446744073709551615
            binary(4) | x'ff00'
            varbinary(9) | x'00ff00'
            blob | x'80'
            int as (7 * 6) virtual | DEFAULT
            int as (6 * 6) stored | DEFAULT
            """;

    private static final String TYPES_OF_MARIADB = """
            uuid | '123e4567-e89b-12d3-a456-426614174000' | 'f47ac10b-58cc-4372-a567-0e02b2c3d400' | '018f3c5e-7b1a-7c00-8000-000000000000'
            inet4 | '192.0.2.0'
            inet6 | '2001:db8::' | '2001:db8:0:1:2:3:4:5' | '2001:0:0:1:0:0:0:1' | '0:1:2:3:4:5:6:7'
            """;

    @Test
    void eachTypeHasTheTextThatTheServerPrints() throws IOException {
        List<String[]> types = (TYPES + (isMariadb() ? TYPES_OF_MARIADB : ""))
                .lines()
                .map(line -> line.split(" \\| "))
                .toList();
        StringJoiner columns = new StringJoiner(", ", "CREATE TABLE t (j json, g point, ", ")");
        StringJoiner rules = new StringJoiner(", ", "t: {keys: ['other:{c0}:', ", "]}");
        List<String> statements = new ArrayList<>(List.of("SET sql_mode = '', time_zone = '+00:00'"));
        for (int i = 0; i < types.size(); i++) {
            String type = types.get(i)[0];
            String column = "c" + i;
            columns.add(column + " " + type);
            rules.add("'" + column + ":{" + column + "}.'");
            String text = type.startsWith("bit")
                    ? column + " + 0"
                    : type.matches(".*binary.*|blob") ? "LOWER(HEX(" + column + "))" : column;
            for (String value : Arrays.asList(types.get(i)).subList(1, types.get(i).length)) {
                statements.add("INSERT INTO t (j, g, " + column + ") VALUES ('[1]', POINT(1, 2), " + value + ")");
            }
            statements.add(
                    "SELECT CONCAT('" + column + ":', " + text + ", '.') FROM t WHERE " + column + " IS NOT NULL");
        }
        try (Following shop = new Following(server, rules.toString(), columns.toString())) {
            List<String> keys = shop.run(statements.toArray(String[]::new))
                    .lines()
                    .distinct()
                    .toList();
            shop.start().cache.set("other:1:");
            assertThat(keys).hasSizeGreaterThan(types.size());
            assertThat(shop.gone(keys, () -> shop.run("DELETE FROM t"))).isEqualTo(keys);
            assertThat(shop.cache.existing("other:1:"))
                    .as("the table was not invalidated")
                    .isNotEmpty();
        }
    }

    @Test
    void valueWithoutAKnownTextInvalidatesItsTable() throws IOException {
        try (Following shop = new Following(
                        server,
                        "{t: {keys: 't:{c}'}, users: {keys: 'user:{id}'}}",
                        TABLES[1],
                        "CREATE TABLE t (c varchar(9) charset latin1, unused varchar(9) charset latin1)")
                .start()) {
            assertThat(shop.gone("t:a t:b user:1", "INSERT INTO t VALUES ('a', x'81')"))
                    .containsExactly("t:a");
            assertThat(shop.gone("t:a t:b user:1", "INSERT INTO t VALUES (x'81', '')"))
                    .containsExactly("t:a", "t:b");
        }
    }

    @Test
    void otherUsualSpellingsAreInvalidatedToo() throws IOException {
        try (Following shop = new Following(
                        server,
                        "t: {keys: ['n:{name}:{active}', 'code:{code}']}",
                        "CREATE TABLE t (name varchar(9), active boolean, code varchar(9) COLLATE utf8mb4_bin)")
                .start()) {
            assertThat(shop.gone(
                            "n:Ada:1 n:ada:1 n:Ada:true n:ada:true n:ada:false code:X code:x",
                            "INSERT INTO t VALUES ('Ada', true, 'X')"))
                    .containsExactly("n:Ada:1", "n:ada:1", "n:Ada:true", "n:ada:true", "code:X");
        }
    }

    @Test
    void everySpellingIsInvalidatedHoweverManyColumnsHaveTwo() throws IOException {
        List<String> columns = List.of("a b c d e f g h i".split(" "));
        String table = columns.stream()
                .collect(Collectors.joining(" boolean DEFAULT true, ", "CREATE TABLE t (", " boolean DEFAULT true)"));
        String rules = "{t: {keys: "
                + columns.stream().map(name -> "'" + name + ":{" + name + "}'").toList() + "}, u: {keys: 'u:{"
                + String.join("}{", columns) + "}'}}";
        try (Following shop = new Following(server, rules, table, "CREATE TABLE u LIKE t").start()) {
            assertThat(shop.gone("a:1 g:true i:true i:false", "INSERT INTO t () VALUES ()"))
                    .containsExactly("a:1", "g:true", "i:true");
            assertThat(shop.gone("u:11111111true a:1", "INSERT INTO u () VALUES ()"))
                    .containsExactly("u:11111111true");
        }
    }

    @Test
    void definitionsInvalidateTheTablesThatTheyChange() throws IOException {
        try (Following shop = shop()) {
            for (String change : List.of(
                    "/* migration 7 */ ALTER TABLE `items` DROP COLUMN note",
                    "ALTER TABLE items ADD COLUMN stock int DEFAULT 5 FIRST",
                    "CREATE TABLE fresh LIKE items; RENAME TABLE items TO old, fresh TO items",
                    "ALTER TABLE items PARTITION BY RANGE (id) (PARTITION a VALUES LESS THAN (2), PARTITION b VALUES LESS THAN (9))",
                    "INSERT INTO items (id) VALUES (1), (2); ALTER TABLE items TRUNCATE PARTITION b",
                    "USE mysql; /*!40000 TRUNCATE " + shop.name + ".items */")) {
                assertThat(shop.gone(KEYS, change)).as(change).containsExactly("item:1", "item:2", "item:3");
            }
            assertThat(shop.gone(KEYS, "INSERT INTO items (id) VALUES (3)")).containsExactly("item:3");
            assertThat(shop.gone(
                            KEYS,
                            "ANALYZE TABLE items",
                            "CREATE INDEX by_price ON items (price)",
                            "CREATE TABLE notes (id int, user_id int)",
                            "CREATE TABLE names AS SELECT name FROM users",
                            "ALTER TABLE notes ADD FOREIGN KEY (user_id) REFERENCES users (id)",
                            "CREATE VIEW cheap AS SELECT id FROM items",
                            "CREATE TRIGGER noted AFTER INSERT ON notes FOR EACH ROW DELETE FROM items",
                            "FLUSH BINARY LOGS",
                            "CREATE TABLE forms (kind ENUM('text', 'select'))",
                            "ALTER TABLE notes ADD items int COMMENT 'drop table users'",
                            "ALTER TABLE items ADD INDEX by_stock (stock)",
                            "CREATE TABLE IF NOT EXISTS items (id int)",
                            isMariadb() ? "SET STATEMENT max_statement_time = 60 FOR FLUSH TABLES" : "FLUSH TABLES",
                            "USE mysql; CREATE TABLE rds_heartbeat2 (id int PRIMARY KEY, value bigint)",
                            "SET binlog_format = STATEMENT",
                            "INSERT INTO rds_heartbeat2 VALUES (1, 2) ON DUPLICATE KEY UPDATE value = 3",
                            "DELETE FROM rds_heartbeat2 WHERE id = 1",
                            "CREATE DATABASE other; USE other; CREATE TABLE items (id int); DROP TABLE items"))
                    .isEmpty();
            assertThat(shop.status.gaps()).isZero();
        }
    }

    @Test
    void loggedStatementsInvalidateAllTables(@TempDir Path folder) throws IOException {
        try (Following shop = shop()) {
            shop.run("CREATE TABLE jobs (id int)", "CREATE TRIGGER work AFTER INSERT ON jobs FOR EACH ROW " + UPDATE);
            assertThat(shop.gone(KEYS, "SET binlog_format = STATEMENT", "INSERT INTO jobs VALUES (1)"))
                    .hasSize(4);
            Path file = Files.writeString(folder.resolve("users.txt"), "2\tBob\n");
            assertThat(shop.gone(
                            KEYS, "SET binlog_format = STATEMENT", "LOAD DATA INFILE '" + file + "' INTO TABLE users"))
                    .hasSize(4);
        }
    }

    @Test
    void xaRowsAreInvalidatedAtTheirCommitAlsoAfterARestart() throws IOException {
        try (Following shop = shop()) {
            assertThat(shop.gone(KEYS, "XA START 'a', 'B', 7", UPDATE, "XA END 'a', 'B', 7", "XA PREPARE 'a', 'B', 7"))
                    .isEmpty();
            assertThat(shop.gone(KEYS, "XA START 'b'", "DELETE FROM users", "XA END 'b'", "XA COMMIT 'b' ONE PHASE"))
                    .containsExactly("user:1");
            shop.stop();
            shop.start();
            assertThat(shop.gone(KEYS, "XA COMMIT 'a', 'B', 7")).containsExactly("item:1");
        }
    }

    @Test
    void xaCommitWithUnknownRowsInvalidatesAllTables() throws IOException {
        try (Following shop = new Following(server, RULES, TABLES)) {
            shop.run("XA START 'c'", UPDATE, "XA END 'c'", "XA PREPARE 'c'");
            assertThat(shop.start().gone(KEYS, "XA COMMIT 'c'")).hasSize(4);
        }
    }

    @Test
    void cascadesInvalidateWhatTheyMayHaveChanged() throws IOException {
        String rules =
                "{orders: {keys: 'of:{user_id}'}, parts: {keys: 'part:{id}'}, staff: {keys: 'under:{boss}'}, items: {keys: 'item:{id}'}}";
        try (Following shop = new Following(server, rules, TABLES)) {
            shop.run(
                    "INSERT INTO users (id) VALUES (2), (3)",
                    "CREATE TABLE orders (id int PRIMARY KEY, user_id int, FOREIGN KEY (user_id) REFERENCES users (id) ON DELETE CASCADE ON UPDATE CASCADE)",
                    "CREATE TABLE boxes (id int PRIMARY KEY, order_id int, FOREIGN KEY (order_id) REFERENCES orders (id) ON DELETE CASCADE)",
                    "CREATE TABLE parts (id int PRIMARY KEY, box int)",
                    "CREATE TABLE staff (id int PRIMARY KEY, boss int, FOREIGN KEY (boss) REFERENCES staff (id) ON DELETE CASCADE)",
                    "INSERT INTO orders VALUES (1, 1), (2, 2), (3, 3)",
                    "INSERT INTO boxes VALUES (1, 1)",
                    "INSERT INTO parts VALUES (1, 1)",
                    "INSERT INTO staff VALUES (1, NULL), (2, 1), (3, 2)");
            shop.start()
                    .gone("item:1", "ALTER TABLE parts ADD FOREIGN KEY (box) REFERENCES boxes (id) ON DELETE SET NULL");
            String keys = "of:1 of:2 of:3 of:9 part:1 item:1";
            assertThat(shop.gone(keys, "UPDATE users SET name = 'Eve'")).isEmpty();
            assertThat(shop.gone(keys, "UPDATE users SET id = 9 WHERE id = 2")).containsExactly("of:2", "of:9");
            assertThat(shop.gone(keys, "DELETE FROM users WHERE id = 1")).containsExactly("of:1", "part:1");
            assertThat(shop.gone("under:1 under:2 item:1", "DELETE FROM staff WHERE id = 1"))
                    .containsExactly("under:1", "under:2");
        }
    }

    @Test
    void minimalImagesServeRulesOfThePrimaryKey() throws IOException {
        try (Following shop =
                new Following(server, "{items: {keys: 'item:{id}'}, users: {keys: 'user:{name}'}}", TABLES).start()) {
            String minimal = "SET binlog_row_image = MINIMAL";
            assertThat(shop.gone(KEYS, minimal, UPDATE, "DELETE FROM items WHERE id = 2"))
                    .containsExactly("item:1", "item:2");
            assertThat(shop.gone("user:Ada item:1", minimal, "UPDATE users SET name = 'Eve'"))
                    .containsExactly("user:Ada");
        }
    }

    @Test
    void hugeRowsAndTransactionsInvalidateOnlyTheirTable() throws IOException {
        try (Following shop = shop()) {
            assertThat(shop.gone(KEYS, "UPDATE items SET note = REPEAT('x', 17000000) WHERE id = 1"))
                    .containsExactly("item:1", "item:2", "item:3");
            shop.run(
                    "CREATE TABLE digits (d int)",
                    "INSERT INTO digits VALUES (0), (1), (2), (3), (4), (5), (6), (7), (8), (9)");
            assertThat(
                            shop.gone(
                                    KEYS,
                                    "INSERT INTO items (id) SELECT CONCAT(1, a.d, b.d, c.d, d.d, e.d) FROM digits a, digits b, digits c, digits d, digits e"))
                    .containsExactly("item:1", "item:2", "item:3");
            assertThat(shop.gone(KEYS, "DELETE FROM items WHERE id = 2")).containsExactly("item:2");
        }
    }

    @Test
    void brokenTableHoldsTheWatermarkAndStopsNoOtherAlsoAtTheStart() throws IOException {
        try (Following shop = shop()) {
            shop.run("ALTER TABLE users CHANGE id number int");
            shop.awaitProblem("users has no column id");
            shop.stop();
            long heardMs = shop.heardMs();
            shop.begin();
            shop.awaitProblem("users has no column id");
            shop.cache.set("item:1", "item:2", "user:1");
            shop.run(UPDATE, "UPDATE users SET name = 'Eve'");
            shop.awaitGone("item:1");
            shop.awaitGone("user:1");
            assertThat(shop.heardMs()).isEqualTo(heardMs);
            assertThat(shop.gone("item:2 user:1", "ALTER TABLE users CHANGE number id int"))
                    .containsExactly("user:1");
        }
    }

    @Test
    void restartGoesOnWhereTheLogHasThePlaceAndBridgesAPurgedOne() throws IOException {
        try (Following shop = shop()) {
            shop.stop();
            shop.cache.set(KEYS.split(" "));
            shop.run(
                    "FLUSH BINARY LOGS",
                    UPDATE,
                    "SET GLOBAL binlog_checksum = NONE",
                    "DELETE FROM users",
                    "SET GLOBAL binlog_checksum = CRC32");
            shop.start();
            assertThat(shop.cache.existing(KEYS.split(" "))).containsExactly("item:2", "item:3");
            assertThat(shop.status.gaps()).isZero();

            shop.stop();
            shop.run(UPDATE, "FLUSH BINARY LOGS");
            String newest =
                    server.sql("SHOW BINARY LOGS").lines().toList().getLast().split("\t")[0];
            await().until(() -> server.sql("PURGE BINARY LOGS TO '" + newest + "'", "SHOW BINARY LOGS")
                    .startsWith(newest));
            shop.start();
            assertThat(shop.cache.existing(KEYS.split(" "))).isEmpty();
            assertThat(shop.status.gaps()).isOne();
        }
    }

    @Test
    void resetOfTheLogIsAGap() throws IOException {
        try (Following shop = shop()) {
            assertThat(shop.gone(KEYS, isMariadb() ? "RESET MASTER" : "RESET BINARY LOGS AND GTIDS", UPDATE))
                    .hasSize(4);
            assertThat(shop.gone(KEYS, UPDATE)).containsExactly("item:1");
        }
    }

    @Test
    void secondFollowerStandsByAndTakesOver() throws IOException {
        try (Following shop = shop()) {
            FollowStatus second = new FollowStatus(shop.name);
            try (DatabaseFollower _ = shop.another(second)) {
                assertThat(shop.gone(KEYS, UPDATE)).containsExactly("item:1");
                assertThat(second.isActive()).isFalse();
                assertThatThrownBy(() -> MysqlSource.requireStopped(shop.database, shop.name))
                        .hasMessageContaining("still reads");
                shop.stop();
                assertThat(shop.gone(KEYS, UPDATE)).containsExactly("item:1");
                assertThat(second.isActive()).isTrue();
            }
        }
    }

    @Test
    void printedSqlIsAllThatIsMissing() throws IOException {
        try (Following shop = new Following(server, "items: {keys: 'item:{id}', tags: 'price:{price}'}", TABLES)) {
            shop.run(
                    "REVOKE ALL PRIVILEGES, GRANT OPTION FROM " + shop.name + "@'127.0.0.1'",
                    "SET GLOBAL binlog_format = MIXED, GLOBAL binlog_row_metadata = MINIMAL, GLOBAL binlog_row_image = MINIMAL",
                    isMariadb()
                            ? "DO 0"
                            : "SET GLOBAL gtid_mode = ON_PERMISSIVE; SET GLOBAL gtid_mode = OFF_PERMISSIVE");
            assertThatThrownBy(shop::begin)
                    .hasMessageContainingAll(
                            "is not ready to be followed", "binlog_format is MIXED", "GRANT REFERENCES")
                    .satisfies(e -> server.sql(
                            e.getMessage().substring(e.getMessage().indexOf("order:") + "order:".length()) + "\nDO 0"));
            assertThat(shop.start().gone(KEYS, UPDATE)).containsExactly("item:1");
        }
    }

    @Test
    void wrongPasswordIsRefusedAndNotRepeated() throws IOException {
        try (Following shop = new Following(server, RULES, TABLES)) {
            shop.database = MysqlDatabase.at(shop.url(server).replace("@", ":guess@"), null);
            assertThatThrownBy(shop::begin)
                    .hasMessageContaining("Access denied")
                    .hasMessageNotContaining("guess");
        }
    }

    /** The server waits for a replica that never comes, until the test switches that off. */
    @Test
    void commitIsInvalidatedOnlyWhenReadersSeeIt() throws IOException {
        String setting = "SET GLOBAL rpl_semi_sync_" + (isMariadb() ? "master_" : "source_");
        try (Following shop = shop()) {
            server.sql(setting + "timeout = 600000", setting + "wait_point = AFTER_SYNC", setting + "enabled = ON");
            CompletableFuture<String> commit;
            try {
                commit = CompletableFuture.supplyAsync(() -> shop.run(UPDATE), Thread::startVirtualThread);
                shop.awaitProblem("does not show a commit yet");
                assertThat(shop.run("SELECT price FROM items WHERE id = 1")).isEqualTo("0");
                shop.cache.set("item:1");
            } finally {
                server.sql(setting + "enabled = OFF");
            }
            commit.join();
            shop.catchUp();
            assertThat(shop.cache.existing("item:1")).isEmpty();
        }
    }
}
