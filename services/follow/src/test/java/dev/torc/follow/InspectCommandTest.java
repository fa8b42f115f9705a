package dev.torc.follow;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.torc.follow.postgres.LocalPostgres;
import dev.torc.peers.Large;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Properties;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code torc follow inspect} prints, and its exit codes. */
@Large
class InspectCommandTest {
    private static final String RULES = """
            products:
              keys: ["product:{id}"]
              query: "SELECT name, price FROM products WHERE id = {id}"
            others:
              keys: ["other:{id}"]
            """;

    @TempDir
    Path folder;

    private LocalPostgres postgres;
    private TestCache cache;

    @BeforeEach
    void start() throws IOException {
        postgres = TestPostgres.empty();
        postgres.run("CREATE TABLE products (id text PRIMARY KEY, name text, price int)");
        postgres.run("INSERT INTO products VALUES ('1', 'tea', 3), (E'\\x1b[2J', 'cup', 4711)");
        cache = new TestCache();
        cache.call("HSET", "product:1", "name", "tea", "price", "3");
    }

    @AfterEach
    void stop() {
        cache.close();
    }

    private Printed inspect(String url, String rules, String... more) throws IOException {
        String file = Files.writeString(folder.resolve("rules.yml"), rules).toString();
        return Printed.by(Stream.concat(
                        Stream.of("inspect", "--database", url, "--server", cache.address(), file), Stream.of(more))
                .toArray(String[]::new));
    }

    @Test
    void showsOldKeysAndTheirValuesOnlyIfAsked() throws IOException {
        cache.call("SET", "product:\u001b[2J", "{\"name\":\"cup\",\"price\":815}");
        cache.call("RPUSH", "product:2", "a");

        Printed text = inspect(postgres.url(), RULES);
        Printed json = inspect(postgres.url(), RULES, "--json", "--values");

        assertThat(text.exitCode()).isEqualTo(1);
        assertThat(text.out()).isEqualTo("""
                products: 3 sampled, 1 correct, 1 stale, 0 changed meanwhile, 1 not comparable
                  Differences had a grace of 1000 ms, since the cache shows no watermark database:postgres.
                  stale: product:\\x1b[2J: price differs
                  1 not comparable: the value is a list
                others: not inspected, since it lacks keys or a query
                Stale: 1 of 2 compared. Not comparable: 1.
                """);
        JsonNode report = new JsonMapper().readTree(json.out());
        assertThat(json.exitCode()).isEqualTo(1);
        assertThat(Stream.of(
                        "/too_old", "/rules/0/waited", "/rules/0/examples/0/cache", "/rules/0/examples/0/database"))
                .map(path -> report.at(path).asText())
                .containsExactly("1", "no_figure", "815", "4711");
    }

    @Test
    void succeedsOnlyIfAllWasCompared() throws IOException {
        assertThat(inspect(postgres.url(), RULES).exitCode()).isZero();
        cache.call("SET", "product:2", "<html>");
        assertThat(inspect(postgres.url(), RULES).exitCode()).isEqualTo(3);
        cache.call("FLUSHALL");
        assertThat(inspect(postgres.url(), RULES).exitCode()).isEqualTo(3);
    }

    @Test
    void namesWhatIsWrong() throws Exception {
        String url = postgres.url();
        assertThat(inspect(url, "t: {keys: 't:{id}'}").err()).contains("has no rule with keys and a query");
        assertThat(inspect(url, RULES, "--samples", "0").err()).contains("--samples 0 (expected: 1 to");
        assertThat(inspect(url, RULES.replace("price", "prize")).err()).contains("the query of products", "prize");
        assertThat(inspect(url, RULES.replace("= {id}", "= '{id}'")).err()).contains("{column} without quotes");
        assertThat(inspect("jdbc:none://ann:secret@127.0.0.1/shop", RULES).err())
                .contains("TORC_PLUGINS")
                .doesNotContain("secret");

        String deleting = "t: {keys: 'product:{id}', query: 'DELETE FROM products WHERE id = {id} RETURNING name'}";
        assertThat(inspect(url, deleting).err()).contains("read-only transaction");
        assertThat(TestPostgres.ask(postgres, "SELECT id FROM products")).hasSize(2);
    }

    @Test
    void takesAnotherDriverFromTheClassPath() throws Exception {
        Driver other = new org.postgresql.Driver() {
            @Override
            public boolean acceptsURL(String url) {
                return url.equals("jdbc:other:shop");
            }

            @Override
            public @Nullable Connection connect(String url, @Nullable Properties login) throws SQLException {
                return acceptsURL(url) ? postgres.database().connect() : null;
            }
        };
        DriverManager.registerDriver(other);
        try {
            assertThat(inspect("jdbc:other:shop", RULES).out()).contains("1 sampled, 1 correct");
        } finally {
            DriverManager.deregisterDriver(other);
        }
    }
}
