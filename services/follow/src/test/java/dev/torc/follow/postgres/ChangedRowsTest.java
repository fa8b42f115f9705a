package dev.torc.follow.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.follow.TestCache;
import dev.torc.follow.TestPostgres;
import dev.torc.follow.apply.ChangeBatch;
import dev.torc.peers.Large;
import java.io.IOException;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a commit at a real PostgreSQL invalidates, and what it leaves alone. */
@Large
class ChangedRowsTest {
    private static final String RULES = """
            products:
              keys: ["product:{id}"]
              tags: ["category:{category}"]
              caches: ["products:{id}"]
            words:
              keys: ["word:{word}", "flag:{{{flag}}}", "raw:{raw}"]
              tags: ["{word}"]
            public.events:
              keys: ["event[{id}]"]
            """;

    private LocalPostgres postgres;
    private Following following;
    private TestCache cache;

    @BeforeEach
    void follow() throws IOException {
        postgres = TestPostgres.empty();
        postgres.run(
                "CREATE TABLE products (id int PRIMARY KEY, category int, price int)",
                "ALTER TABLE products REPLICA IDENTITY FULL",
                "INSERT INTO products VALUES (1, 10, 0), (2, 20, 0)",
                "CREATE DOMAIN answer AS bool",
                "CREATE TABLE words (word text, flag answer, uses int, raw bool DEFAULT false)",
                "ALTER TABLE words REPLICA IDENTITY FULL, ALTER word SET STORAGE EXTERNAL",
                "CREATE TABLE events (id int PRIMARY KEY, note text) PARTITION BY RANGE (id)",
                "CREATE TABLE early PARTITION OF events FOR VALUES FROM (0) TO (100)",
                "CREATE TABLE late PARTITION OF events FOR VALUES FROM (100) TO (1000000)",
                "INSERT INTO events VALUES (1), (101)",
                "CREATE TABLE others (id int PRIMARY KEY)",
                "CREATE PUBLICATION cached FOR TABLE products, words, events, others");
        following = new Following(postgres, RULES).start();
        cache = following.cache;
    }

    @AfterEach
    void stop() {
        following.close();
    }

    @Test
    void aRowEndsTheKeysAndTagsOfItsOldAndItsNewValues() throws IOException {
        cache.set("product:1", "product:2", "product:3", "product:4", "products:1", "products:2");
        for (String category : new String[] {"10", "20", "30"}) {
            cache.setTagged("page:" + category, "category:" + category);
        }

        following.commit("UPDATE products SET id = 3, category = 30 WHERE id = 1", "INSERT INTO others VALUES (2)");
        assertThat(cache.existing("product:1", "product:2", "product:3", "product:4", "products:1", "products:2"))
                .containsExactly("product:2", "product:4", "products:2");
        assertThat(cache.existing("page:10", "page:20", "page:30")).containsExactly("page:20");

        following.commit("DELETE FROM products WHERE id = 2", "INSERT INTO products VALUES (4, NULL, 0)");
        assertThat(cache.existing("product:2", "product:4", "products:2", "page:20"))
                .isEmpty();
    }

    @Test
    void whatIsRolledBackEndsNothing() throws IOException {
        cache.set("product:1", "product:2");
        following.commit(
                "BEGIN",
                "SAVEPOINT before",
                "UPDATE products SET price = 1 WHERE id = 1",
                "ROLLBACK TO before",
                "UPDATE products SET price = 1 WHERE id = 2",
                "COMMIT");
        assertThat(cache.existing("product:1", "product:2")).containsExactly("product:1");
    }

    @Test
    void aLoadThatBeganBeforeTheCommitStoresNothing() throws IOException {
        String lease = cache.call("FETCH", "product:1", "LEASE", "600000")
                .items()
                .get(1)
                .text();
        following.commit("UPDATE products SET price = 1 WHERE id = 1");
        cache.call("SET", "product:1", "old", "LEASE", lease);
        assertThat(cache.existing("product:1")).isEmpty();
    }

    @Test
    void aRowsTextStaysText() throws IOException {
        String command = "a\r\nFLUSHALL\r\n{word} é😀";
        cache.set("word:*", "word:other", "word:" + command, "flag:{true}", "flag:{false}", "word:");
        cache.set("raw:false");
        cache.setTagged("star", "*");
        cache.setTagged("option", "REGIONS");
        cache.setTagged("kept", "other");
        following.commit(
                "INSERT INTO words VALUES ('*', true), ('" + command + "', true), ('', true), ('REGIONS', NULL)");
        assertThat(cache.existing("word:*", "word:other", "word:" + command, "flag:{true}", "flag:{false}", "word:"))
                .containsExactly("word:other", "flag:{false}");
        assertThat(cache.existing("raw:false", "star", "option", "kept")).containsExactly("kept");
    }

    @Test
    void aLargeValueCountsAlsoIfAnUpdateLeavesItOut() throws IOException {
        String large = "word:" + "x".repeat(20_000);
        following.commit("INSERT INTO words VALUES (repeat('x', 20000), true, 0)");
        cache.set(large, "word:other");
        following.commit("UPDATE words SET uses = 1");
        assertThat(cache.existing(large, "word:other")).containsExactly("word:other");
    }

    @Test
    void truncateEndsTheValuesOfItsTableOnly() throws IOException {
        cache.set("product:1", "product:77", "word:a", "session:1");
        cache.setTagged("page", "table:products");
        cache.setTagged("products:5", "cache:products");
        cache.setTagged("list", "category:10");
        cache.setTagged("cart", "user:10");
        following.commit("TRUNCATE products");
        assertThat(cache.existing("product:1", "product:77", "word:a", "session:1", "page", "products:5"))
                .containsExactly("word:a", "session:1");
        assertThat(cache.existing("list", "cart")).containsExactly("cart");
    }

    @Test
    void truncateEndsAllTaggedValuesIfATagMayBeOfAnyFamily() throws IOException {
        cache.set("session:1");
        cache.setTagged("a", "plain");
        cache.setTagged("b", "with:colon");
        following.commit("TRUNCATE words");
        assertThat(cache.existing("session:1", "a", "b")).containsExactly("session:1");
    }

    @Test
    void aHugeTransactionEndsItsTableInsteadOfEachKey() throws IOException {
        int rows = ChangeBatch.HUGE_ROWS + 1_000;
        cache.set("event[" + rows + "]", "event[999999]", "eventful", "product:1");
        following.commit("INSERT INTO events SELECT generate_series(200, " + rows + ")");
        assertThat(cache.existing("event[" + rows + "]", "event[999999]", "eventful", "product:1"))
                .containsExactly("eventful", "product:1");
    }

    @Test
    void partitionsCountAsTheirTableAlsoWhenTheyLeave() throws IOException {
        cache.set("event[1]", "event[101]", "product:1");
        following.commit("UPDATE events SET note = 'new' WHERE id = 1");
        assertThat(cache.existing("event[1]", "event[101]")).containsExactly("event[101]");

        following.commit("ALTER TABLE events DETACH PARTITION late");
        assertThat(cache.existing("event[101]", "product:1")).containsExactly("product:1");
    }

    @Test
    void aMigrationThatRewritesRowsEndsTheirValues() throws IOException {
        cache.set("product:1", "word:a");
        following.commit("ALTER TABLE products ADD note text");
        assertThat(cache.existing("product:1")).hasSize(1);

        following.commit("ALTER TABLE products ALTER price TYPE bigint USING price + 100");
        assertThat(cache.existing("product:1", "word:a")).containsExactly("word:a");

        cache.set("product:1");
        following.commit("ALTER TABLE products DROP price, ADD price int DEFAULT 5");
        assertThat(cache.existing("product:1", "word:a")).containsExactly("word:a");
    }

    @Test
    void aMissingColumnStopsTheWatermarkUntilItIsBack() throws Exception {
        long beforeMs =
                stop("ALTER TABLE products RENAME category TO kind", "column category of products does not exist");
        awaitOtherTablesWork();
        assertThat(following.heardMs()).isLessThanOrEqualTo(beforeMs);

        cache.set("product:1");
        following.commit("UPDATE products SET price = 2", "ALTER TABLE products RENAME kind TO category");
        assertThat(cache.existing("product:1")).isEmpty();
    }

    @Test
    void anotherTypeStopsTheWatermarkUntilTheFollowerStartsAgain() throws Exception {
        long beforeMs =
                stop("ALTER TABLE products ALTER id TYPE text", "id of products has changed from integer to text");
        awaitOtherTablesWork();
        assertThat(following.heardMs()).isLessThanOrEqualTo(beforeMs);

        following.stop();
        following.start();
        assertThat(following.status.problem()).isNull();
    }

    @Test
    void changesThatNoPublicationHadAreNotForgotten() throws IOException {
        following.stop();
        cache.set("product:1", "event[1]");
        postgres.run(
                "ALTER PUBLICATION cached DROP TABLE products",
                "UPDATE products SET price = 3",
                "ALTER PUBLICATION cached ADD TABLE products");
        following.start();
        assertThat(cache.existing("product:1", "event[1]")).containsExactly("event[1]");
    }

    @Test
    void aRowThatWasWrittenBeforeItsTableWasPublishedIsWaitedFor() throws Exception {
        postgres.run("ALTER PUBLICATION cached DROP TABLE products");
        following.awaitProblem("lacks products");
        try (Connection writer = postgres.database().connect();
                Statement statement = writer.createStatement()) {
            writer.setAutoCommit(false);
            statement.execute("UPDATE products SET price = 4");
            postgres.run("ALTER PUBLICATION cached ADD TABLE products");
            following.awaitProblem("a transaction is still open");
            awaitOtherTablesWork();
            cache.set("product:1");
            writer.commit();
        }
        following.catchUp();
        assertThat(cache.existing("product:1")).isEmpty();
    }

    @Test
    void aNewFollowerWaitsForSuchARowToo() throws Exception {
        postgres.run("ALTER PUBLICATION cached DROP TABLE products");
        try (Connection writer = postgres.database().connect();
                Statement statement = writer.createStatement()) {
            writer.setAutoCommit(false);
            statement.execute("UPDATE products SET price = 4");
            postgres.run("ALTER PUBLICATION cached ADD TABLE products");
            following.awaitProblem("a transaction is still open");
            following.stop();
            cache.set("product:1");
            writer.commit();
        }
        following.start();
        assertThat(cache.existing("product:1")).isEmpty();
    }

    @Test
    void aPartitionThatWasAwayIsNotForgotten() throws IOException {
        following.stop();
        cache.set("event[101]");
        postgres.run(
                "ALTER TABLE events DETACH PARTITION late",
                "UPDATE late SET note = 'new'",
                "ALTER TABLE events ATTACH PARTITION late FOR VALUES FROM (100) TO (1000000)");
        following.start();
        assertThat(cache.existing("event[101]")).isEmpty();
    }

    @Test
    void aTableDoesNotTakeOthersOfItsGroupAlong() throws IOException {
        following.stop();
        List<String> keys = IntStream.range(0, 40).mapToObj(i -> "t" + i + ":1").toList();
        for (int i = 0; i < keys.size(); i++) {
            following.rules += "t" + i + ": {keys: 't" + i + ":{id}'}\n";
        }
        postgres.run(IntStream.range(0, keys.size())
                .mapToObj(i -> "CREATE TABLE t" + i + " (id int PRIMARY KEY); ALTER PUBLICATION cached ADD TABLE t" + i)
                .toArray(String[]::new));
        following.start();
        cache.set(keys.toArray(String[]::new));
        following.commit("TRUNCATE t0");
        assertThat(cache.existing(keys.toArray(String[]::new))).isEqualTo(keys.subList(1, keys.size()));
    }

    @Test
    void aNewRuleEndsTheValuesThatItNamesForTheFirstTime() throws IOException {
        following.stop();
        cache.set("other:1", "product:1");
        following.rules += "others: {keys: 'other:{id}'}";
        following.start();
        assertThat(cache.existing("other:1", "product:1")).containsExactly("product:1");
    }

    /** Returns a time after the change. */
    private long stop(String change, String problem) throws IOException {
        postgres.run(change);
        long nowMs = System.currentTimeMillis();
        following.awaitProblem(problem);
        return nowMs;
    }

    /** Waits until the marks have passed a change of another table. */
    private void awaitOtherTablesWork() throws Exception {
        cache.set("event[1]");
        postgres.run("UPDATE events SET note = 'new'");
        await().atMost(TestCache.PATIENCE)
                .until(() -> cache.existing("event[1]").isEmpty());
        following.awaitRead();
    }
}
