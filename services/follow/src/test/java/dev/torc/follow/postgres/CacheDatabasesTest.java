package dev.torc.follow.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.follow.TestCache;
import dev.torc.follow.TestPostgres;
import dev.torc.follow.apply.DatabaseFollower;
import dev.torc.peers.Large;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Rules that name a database of the cache. */
@Large
class CacheDatabasesTest {
    private static final String RULES = """
            plain: {keys: "k:{id}"}
            named: {keys: "k:{id}", tags: "g:{id}", database: 1}
            """;

    private LocalPostgres postgres;

    @BeforeEach
    void start() throws IOException {
        postgres = TestPostgres.empty();
        postgres.run("""
                CREATE TABLE plain (id int PRIMARY KEY);
                CREATE TABLE named (id int PRIMARY KEY);
                CREATE PUBLICATION cached FOR TABLE plain, named""");
    }

    @Test
    void keysAndPatternsStayInTheirDatabaseAndTagsDoNot() throws IOException {
        try (Following following = new Following(postgres, RULES).start()) {
            TestCache cache = following.cache;
            setEverywhere(cache, "k:1", "k:2", "k:3", "k:4");
            cache.setTagged("page", "g:2");

            following.commit("INSERT INTO plain VALUES (1), (3); INSERT INTO named VALUES (2), (3)");
            assertThat(databasesWith(cache, "k:1")).containsExactly(1, 2);
            assertThat(databasesWith(cache, "k:2")).containsExactly(0, 2);
            assertThat(databasesWith(cache, "k:3")).containsExactly(2);
            assertThat(databasesWith(cache, "page")).isEmpty();

            following.commit("TRUNCATE named");
            assertThat(databasesWith(cache, "k:4")).containsExactly(0, 2);

            setEverywhere(cache, "k:4");
            following.commit("TRUNCATE named, plain");
            assertThat(databasesWith(cache, "k:4")).containsExactly(2);
        }
    }

    @Test
    void ruleThatMovesEndsItsKeysInTheNewDatabase() throws IOException {
        try (Following following = new Following(postgres, RULES).start()) {
            setEverywhere(following.cache, "k:1");
            following.stop();

            following.rules = RULES.replace("database: 1", "database: 2");
            following.start();

            assertThat(databasesWith(following.cache, "k:1")).containsExactly(0, 1);
        }
    }

    @Test
    void missingDatabaseHoldsTheWatermarkButNoOtherTable() throws IOException {
        try (Following following = new Following(postgres, RULES.replace("database: 1", "database: 9999"));
                DatabaseFollower _ = following.another(following.status)) {
            following.awaitProblem("a rule names database 9999");
            following.cache.set("k:1");

            postgres.run("INSERT INTO named VALUES (1); INSERT INTO plain VALUES (1)");

            await().atMost(TestCache.PATIENCE)
                    .until(() -> following.cache.existing("k:1").isEmpty());
            assertThat(following.heardMs()).isZero();
        }
    }

    private static void setEverywhere(TestCache cache, String... keys) {
        for (int database = 0; database < 3; database++) {
            cache.call("SELECT", String.valueOf(database));
            cache.set(keys);
        }
    }

    private static List<Integer> databasesWith(TestCache cache, String key) {
        return IntStream.range(0, 3)
                .filter(database -> {
                    cache.call("SELECT", String.valueOf(database));
                    return !cache.existing(key).isEmpty();
                })
                .boxed()
                .toList();
    }
}
