package dev.torc.follow.inspect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.follow.TestPostgres;
import dev.torc.follow.rules.Template;
import dev.torc.peers.Large;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Cached values against the rows of a real PostgreSQL. SpringKeysTest holds that the client writes these forms. */
@Large
class ComparisonTest {
    /** Forty times the letter a, in version 7. */
    private static final String COMPRESSED = "9e0200000007000000281f6101000f506161616161";

    private static Connection database;

    @BeforeAll
    static void connect() throws Exception {
        database = TestPostgres.empty().database().connect();
        try (Statement statement = database.createStatement()) {
            statement.execute("CREATE TYPE charge_status AS ENUM ('paid')");
            statement.execute("CREATE TYPE state AS ENUM ('in stock', 'sold')");
        }
        database.setAutoCommit(false);
    }

    @AfterAll
    static void close() throws SQLException {
        database.close();
    }

    private static String verdict(String columns, CachedValue value) throws SQLException {
        Template text = new Template(List.of(new Template.Fixed("SELECT " + columns)));
        try (RowQuery query = new RowQuery(database, true, text)) {
            return Comparison.of(value, query.run(Map.of())).getClass().getSimpleName();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'tea' a, 1.50 unit_price        | {"a":"tea","unitPrice":1.5,"more":1}           | Right
            'tea' a, 1.50 unit_price        | {"a":"tea","unitPrice":"1.51"}                 | Different
            'tea' a, 1 b                    | {"a":"Tea"}                                    | Different
            'tea' a, 1 b                    | {"a":"tea"}                                    | NotComparable
            'tea' a, NULL b                 | {"a":"tea"}                                    | Right
            NULL a, NULL b                  | {"c":1}                                        | NotComparable
            1 a_b, 2 c                      | {"aB":1,"AB":2,"c":2}                          | NotComparable
            1 a, 2 b                        | <html>                                         | NotComparable
            1 a                             | {"a":null}                                     | Different
            NULL::int a                     | {"a":5}                                        | Different
            NULL::int a                     | {"a":0}                                        | NotComparable
            true a, false b                 | {"a":true,"b":"0"}                             | Right
            true a                          | {"a":false}                                    | Different
            19.99::real a, 0.1::float8 b    | {"a":19.989999771118164,"b":1e-1}              | Right
            9007199254740993 a              | 9007199254740992                               | NotComparable
            1 a                             | 1e999999999                                    | Different
            1 a                             | 1e99999999999                                  | NotComparable
            3.00 a                          | $3                                             | NotComparable
            'NaN'::float8 a                 | NaN                                            | Right
            'tea' a                         | tea                                            | Right
            'tea' a                         | "tea"                                          | Right
            'tea' a                         | cup                                            | Different
            '007' a                         | 8                                              | Different
            '{"a":1}' a                     | {"a":1}                                        | Right
            'tea' a                         | ["tea"]                                        | NotComparable
            'a'::char(3) a                  | a                                              | Right
            'in stock'::state a             | IN_STOCK                                       | Right
            'sold'::state a                 | IN_STOCK                                       | Different
            'sold'::state a                 | 1                                              | NotComparable
            date '2020-01-02' a             | 2020-01-03                                     | Different
            date '2020-01-02' a             | 02.01.2020                                     | NotComparable
            timestamptz '2020-01-02 03:04:05.678901Z' a | 2020-01-02T04:04:05.678+01:00      | Right
            timestamptz '2020-01-02 03:04:05.678901Z' a | 2020-01-02 03:04:05.678901+00      | Right
            timestamptz '2020-01-02 03:04:05.678901Z' a | 2020-01-02T03:04:05Z               | NotComparable
            timestamptz '2020-01-02 03:04:05Z' a        | 2020-01-02T03:04:06Z               | Different
            timestamp '2020-01-02 03:04:00' a           | 2020-01-02 03:04:00                | Right
            timestamp '2020-01-02 03:04:00' a           | 2020-01-02T02:04:00Z               | NotComparable
            jsonb '{"x":1.0,"y":[2]}' a     | {"y":[2],"x":1}                                | Right
            jsonb '{"x":1}' a, 2 b          | {"a":"{\\"x\\":1}","b":2}                      | Right
            jsonb '{"x":1}' a               | {"a":{"x":2}}                                  | Different
            jsonb '{"x":1}' a               | {"x":2}                                        | Different
            jsonb '{"x":1}' a               | {"id":1,"data":{"x":1}}                        | NotComparable
            'paid'::charge_status a         | PAID                                           | Right
            ARRAY[1, 2] a                   | {"a":[1,2]}                                    | NotComparable
            17 a                            | ["java.lang.Long",17]                          | Right
            1.5 price, 'tea' AS name        | {"@class":"x.P","name":"tea","price":["java.math.BigDecimal",1.50]} | Right
            'tea' a                         | {"@class":"dev.torc.client.value.FieldJson$Present","value":"tea"}  | Right
            1 a WHERE false                 | {"@class":"dev.torc.client.value.FieldJson$Present","value":null}   | Right
            1 a WHERE false                 | null                                           | Right
            1 a, 2 b                        | null                                           | Different
            NULL a                          | null                                           | Right
            1 a WHERE false                 | 1                                              | Different
            1 a, 2 b WHERE false            | {"a":1,"b":2}                                  | Different
            1 a, 2 b WHERE false            | {"missing":true}                               | NotComparable
            1 a WHERE false                 | ``                                             | NotComparable
            """)
    void judgesText(String columns, String value, String expected) throws SQLException {
        assertThat(verdict(columns, CachedValue.of(value.getBytes(UTF_8)))).isEqualTo(expected);
    }

    @Test
    void judgesHashes() throws SQLException {
        CachedValue hash = new CachedValue.Hash(new TreeMap<>(Map.of("price", "1.5", "inStock", "true")));

        assertThat(verdict("1.50 price, true in_stock", hash)).isEqualTo("Right");
        assertThat(verdict("1.50 price, false in_stock", hash)).isEqualTo("Different");
    }

    @Test
    void readsTheHeadersOfTheJavaClient() throws SQLException {
        assertThat(stored("9e010000000761")).isEqualTo(new CachedValue.Text("a"));
        assertThat(stored(COMPRESSED)).isEqualTo(new CachedValue.Text("a".repeat(40)));
        assertThat(verdict("1 WHERE false", stored("9e0300000007"))).isEqualTo("Right");
        assertThat(verdict("1", stored("9e0300000007"))).isEqualTo("Different");
        assertThat(verdict("1 WHERE false", stored("aced000573"))).isEqualTo("NotComparable");
        assertThat(stored("9e02000000077fffffff00")).isEqualTo(CachedValue.tooLarge());
    }

    @Test
    void damagedAndDeepValuesEndWithAVerdict() throws SQLException {
        Random random = new Random(1);
        for (int i = 0; i < 2_000; i++) {
            byte[] bytes = HexFormat.of().parseHex(COMPRESSED);
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            assertThat(CachedValue.of(Arrays.copyOf(bytes, 1 + random.nextInt(bytes.length))))
                    .isNotInstanceOf(CachedValue.Gone.class);
        }
        assertThat(verdict("1 a, 2 b", new CachedValue.Text("{\"a\":".repeat(100_000))))
                .isEqualTo("NotComparable");
    }

    private static CachedValue stored(String hex) {
        return CachedValue.of(HexFormat.of().parseHex(hex));
    }
}
