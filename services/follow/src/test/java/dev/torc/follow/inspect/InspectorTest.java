package dev.torc.follow.inspect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.torc.follow.TestCache;
import dev.torc.follow.TestPostgres;
import dev.torc.follow.apply.DatabaseFollower;
import dev.torc.follow.apply.FollowStatus;
import dev.torc.follow.postgres.LocalPostgres;
import dev.torc.follow.postgres.PostgresSource;
import dev.torc.follow.rules.Rule;
import dev.torc.follow.rules.RulesFile;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.SlotMap;
import dev.torc.peers.Large;
import dev.torc.topology.Node;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which keys the inspector samples, and when it calls a difference stale. */
@Large
class InspectorTest {
    private static final String SOURCE = "database:shop";
    private static final Inspector.Options SHORT_GRACE = new Inspector.Options(100, 0, SOURCE, Duration.ofMillis(150));
    private static final String RULES = """
            prices:
              keys: ["price:{id}"]
              query: "SELECT price FROM prices WHERE id = {id}"
            """;

    private LocalPostgres postgres;
    private TestCache cache;

    @BeforeEach
    void start() throws IOException {
        postgres = TestPostgres.empty();
        postgres.run(
                "CREATE TABLE prices (id int PRIMARY KEY, price int)",
                "INSERT INTO prices SELECT n, 10 FROM generate_series(1, 9) n");
        cache = new TestCache();
    }

    @AfterEach
    void stop() {
        cache.close();
    }

    private Findings inspect(String yaml, Inspector.Options options, Consumer<Inspector.Progress> progress)
            throws Exception {
        List<Rule> rules = RulesFile.parse("rules.yml", yaml);
        try (Connection database = postgres.database().connect();
                Inspector inspector = new Inspector(database, true, cache.cluster(), rules, options, progress)) {
            return inspector.inspect(rules.getFirst());
        }
    }

    private List<String> report(String yaml) throws Exception {
        return inspect(yaml, SHORT_GRACE, _ -> {}).lines(false);
    }

    /** Runs an action once, between the first reads of all keys and the second ones. */
    private static Consumer<Inspector.Progress> meanwhile(Executable action) {
        AtomicBoolean isDone = new AtomicBoolean();
        return progress -> {
            if (progress.step().compareTo(Inspector.Step.WAITING) >= 0 && !isDone.getAndSet(true)) {
                assertDoesNotThrow(action);
            }
        };
    }

    @Test
    void differenceIsTooOldOnlyIfNeitherSideChanges() throws Exception {
        IntStream.rangeClosed(1, 6).forEach(id -> cache.call("SET", "price:" + id, "9"));

        Findings findings = inspect(RULES, SHORT_GRACE, meanwhile(() -> {
            cache.call("DEL", "price:1");
            cache.call("SET", "price:2", "10");
            postgres.run("UPDATE prices SET price = 9 WHERE id = 3", "UPDATE prices SET price = 11 WHERE id = 4");
            // Row 5 goes to 9 and back, and its value is loaded in between. Both sides look as before.
            cache.call("DEL", "price:5");
            postgres.run("UPDATE prices SET price = 9 WHERE id = 5");
            cache.call("SET", "price:5", "9");
            postgres.run("UPDATE prices SET price = 10 WHERE id = 5");
        }));

        assertThat(findings.lines(false))
                .contains(
                        "prices: 6 sampled, 0 correct, 1 stale, 5 changed meanwhile, 0 not comparable",
                        "  stale: price:6: price differs");
    }

    @Test
    void documentIsComparedLikeAStringOfJson() throws Exception {
        cache.call("JSON.SET", "price:1", "$", "{\"price\": 10.0}");
        cache.call("JSON.SET", "price:2", "$", "10");
        cache.call("JSON.SET", "price:3", "$", "{\"price\": 9}");
        cache.call("BF.ADD", "price:4", "10");
        cache.call("JSON.SET", "price:5", "$", "\"" + "x".repeat(CachedValue.BYTES_MAX + 1) + "\"");

        assertThat(report(RULES))
                .contains(
                        "prices: 5 sampled, 2 correct, 1 stale, 0 changed meanwhile, 2 not comparable",
                        "  stale: price:3: price differs",
                        "  1 not comparable: the value is a Bloom filter",
                        "  1 not comparable: the value is too large");
    }

    @Test
    void documentThatIsPatchedAndPatchedBackHasChanged() throws Exception {
        cache.call("JSON.SET", "price:1", "$", "{\"price\": 9}");

        Findings findings = inspect(RULES, SHORT_GRACE, meanwhile(() -> {
            cache.call("JSON.NUMINCRBY", "price:1", "$.price", "1");
            cache.call("JSON.NUMINCRBY", "price:1", "$.price", "-1");
        }));

        assertThat(findings.lines(false))
                .contains("prices: 1 sampled, 0 correct, 0 stale, 1 changed meanwhile, 0 not comparable");
    }

    @ParameterizedTest
    @ValueSource(strings = {"COMMIT", "COMMIT; BEGIN READ WRITE"})
    void queryCannotWriteAfterACommitOfItsOwn(String commit) throws Exception {
        cache.call("SET", "price:1", "10");

        Throwable refusal = catchThrowable(
                () -> report(RULES.replace("{id}\"\n", "{id}; " + commit + "; DELETE FROM prices; COMMIT\"\n")));

        assertThat(TestPostgres.ask(postgres, "SELECT count(*) FROM prices")).containsExactly("9");
        assertThat(refusal).hasMessage("the query of prices: it has several statements (expected: one)");
    }

    /** A rollback would not take a sequence's step back. */
    @Test
    void queryCannotWriteWhatOutlivesARollback() throws Exception {
        postgres.run("CREATE SEQUENCE numbers");
        cache.call("SET", "price:1", "10");

        assertThatThrownBy(() -> report(RULES.replace("SELECT price", "SELECT nextval('numbers')")))
                .hasMessageContaining("cannot execute nextval() in a read-only transaction");
    }

    @Test
    void semicolonsInTextsAndAtTheEndMakeNoSecondStatement() throws Exception {
        cache.call("SET", "price:1", "10");

        assertThat(report(RULES.replace("{id}\"\n", "{id} AND price::text <> '; x'; \"\n")))
                .contains("prices: 1 sampled, 1 correct, 0 stale, 0 changed meanwhile, 0 not comparable");
    }

    @Test
    void lostConnectionHidesWritesSoNothingIsCalledOld() throws Exception {
        cache.call("SET", "price:1", "9");

        Findings findings =
                inspect(RULES, SHORT_GRACE, meanwhile(() -> cache.call("CLIENT", "KILL", "TYPE", "normal")));

        assertThat(List.of(findings.tooOld(), findings.changed())).containsExactly(0, 1);
    }

    @Test
    void waitsForTheWatermarkAndSaysIfItStandsStill() throws Exception {
        postgres.run("CREATE PUBLICATION cached FOR TABLE prices");
        DatabaseFollower first = follow();
        first.close();
        await().atMost(TestCache.PATIENCE).until(() -> !first.isAlive());
        cache.call("SET", "price:1", "10");
        postgres.run("UPDATE prices SET price = 11 WHERE id = 1");
        assertThat(report(RULES))
                .contains(
                        "  Differences had a grace of 150 ms, since the watermark database:shop is stalled or lagging.",
                        "  stale: price:1: price differs");

        List<DatabaseFollower> started = new ArrayList<>();
        Inspector.Options patient = new Inspector.Options(100, 0, SOURCE, TestCache.PATIENCE);
        try {
            Findings caughtUp = inspect(RULES, patient, meanwhile(() -> started.add(startFollower())));
            assertThat(List.of(caughtUp.tooOld(), caughtUp.changed())).containsExactly(0, 1);

            cache.call("SET", "price:2", "9");
            assertThat(inspect(RULES, patient, _ -> {}).lines(false))
                    .contains(
                            "  Differences were read again after the watermark database:shop had passed them.",
                            "  stale: price:2: price differs");
        } finally {
            started.forEach(DatabaseFollower::close);
        }
    }

    private DatabaseFollower follow() throws IOException {
        DatabaseFollower follower = startFollower();
        cache.awaitWatermark(SOURCE);
        return follower;
    }

    private DatabaseFollower startFollower() throws IOException {
        List<Rule> rules = RulesFile.parse("rules.yml", RULES);
        FollowStatus status = new FollowStatus("shop");
        PostgresSource.Options options =
                new PostgresSource.Options(postgres.database(), List.of(), "torc_inspected", "cached", Duration.ZERO);
        return DatabaseFollower.start(new PostgresSource(options, rules, status), rules, cache.cluster(), status);
    }

    @Test
    void databaseChoosesAmongTheReadingsOfAKey() throws Exception {
        postgres.run(
                "CREATE TABLE pairs (a text, b text, price int)",
                "INSERT INTO pairs VALUES ('a:b', 'c', 10), ('a', 'b:c', 11), ('d:e', 'f', 10), ('g', 'h:i', 11)");
        setRight("pair:a:b:c", "pair:d:e:f", "pair:g:h:i", "pair:no:such:row", "pair:" + ":".repeat(101));

        assertThat(report("""
                pairs:
                  keys: ["pair:{a}:{b}"]
                  query: "SELECT price FROM pairs WHERE a = {a} AND b = {b}"
                """))
                .contains(
                        "pairs: 5 sampled, 1 correct, 2 stale, 0 changed meanwhile, 2 not comparable",
                        "  stale: pair:g:h:i: price differs",
                        "  stale: pair:no:such:row: there is no row",
                        "  2 not comparable: the key can be read in several ways");
    }

    @Test
    void filteredKeysInAnotherDatabaseAreComparedOnlyByAQueryThatFilters() throws Exception {
        postgres.run("CREATE TABLE names (name text, price int)", "INSERT INTO names VALUES ('ABC', 10)");
        setRight("name:elsewhere");
        cache.call("SELECT", "1");
        setRight("name:abc", "hashed:900150983cd24fb0d6963f7d28e17f72");
        String rules = """
                names:
                  database: 1
                  keys: ["%s"]
                  query: "SELECT price FROM names WHERE %s"
                others:
                  keys: ["name:a{rest}"]
                """;

        assertThat(List.of(
                        report(rules.formatted("name:{name|lower}", "lower(name) = {name|lower}")),
                        report(rules.formatted("hashed:{(a{b}c)|md5}", "md5(lower(name)) = {(a{b}c)|md5}"))))
                .allSatisfy(lines -> assertThat(lines.getFirst()).startsWith("names: 1 sampled, 1 correct"));
        assertThat(report(rules.formatted("name:{name|lower}", "name = {name}")))
                .contains("  1 not comparable: the query needs name, which the key lacks");
    }

    @Test
    void keysAreParametersAndDoubtfulOnesAreCounted() throws Exception {
        setRight("price:1", "price:1 OR true", "price:1:reviews", "pair:1:2", "pair:1:2:3", "day:monday");
        setRight("price:" + "1".repeat(2_000), "twice:1:2", "prices:[\"java.lang.Long\",2]");

        assertThat(report("""
                prices:
                  keys: ["price:{id}", "pair:{id}:{other}", "day:{day}", "twice:{id}:{id}"]
                  spring: ["prices(Long id)"]
                  query: "SELECT price FROM prices WHERE id = {id}"
                reviews:
                  keys: ["price:{id}:reviews", "price:{price_id}"]
                """))
                .containsExactly(
                        "prices: 8 sampled, 4 correct, 0 stale, 0 changed meanwhile, 4 not comparable",
                        "  1 not comparable: the key does not fit its template",
                        "  1 not comparable: the key does not fit the query's types (SQL state 22P02)",
                        "  1 not comparable: the key is not UTF-8, or has more than 1024 bytes",
                        "  1 not comparable: the query needs id, which the key lacks");
        assertThat(report(RULES.replace("id = ", "id >= ")))
                .contains("  1 not comparable: the query returns several rows");
    }

    @Test
    void readsAreNoUses() throws Exception {
        cache.call("SET", "price:1", "9");

        inspect(
                RULES,
                SHORT_GRACE,
                meanwhile(() -> assertThat(cache.call("CLIENT", "LIST").text()).containsPattern("flags=\\w*T")));
    }

    @Test
    void sampleIsRandomAndComesFromAllShardsAlsoIfTheScanEndsEarly() throws Exception {
        try (TestCache second = new TestCache()) {
            String fill = "for i = 1, 20000 do redis.call('SET', 'price:' .. ARGV[1] .. i, 1) end";
            cache.call("EVAL", fill, "0", "a");
            second.call("EVAL", fill, "0", "b");
            List<Node> shards = List.of(
                    cache.cluster().nodes().getFirst(), second.cluster().nodes().getFirst());
            Cluster both = new Cluster(
                    cache.cluster().address(),
                    cache.cluster().access(),
                    (_, _) -> SlotMap.of(slot -> shards.get(slot % 2)));
            try (ClusterClient client = new ClusterClient(both, TestCache.PATIENCE)) {
                List<String> keys = partialSample(client);

                assertThat(keys).hasSize(100).doesNotHaveDuplicates().isNotEqualTo(partialSample(client));
                assertThat(keys).anyMatch(key -> key.startsWith("price:a")).anyMatch(key -> key.startsWith("price:b"));
            }
        }
    }

    private static List<String> partialSample(ClusterClient client) throws IOException {
        Rule rule = RulesFile.parse("rules.yml", RULES).getFirst();
        KeySample sample = KeySample.take(client, rule.keys(), 100, _ -> true, _ -> {});
        assertThat(sample.isOfAll()).isFalse();
        return sample.keys().stream()
                .map(key -> new String(key, StandardCharsets.UTF_8))
                .sorted()
                .toList();
    }

    private void setRight(String... keys) {
        List.of(keys).forEach(key -> cache.call("SET", key, "10"));
    }
}
