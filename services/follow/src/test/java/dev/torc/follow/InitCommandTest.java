package dev.torc.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.follow.apply.DatabaseFollower;
import dev.torc.follow.apply.FollowStatus;
import dev.torc.follow.inspect.Inspector;
import dev.torc.follow.postgres.LocalPostgres;
import dev.torc.follow.postgres.PostgresSource;
import dev.torc.follow.rules.Rule;
import dev.torc.follow.rules.RulesFile;
import dev.torc.peers.Large;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rules that {@code torc follow init} proposes for a real database. */
@Large
class InitCommandTest {
    private static final List<String> ODD = List.of(
            "Order Items",
            "select",
            "null",
            "a.b",
            "it's \"so\"",
            "line\nbreak",
            "{x}",
            "#: ?*[\\",
            " ",
            "é\u2028😀",
            "a,b",
            "<<",
            "a|lower");

    private LocalPostgres postgres;

    @BeforeEach
    void start() throws IOException {
        postgres = TestPostgres.empty();
    }

    @AfterEach
    void dropSchemas() throws IOException {
        postgres.run("DROP SCHEMA IF EXISTS \"Other side\", \"with.dot\" CASCADE");
    }

    private Printed init(String... more) {
        return Printed.by(Stream.concat(Stream.of("init", "--database", postgres.url()), Stream.of(more))
                .toArray(String[]::new));
    }

    @Test
    void proposesKeysQueriesAndTags() throws IOException {
        postgres.run("""
                CREATE TABLE categories (id int PRIMARY KEY) PARTITION BY HASH (id);
                CREATE TABLE part PARTITION OF categories FOR VALUES WITH (MODULUS 1, REMAINDER 0);
                CREATE TABLE products (
                    id bigint PRIMARY KEY, name text, picture bytea, category_id int REFERENCES categories);
                CREATE TABLE prices (day date, shop uuid, amount numeric, PRIMARY KEY (shop, day));
                CREATE TABLE notes ();
                CREATE UNLOGGED TABLE scratch (id int PRIMARY KEY);
                CREATE TABLE twice (a int, id int GENERATED ALWAYS AS (2 * a) STORED PRIMARY KEY);
                CREATE VIEW cheap AS SELECT 1""");

        Printed printed = init("categories", "public.products", "prices", "notes", "scratch", "twice");

        assertThat(printed.out()).contains("only guesses").endsWith("""
                categories:
                  keys: ["category:{id}"]
                  query: "SELECT id FROM categories WHERE id = {id}"
                  tags:
                    - "category:{id}"

                # notes is left out: it has no primary key.

                prices:
                  keys: ["price:{shop}:{day}"]
                  query: "SELECT amount FROM prices WHERE shop = {shop} AND day = {day}"

                products:
                  keys: ["product:{id}"]
                  query: "SELECT name, category_id FROM products WHERE id = {id}"
                  # Tags from foreign keys. In PostgreSQL, columns outside the primary key need REPLICA IDENTITY FULL.
                  # tags: ["category:{category_id}"]

                # scratch is left out: it is unlogged.

                # twice is left out: the log lacks its generated column id.
                """);
        assertThat(init().out()).contains("products:").doesNotContain("part:", "cheap");
        assertThat(init("--as", "caches").out()).contains("caches: [\"products:{id}\"]");
        assertThat(init("--as", "spring").out())
                .contains(
                        "[\"categories(Integer id)\"]", "[\"products(Long id)\"]", "prices(UUID shop, LocalDate day)");
    }

    @Test
    void rowAndItsChildrenEndTheSameTag() throws IOException {
        postgres.run("""
                CREATE TABLE language (id int PRIMARY KEY);
                CREATE TABLE film (film_id int PRIMARY KEY, title text, language_id int REFERENCES language);
                CREATE TABLE role (id int PRIMARY KEY, movie int REFERENCES film)""");
        String yaml = init().out();

        assertThat(tagsOf(yaml, "film", Map.of("film_id", "7"))).containsExactly("film:7");
        String all = yaml.replace("# tags:", "tags:").replace("# - ", "- ");
        assertThat(tagsOf(all, "film", Map.of("film_id", "7", "language_id", "2")))
                .containsExactly("film:7", "language:2");
        assertThat(tagsOf(all, "role", Map.of("movie", "7"))).containsExactly("film:7");
    }

    @Test
    void parentsTagHasTheColumnsThatItsChildrenReferTo() throws IOException {
        postgres.run("""
                CREATE TABLE seat (hall int, place int, code text UNIQUE, PRIMARY KEY (hall, place));
                CREATE TABLE ticket (id int PRIMARY KEY, p int, h int, FOREIGN KEY (p, h) REFERENCES seat (place, hall));
                CREATE TABLE repair (id int PRIMARY KEY, code text REFERENCES seat (code))""");
        String all = init().out().replace("# tags:", "tags:").replace("# - ", "- ");
        Map<String, String> row = Map.of("hall", "1", "h", "1", "place", "2", "p", "2", "code", "x");

        assertThat(tagsOf(all, "seat", row)).containsExactly("seat:2:1", "seat:x");
        assertThat(tagsOf(all, "ticket", row)).containsExactly("seat:2:1");
        assertThat(tagsOf(all, "repair", row)).containsExactly("seat:x");
    }

    private static List<String> tagsOf(String yaml, String table, Map<String, String> row) throws IOException {
        return RulesFile.parse("rules.yml", yaml).stream()
                .filter(rule -> rule.table().equals(table))
                .flatMap(rule -> rule.tags().stream())
                .map(tag -> String.valueOf(tag.of(row::get)))
                .toList();
    }

    @Test
    void inspectorReadsTheProposedKeysOfEachType() throws Exception {
        List<String> values =
                """
                timestamp=2024-02-29 10:30:00.5;timestamptz=2024-02-29 10:30:00+00;time=10:30:00;timetz=10:30:00+05:30
                interval=1 day 02:03:04;date=2024-02-29;inet=2001:db8::1;cidr=2001:db8::/32;macaddr=08:00:2b:01:02:03
                text=a:1;char(5)=a:1  ;bytea=\\x3a00;bool=true;numeric=1.50;real=0.1;float8=1e+100;money=1.50;bit(3)=101
                uuid=a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11;jsonb={"a": 1};int[]={1,2};oid=7;mood=so:so;moment=10:30:00
                tsrange=["2024-02-29 10:30:00",);pair=(1,2);feeling=so:so""".lines().flatMap(line -> Stream.of(line.split(";"))).toList();
        postgres.run("CREATE TYPE mood AS ENUM ('so:so'); CREATE DOMAIN moment AS time");
        postgres.run("CREATE TYPE pair AS (a int, b int); CREATE DOMAIN feeling AS mood");
        try (TestCache cache = new TestCache()) {
            for (int i = 0; i < values.size(); i++) {
                String[] typed = values.get(i).split("=", 2);
                postgres.run("""
                        CREATE TABLE t%1$d (a %2$s, id int, price int, PRIMARY KEY (a, id));
                        INSERT INTO t%1$d VALUES ('%3$s', 1, 10), ('%3$s', 2, 11)""".formatted(i, typed[0], typed[1]));
                for (int id = 1; id <= 3; id++) {
                    cache.call("SET", "t" + i + ":" + typed[1] + ":" + id, "10");
                }
            }
            List<Rule> rules = RulesFile.parse("rules.yml", init().out());
            Inspector.Options options = new Inspector.Options(10, 0, null, Duration.ZERO);
            try (Connection database = postgres.database().connect();
                    Inspector inspector = new Inspector(database, true, cache.cluster(), rules, options, _ -> {})) {
                assertThat(rules)
                        .hasSameSizeAs(values)
                        .allSatisfy(rule -> assertThat(
                                        inspector.inspect(rule).lines(false).getFirst())
                                .contains("3 sampled, 1 correct, 2 stale"));
            }
        }
    }

    @Test
    void printsNothingIfThereIsNoRule() throws IOException {
        postgres.run("CREATE TABLE rates (rate numeric PRIMARY KEY)");

        assertThat(List.of(init("--as", "spring", "rates"), init("rate"), init("--as", "json")))
                .allMatch(printed -> printed.exitCode() != 0 && printed.out().isEmpty())
                .extracting(Printed::err)
                .satisfiesExactly(
                        err -> assertThat(err).contains("rates is left out: a Spring key cannot have the type numeric"),
                        err -> assertThat(err).contains("there is no table rate "),
                        err -> assertThat(err).contains("--as json (expected: keys, caches or spring)"));
    }

    @Test
    void rulesForOddNamesServeTheFollowerAndTheInspector(@TempDir Path folder) throws Exception {
        List<String> sql = new ArrayList<>(List.of(
                "CREATE SCHEMA \"Other side\" CREATE TABLE \"select\" (id int PRIMARY KEY, price int)",
                "INSERT INTO \"Other side\".\"select\" VALUES (7, 1)",
                "CREATE SCHEMA \"with.dot\" CREATE TABLE hidden (id int PRIMARY KEY)",
                "CREATE PUBLICATION cached FOR ALL TABLES"));
        for (int i = 0; i < ODD.size(); i++) {
            String name = '"' + ODD.get(i).replace("\"", "\"\"") + '"';
            sql.add("CREATE TABLE " + name + " (id int PRIMARY KEY, " + name + " int REFERENCES " + name + ")");
            sql.add("CREATE TABLE by" + i + " (" + name + " int PRIMARY KEY, price int)");
            sql.add("INSERT INTO " + name + " VALUES (7, 7); INSERT INTO by" + i + " VALUES (7, 1)");
        }
        postgres.run(sql.toArray(String[]::new));

        for (String form : List.of("keys", "caches", "spring")) {
            String yaml = init("--as", form).out();
            List<Rule> rules = RulesFile.parse("rules.yml", yaml);
            RulesFile.parse("rules.yml", yaml.replace("# tags:", "tags:").replace("# - ", "- "));
            assertThat(yaml).contains("a schema with a dot", "by6 is left out: a rule cannot name its column \"{x}\"");
            assertThat(rules).extracting(Rule::table).contains("Other side.select", "public.a.b", "line\nbreak", "by4");
            try (TestCache cache = new TestCache()) {
                for (Rule rule : rules) {
                    String key = String.valueOf(rule.keys().getFirst().of(_ -> "7"));
                    cache.call("SET", key, rule.table().matches("by.*|Other.*") ? "1" : "7");
                }
                Path file = Files.writeString(folder.resolve("rules.yml"), yaml);
                Printed inspected =
                        Printed.by("inspect", "--database", postgres.url(), "--server", cache.address(), file + "");
                assertThat(inspected.out()).as(inspected.err()).endsWith("0 of " + rules.size() + " compared.\n");
                awaitFollower(rules, cache);
            }
        }
    }

    /** The watermark moves only if the follower has found all tables and columns. */
    private void awaitFollower(List<Rule> rules, TestCache cache) throws IOException {
        FollowStatus status = new FollowStatus("init");
        String slot = PostgresSource.slotOf("init-" + cache.address().replaceAll(".*:", ""));
        PostgresSource.Options options =
                new PostgresSource.Options(postgres.database(), List.of(), slot, "cached", Duration.ZERO);
        try (DatabaseFollower _ =
                DatabaseFollower.start(new PostgresSource(options, rules, status), rules, cache.cluster(), status)) {
            cache.awaitWatermark(status.source());
        }
    }
}
