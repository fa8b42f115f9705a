package dev.torc.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.nodes.LocalServers;
import dev.torc.nodes.NodeClient;
import dev.torc.peers.Large;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Queries through the JDBC driver. */
@Large
class QueriesTest extends WithShop {
    @BeforeAll
    static void fill() throws IOException {
        try (NodeClient client = LocalServers.ACCESS.connect(shop.node)) {
            client.select(1);
            client.call("EVAL", "for i = 1, 3000 do redis.call('SET', 'n:' .. i, string.rep('x', i)) end", "0");
            client.select(2);
            client.call("SETRANGE", "large", "9000000", "x");
            client.call("SET", "mixed:1", "{\"a\": 1}");
            client.call("SET", "mixed:2", "{\"a\": true}");
            client.call("EVAL", "redis.call('SET', 'binary:\\255', 'v')", "0");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
            select count(*) from keys where key like 'user:%'; => 4
            SELECT Key, TYPE, k.Value FROM Keys k WHERE ttl between 1 and 100000 => session:ü string token
            select value from keys where type in ('list', 'set') order by key => ["red"]; ["tea","milk"]
            select value from keys where key in ('events', 'scores') order by 1 => {"1-1":{"item":"17"}}; {"ann":"1.5"}
            select prefix(key), count(*) from keys group by 1 having count(*) > 3 order by 1 => order: 4; user: 4
            select prefix('a:b:c', 2), prefix('a:b', 5), split_part('a:b', ':', 2), 'value' => a:b: a: b value
            select * from "user:*" where age = 30 => user:1 30 Bern May k1 Ann 0815
            select city, avg(age) from "user:*" group by city order by city => Bern 35.5; Zürich 9.0
            select "user:*".age from "user:*" where name = '李' => 9
            select sum(total), count(*) from "order:*" where paid => 112.5 2
            select json_value(address, '$.city') from "order:*" where key = 'order:1' => Thun
            select json_value(value, '$.name') from keys where key = 'user:2' => Bob
            select sum(total) from "user:*" u join "order:*" on u.key = 'user:' || customer where age = 30 => 19.5
            select name from "user:*" u where not exists (select 1 from "user:*" where age > u.age) => Bob
            select (select count(*) from "user:*" where age < u.age) from "user:*" u order by key => 1; 2; 0
            select count(*), count(u.key) from keys k left join "user:*" u on k.key = u.key and k.key = 'user:1' => 15 1
            select name "the name", rank() over (order by age) from "user:*" order by 2 limit 1 => 李 1
            select count(*) from (select key from keys order by key limit 2) where key like 'user%' => 0
            select max(age) from "user:*" union all select count(zip) from "user:*" => 41; 2
            select n from (select key, count(*) over () n from keys) where key = 'scores' => 15
            select sum(try_cast(value as integer)) from keys => 4
            select count(key) from "nothing:*" => 0
            select count(*) from "user:*" where key like 'order:%' => 0
            select count(*) from "user:*" where key in ('order:1', 'user:1') => 1
            select 'a"; \\u0022 */' || name from "user:*" where age = 30 => a"; \\u0022 */Ann
            """)
    void aQueryHasItsResult(String sql, String expected) throws SQLException {
        assertThat(shop.query("", sql)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "key like 'session:_'",
                "key like 'odd:[a]*?\\'",
                "key like '%!%' escape '!'",
                "key like '%:1%t'",
                "key like '{a}%'",
                "key not like 'user%'",
                "key ilike 'USER%'",
                "key like 'u%' or key = 'scores'",
                "key like 'u%' and key like '%1'",
                "key in ('scores', 'missing', 'user:1:cart')",
                "key not in ('scores', 'events')",
                "key = 'scores' or type = 'set'"
            })
    void aNarrowedScanFindsWhatAFullScanFinds(String condition) throws SQLException {
        assertThat(shop.query("", "select key from keys where " + condition + " order by 1"))
                .isNotEmpty()
                .isEqualTo(shop.query(
                        "",
                        "select key from keys where " + condition.replace("key", "substring('.' || key from 2)")
                                + " order by 1"));
    }

    @Test
    void theQueriesOfTheDocsFindRows() throws IOException {
        assertThat(Files.readAllLines(Path.of("../../docs/sql.md")))
                .filteredOn(line -> line.matches("(select|explain) .*;"))
                .hasSizeGreaterThan(5)
                .allSatisfy(sql -> assertThat(shop.query("", sql)).isNotEmpty());
    }

    private static String commandsOf(String sql) throws Exception {
        shop.ask("CONFIG RESETSTAT");
        shop.query("", sql);
        return shop.ask("INFO commandstats");
    }

    @Test
    void serversAreAskedOnlyForWhatTheQueryNeeds() throws Exception {
        assertThat(commandsOf("select count(*) from keys"))
                .contains("_scan:")
                .doesNotContain("_type:", "_ttl:", "_memory", "_get:");
        assertThat(commandsOf("select key from keys where key like 'user:%' order by ttl limit 1"))
                .contains("_ttl:calls=4,")
                .doesNotContain("_type:");
        String names = IntStream.range(0, 50).mapToObj(i -> "'order:" + i + "'").collect(Collectors.joining(","));
        assertThat(commandsOf("select value from keys where key in (" + names + ")"))
                .contains("_get:calls=3,")
                .doesNotContain("_scan:");
        assertThat(commandsOf("select count(*) from keys a, keys b where a.key < b.key"))
                .containsPattern("_scan:calls=[23],");
        assertThat(shop.query("", "explain plan for select ttl from keys where key like '{a}:%'"))
                .contains("SCAN MATCH {a}:* at the shard of slot 15495 with [TTL]");
    }

    @Test
    void parametersNarrowEachExecution() throws Exception {
        shop.ask("CONFIG RESETSTAT");
        try (Connection connection = shop.connect("/");
                PreparedStatement statement = connection.prepareStatement("select bytes from keys where key = ?")) {
            for (String key : List.of("user:1", "scores", "order:next")) {
                statement.setString(1, key);
                assertThat(Shop.text(statement.executeQuery())).isEqualTo(shop.ask("MEMORY USAGE " + key));
            }
        }
        assertThat(shop.ask("INFO commandstats")).doesNotContain("_scan:");
    }

    @Test
    void toolsFindTheTableAndItsColumns() throws Exception {
        try (Connection connection = shop.connect("")) {
            assertThat(Shop.text(connection.getMetaData().getTables(null, null, "%", null)))
                    .contains("cache keys TABLE");
            assertThat(Shop.text(connection.getMetaData().getColumns(null, null, "keys", "%")))
                    .contains("keys ttl", "keys value");
        }
    }

    @Test
    void manyKeysAreReadOnceEach() throws Exception {
        assertThat(shop.query("?database=1", "select count(*), sum(length(value)) from keys"))
                .isEqualTo("3000 4501500");
    }

    @Test
    void rateAndTimeAreLimited() {
        assertThatThrownBy(() -> shop.query("?database=1&rate=100&timeout=1", "select key from keys"))
                .isInstanceOf(SQLException.class)
                .hasMessageContaining("more than 1 s");
        assertThatThrownBy(() -> shop.query("?database=1&timeout=1", "select count(*) from keys a, keys b, keys c"))
                .hasMessageContaining("more than 1 s");
    }

    @Test
    void unusualDataIsReadOrNamed() throws Exception {
        assertThat(shop.query("?database=2", "select key, value from keys where key like 'b%'"))
                .isEqualTo("binary:\ufffd v");
        assertThat(shop.query("?database=2", "select a from \"mixed:*\" order by a"))
                .isEqualTo("1; true");
        assertThatThrownBy(() -> shop.query("?database=2&sample=1", "select a from \"mixed:*\""))
                .hasMessageContaining("raise the sample");
        assertThatThrownBy(() -> shop.query("?database=2", "select value from keys"))
                .hasMessageContaining("the value of large has more than 8 MB");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
            delete from keys => is read-only
            alter system set a = 1 => is read-only
            call prefix('a') => is read-only
            create function f as 'java.lang.Math' => Encountered "create"
            select java.lang.Math."abs"(1) => No match found
            select xmltransform('<a/>', '<b/>') => No match found
            select extractvalue('<a/>', '/a') => No match found
            select key as "a; int b" from keys => expected: letters
            select cast(row(1) as row("a; int b" integer)) => expected: letters
            """)
    void aQueryReachesNothingButKeys(String sql, String reason) {
        assertThatThrownBy(() -> shop.query("", sql))
                .isInstanceOf(SQLException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void integersNeverWrapAround() throws Exception {
        String large = "(values (9000000000000000000), (9000000000000000000)) t(n)";
        assertThat(shop.query("", "select sum(n) from " + large)).isEqualTo("18000000000000000000");
        assertThat(shop.query("", "select max(s) from (select sum(n) over () s from " + large + ")"))
                .isEqualTo("18000000000000000000");
        assertThat(shop.query(
                        "",
                        "select avg(n), stddev_pop(n), covar_pop(n, n), sum(distinct n) from (values (1), (3)) t(n)"))
                .isEqualTo("2.0 1.0 1.0 4");
        for (String term : List.of("n + n", "n * 2", "-n - n")) {
            assertThatThrownBy(() -> shop.query("", "select " + term + " from " + large))
                    .hasMessageContaining("overflow");
        }
    }

    @Test
    void wrongOptionsAndPasswordsAreRefused() {
        assertThatThrownBy(() -> shop.connect("?model=inline:{}")).hasMessageContaining("option model (expected");
        assertThatThrownBy(() -> shop.connect("?rate=0")).hasMessage("rate 0 (expected: 1 or more)");
        assertThatThrownBy(() -> shop.connect("?user=ann&password=no")).hasMessageContaining("WRONGPASS");
    }
}
