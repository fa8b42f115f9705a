package dev.torc.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Fields of hashes that look like numbers count as numbers, and equal only the texts that were stored. */
@Large
class NumbersAndTextTest extends WithShop {
    @BeforeAll
    static void fill() throws IOException {
        shop.ask("HSET a:1 ver 1.1 was 1.1 nxt 1.10 price 12.50 n 1 whole 1 id 123456789012345678 tiny 0.0 f 0.0");
        shop.ask(
                "HSET a:2 ver 1.10 was 1.2 nxt 1.9 price 9.00 n 2 whole 1.0 id 123456789012345679 tiny 0.00000001 f 0.5");
        shop.ask("HSET a:3 ver 1.9 was 2.0 nxt 2 price 0.50 n 10 whole 2 id 0.5 tiny 0.30000000000000004 f 7.0");
        shop.ask("HSET b:1 ver 1.10 n 01");
        shop.ask("HSET b:2 ver beta");
        shop.ask("HSET c:1 ver 1.1 n 1");
        shop.ask("HSET p:1 v 0");
        shop.ask("HSET p:2 v 0.0");
        shop.ask("HSET p:3 v 9.5");
        shop.ask("HSET p:4 v 100.25");
        shop.ask("HSET q:1 v 9.50 n 0");
        shop.ask("HSET q:2 v 9.500 n 7");
        shop.ask("HSET q:3 n 8");
        shop.ask("HSET m:1 v 9.5");
        shop.ask("SET m:2 {\"v\":1e3}");
        shop.ask("SET j:1 {\"ver\":1.10,\"deep\":{\"x\":1.10},\"id\":1234567890123456789,\"n\":7}");
        shop.ask("SET j:2 {\"ver\":\"1.1\",\"id\":0.5,\"n\":7.0}");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
            select key from "a:*" where ver = '1.10' => a:2
            select key from "a:*" where ver <> '1.10' order by 1 => a:1; a:3
            select key from "a:*" where ver in ('1.10', '1.90') => a:2
            select key from "a:*" where key in ('a:1', 'a:2') and ver = '1.1' => a:1
            select ver, count(*) from "a:*" group by ver order by ver => 1.1 2; 1.9 1
            select ver || '', count(*) from "a:*" group by ver || '' order by 1 => 1.1 1; 1.10 1; 1.9 1
            select v, count(*) from "p:*" where v < 1 group by v => 0.0 2
            select v / 0, v / v from "p:*" where v < 10 order by key => NaN NaN; NaN NaN; Infinity 1.0
            select count(*) from "a:*" group by nxt having nxt = '1.10' and sum(price) = '12.50' => 1
            select count(*) from (select distinct nxt from "a:*") where nxt = '1.1' => 0
            select key from (select * from "a:*" order by price limit 9) where ver = '1.10' => a:2
            select key from (select *, rank() over (order by n) from "a:*") where ver = '1.10' => a:2
            select count(*) from (select ver from "a:*" union all select ver from "c:*") where ver = '1.10' => 1
            select count(*) from (select nxt from "a:*" union select v from "p:*") where nxt = '1.10' => 1
            select a.key from "c:*" c left join "a:*" a on a.ver = c.ver where a.ver = '1.10' => a:2
            select key from "a:*" a where exists (select 1 from "b:*" b where b.ver = a.ver) => a:2
            select key from "a:*" where ver in (select ver from "b:*") => a:2
            select key from "b:*" where ver in (select nxt from "a:*") => b:1
            select key from "a:*" where ver not in (select ver from "b:*") order by 1 => a:1; a:3
            select count(*) from "b:*" where ver = (select max(nxt) from "a:*" where n = 1) => 1
            select count(*) from (select v * 1 w from "p:*") p where exists (select 1 from "c:*" where w || '' > n || '') => 2
            select key from "q:*" where coalesce(v, 0) = '9.500' => q:2
            select key from "order:*" where total = '7' or total = '12.50' => order:2
            select key from "a:*" where price * 2 = '25' => a:1
            select count(distinct whole), count(distinct id) from "a:*" => 2 3
            select count(*) from "a:*" x join "a:*" y on x.ver = y.ver => 5
            select count(*) from "a:*" x join "a:*" y on cast(x.ver as varchar) = cast(y.ver as varchar) => 3
            select count(*) from "a:*" where was = '1.10' or '2' = was or n = '01' or n = '1.0' or nxt = '1.1' => 0
            select count(*) from "a:*" where was in ('1.10', '1.20') or n in ('01', '+2') or nxt in ('1.1', 'x') => 0
            select count(*) from "a:*" where was not in ('1.10') and was <> 'beta' and was is distinct from '1.10' => 3
            select count(*) from "a:*" where (was, n) in (('1.10', '1'), ('1.2', '2')) => 1
            select case was when '1.10' then 'a' else 'b' end, nullif(was, '1.10') from "a:*" where n = '1' => b 1.1
            select count(*) from (select was v from "a:*") where v = '1.10' => 0
            select key from "a:*" where nxt = '1.10' and was = '1.1' and price in ('12.50', '1') => a:1
            select count(*) from "a:*" where tiny in ('0.0', '0.00000001') and f in ('0.0', '0.5') => 2
            select count(*) from "a:*" where price = '0.50' and f = '7.0' and nxt = '2' => 1
            select count(*) from "b:*" b join "c:*" c on b.ver = c.ver or b.n = c.n => 0
            select count(*) from "b:*" join "c:*" using (ver) => 0
            select count(*) from "c:*" where ver in (select ver from "b:*") => 0
            select count(*) from "b:*" where ver in (select ver from "c:*") => 0
            select count(*) from (select ver from "b:*" intersect select ver from "c:*") => 0
            select count(*) from "a:*" a join "b:*" b on a.nxt = b.ver => 1
            select 'v' || nxt, price, id from "a:*" where nxt like '%.10' => v1.10 12.5 123456789012345678
            select price from "a:*" order by price => 0.5; 9.0; 12.5
            select nxt, cast(nxt as varchar) from "a:*" group by nxt order by nxt => 1.1 1.10; 1.9 1.9; 2.0 2
            select sum(price), max(price), round(avg(price), 4) from "a:*" => 22.0 12.5 7.3333
            select sum(price), sum(price * price) from "a:*" => 22.0 237.5
            select price * n, cast(price / 3 as decimal(6, 4)) from "a:*" where price = 12.5 => 12.5 4.1666
            select count(*) from "a:*" where price > 0.499 and price < '10' and n > '1' and n between '2' and '10' => 2
            select count(*) from "a:*" where price in (9, 12.5) and was in (1.10, 1.2) => 2
            select count(*) from "a:*" where ver > 1 and ver = 1.1 => 2
            select count(*) from "a:*" where ver in (1.1, 5) and whole = 1 => 2
            select count(*) from "user:*" where zip = 815 => 1
            select ver, deep, id from "j:*" where ver = '1.10' => 1.10 {"x":1.10} 1234567890123456789
            select max(v), sum(v), avg(v) from "p:*" => 100.25 109.75 27.4375
            select v from "p:*" order by v desc, key => 100.25; 9.5; 0.0; 0.0
            select count(*) from "p:*" where v = 0 => 2
            select key from "p:*" where v = '0.0' => p:2
            select v * 2, v + 1, v / 2, round(v, 1), floor(v) from "p:*" where key = 'p:3' => 19.0 10.5 4.75 9.5 9.0
            select count(*) from "p:*" p join "q:*" q on p.v = q.v => 2
            select count(*) from "p:*" p join "q:*" q on p.v = q.n => 2
            select count(*) from "p:*" join "q:*" using (v) => 2
            select count(*) from "p:*" p join "c:*" c on p.v + 1 = c.n => 2
            select key from "p:*" where v in (select v from "q:*") => p:3
            select count(*) from "p:*" where v in (select n from "q:*") => 2
            select count(*) from "q:*" where n in (select v from "p:*") => 1
            select count(*) from "p:*" where v not in (select v from "q:*" where n < 8) => 3
            select key from "p:*" p where exists (select 1 from "q:*" q where q.v = p.v) => p:3
            select (select count(*) from "q:*" q where q.v = p.v) from "p:*" p where key = 'p:3' => 2
            select coalesce(v, 0), coalesce(v, n) from "q:*" order by key => 9.5 9.5; 9.5 9.5; 0.0 8.0
            select ver from "c:*" union all select n from "c:*" order by 1 => 1.0; 1.1
            select avg(v * v), round(stddev_pop(v), 2), sum(v * 1000000) from "p:*" => 2535.078125 42.22 1.0975E8
            select count(*) from (select nxt from "a:*" group by rollup(nxt, n)) where nxt = '1.10' => 2
            select min(nxt) || '', max(nxt) filter (where n < 10) || '', max(price) || '' from "a:*" => 1.10 1.9 12.50
            select (select nxt from "a:*" where n = 1) || '', (select min(v) from "q:*" where n = 8) || '' => 1.10 null
            select x.w from "a:*" a, lateral (select a.nxt || key w from "c:*") x where a.n = 1 => 1.10c:1
            select u.x from "a:*" a, unnest(array[a.n, 7]) u(x) where a.ver = '1.10' order by 1 => 2; 7
            select max(v) from "m:*" => 1000.0
            select n, count(*) from "j:*" group by n => 7.0 2
            """)
    void aQueryHasItsResult(String sql, String expected) throws SQLException {
        assertThat(shop.query("", sql)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"ver, 1.10, a:2", "was, 1.10, ''", "was, 1.1, a:1", "nxt, 1.1, ''", "nxt, 1.10, a:1", "n, 01, ''"})
    void aParameterFindsOnlyItsText(String column, String text, String key) throws SQLException {
        try (Connection connection = shop.connect("");
                PreparedStatement query =
                        connection.prepareStatement("select key from \"a:*\" where " + column + " = ?")) {
            query.setString(1, text);
            assertThat(Shop.text(query.executeQuery())).isEqualTo(key);
        }
    }

    @Test
    void aValueBeyondTheSampleIsNotChangedToFit() throws IOException, SQLException {
        shop.ask("HSET d:1 x 1.1 y 1.10");
        shop.ask("HSET d:2 x 1.10 y 1.1");
        assertThat(shop.query("?sample=1", "select x || '', y || '' from \"d:*\" order by key"))
                .isEqualTo("1.1 1.10; 1.10 1.1");
    }

    /** Whichever key the sample has, the other one differs from it in both directions. */
    @ParameterizedTest
    @CsvSource({"9.99, 12.50", "4.5, 0.0005", "9.50, 9.999"})
    void aFractionBeyondTheSampleHasAnyPlaces(String one, String other) throws IOException, SQLException {
        shop.ask("HSET e:1 x " + one + " y " + other);
        shop.ask("HSET e:2 x " + other + " y " + one);
        assertThat(shop.query("?sample=1", "select x || '', y || '' from \"e:*\" order by key"))
                .isEqualTo(one + " " + other + "; " + other + " " + one);
    }

    @Test
    void aWholeNumberMayFollowSampledFractions() throws IOException, SQLException {
        shop.ask("HSET f:1 x 9.99 y 10");
        shop.ask("HSET f:2 x 10 y 9.99");
        String sampled = shop.query("", "select key from \"f:*\" limit 1");
        String column = sampled.equals("f:1") ? "x" : "y";
        assertThat(shop.query("?sample=1", "select " + column + " from \"f:*\" order by 1"))
                .isEqualTo("9.99; 10.0");
    }

    @Test
    void jdbcReadsAFractionInEachWay() throws SQLException {
        try (Connection connection = shop.connect("");
                PreparedStatement query =
                        connection.prepareStatement("select v, v / 3 from \"p:*\" where v > ? and v < ?")) {
            query.setDouble(1, 0.5);
            query.setInt(2, 10);
            ResultSet rows = query.executeQuery();
            assertThat(rows.next()).isTrue();
            assertThat(rows.getMetaData().getColumnType(1)).isEqualTo(Types.DOUBLE);
            assertThat(rows.getObject(1)).isEqualTo(9.5);
            assertThat(rows.getBigDecimal(1)).isEqualByComparingTo("9.5");
            assertThat(rows.getDouble(2)).isBetween(3.1666, 3.1667);
            assertThat(rows.getBigDecimal(2).doubleValue()).isBetween(3.1666, 3.1667);
        }
    }

    @Test
    void aComparisonWithATextStillReadsOnlyTheNamedKeys() throws SQLException {
        assertThat(shop.query("", "explain plan for select key from \"a:*\" where key = 'a:2' and ver = '1.10'"))
                .contains("keys [a:2]");
    }

    @Test
    void aJoinOfFractionsUsesAHashTable() throws SQLException {
        assertThat(shop.query("", "explain plan for select p.key from \"p:*\" p join \"q:*\" q on p.v = q.v"))
                .contains("HashJoin");
    }
}
