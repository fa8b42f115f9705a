package dev.torc.follow.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.follow.TestCache;
import dev.torc.follow.TestPostgres;
import dev.torc.peers.Large;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A problem with one table or row never stops the invalidation of the rest, at the start or later. */
@Large
class TableProblemsTest {
    private LocalPostgres postgres;
    private Following following;
    private TestCache cache;

    @BeforeEach
    void prepare() throws IOException {
        postgres = TestPostgres.empty();
        postgres.run("CREATE TABLE products (id int PRIMARY KEY)", "CREATE PUBLICATION cached FOR TABLE products");
        following = new Following(postgres, "products: {keys: 'product:{id}'}\n");
        cache = following.cache;
    }

    @AfterEach
    void stop() {
        following.close();
    }

    private void assertOnlyTheWatermarkStops(String... problems) throws Exception {
        following.begin();
        assertThat(following.status.problem()).contains(problems);
        following.awaitRead();
        cache.set("product:1", "product:2");
        following.assertWatermarkStaysBefore("INSERT INTO products VALUES (1)");
        assertThat(cache.existing("product:1", "product:2")).containsExactly("product:2");
    }

    @Test
    void nextMonthsPartitionCostsOnlyItsUpdatesTheWholeTable() throws IOException {
        postgres.run(
                "CREATE TABLE events (id int PRIMARY KEY, shop int) PARTITION BY RANGE (id)",
                "CREATE TABLE may PARTITION OF events FOR VALUES FROM (0) TO (100)",
                "ALTER TABLE may REPLICA IDENTITY FULL",
                "ALTER PUBLICATION cached ADD TABLE events");
        following.rules = "events: {keys: 'event:{id}', tags: 'shop:{shop}'}";
        following.start().commit("CREATE TABLE june PARTITION OF events FOR VALUES FROM (100) TO (200)");
        following.stop();
        following.start();
        assertThat(following.status.advice()).contains("ALTER TABLE june REPLICA IDENTITY FULL");
        assertThat(following.status.metrics()).containsPattern("torc_follow_advice\\S+ 1");

        cache.set("event:1", "event:101");
        cache.setTagged("first", "shop:1");
        cache.setTagged("second", "shop:2");
        following.commit("INSERT INTO events VALUES (101, 1)");
        assertThat(cache.existing("event:1", "event:101", "first", "second")).containsExactly("event:1", "second");

        cache.setTagged("first", "shop:1");
        following.commit("UPDATE events SET shop = 3");
        assertThat(cache.existing("first")).isEmpty();

        following.commit(SetupTest.sqlIn(following.status.advice()));
        assertThat(following.status.advice()).isNull();
    }

    @Test
    void aFollowerStartsWithTheTablesThatItCanFollow() throws Exception {
        postgres.run("CREATE TABLE offers (id int PRIMARY KEY)", "CREATE UNLOGGED TABLE carts (id int)");
        following.rules += "offers: {keys: 'offer:{id}'}\ncarts: {keys: 'cart:{id}'}\ngone: {keys: 'gone:{id}'}";
        assertOnlyTheWatermarkStops("ADD TABLE ONLY offers", "carts writes no log", "there is no table gone");
    }

    @Test
    void aPublicationWithoutDeletesStillHasInserts() throws Exception {
        postgres.run("ALTER PUBLICATION cached SET (publish = 'insert, update')");
        assertOnlyTheWatermarkStops("leaves changes out");
    }

    @Test
    void aColumnThatIgnoresCaseNeedsARuleThatDoesToo() throws Exception {
        postgres.run(
                "CREATE EXTENSION citext",
                "CREATE DOMAIN address AS citext",
                "CREATE COLLATION caseless (provider = icu, locale = 'und-u-ks-level2', deterministic = false)",
                "CREATE COLLATION loose (provider = icu, locale = 'und-u-ks-level1', deterministic = false)",
                """
                CREATE TABLE users (name citext, mail address, nick text COLLATE caseless, city text COLLATE loose,
                    plain text COLLATE "und-x-icu", unused citext)""",
                "ALTER TABLE users REPLICA IDENTITY FULL",
                "ALTER PUBLICATION cached ADD TABLE users");
        following.rules += "users: {keys: ['u:{name}', 'm:{mail}', 'p:{plain}'], tags: ['n:{nick}', 'c:{city}']}";
        assertOnlyTheWatermarkStops("{name|lower}", "{mail|lower}", "{nick|lower}", "city of users ignores more");
        assertThat(following.status.problem()).doesNotContain("plain", "unused");
    }

    @Test
    void aRuleThatLowersTheCaseMayUseSuchAColumn() throws IOException {
        postgres.run(
                "CREATE EXTENSION citext",
                "CREATE TABLE users (name citext PRIMARY KEY)",
                "ALTER PUBLICATION cached ADD TABLE users");
        following.rules = "users: {keys: 'user:{name|lower}'}";
        following.start();
        cache.set("user:ann", "user:bob");
        following.commit("INSERT INTO users VALUES ('Ann')");
        assertThat(cache.existing("user:ann", "user:bob")).containsExactly("user:bob");
    }

    @Test
    void paddedTextAndScaledNumbersHaveTwoSpellings() throws IOException {
        postgres.run(
                "CREATE DOMAIN amount AS numeric(6, 2)",
                "CREATE TABLE prices (code char(4), amount amount, note text, PRIMARY KEY (code, amount, note))",
                "ALTER PUBLICATION cached ADD TABLE prices");
        following.rules = "prices: {keys: 'p:{code}/{amount}/{note}'}";
        following.start();
        String[] keys = {
            "p:ab  /1.50/0 ", "p:ab/1.50/0 ", "p:ab  /1.5/0 ", "p:ab/1.5/0 ", "p:abcd/10/", "p:abcd/1/", "p:ab/1.5/0"
        };
        cache.set(keys);
        following.commit("INSERT INTO prices VALUES ('ab', 1.5, '0 '), ('abcd', 10, '')");
        assertThat(cache.existing(keys)).containsExactly("p:abcd/1/", "p:ab/1.5/0");
    }

    /** A view stands in for the catalog of PostgreSQL 19, which marks the tables of an EXCEPT clause. */
    @Test
    void anExceptionFromAllTablesIsNotPublished() throws IOException {
        postgres.run("CREATE PUBLICATION \"Shop's\" FOR ALL TABLES", """
                CREATE VIEW public.pg_publication_rel AS SELECT 1::oid AS oid, oid AS prpubid,
                    'products'::regclass::oid AS prrelid, true AS prexcept, NULL::int2vector AS prattrs
                FROM pg_publication""");
        Database newer = Database.at(postgres.url() + "?currentSchema=public,pg_catalog", null);
        assertThatThrownBy(() -> SetupTest.check(newer, following.rules))
                .hasMessageContaining("has all tables except products")
                .hasMessageNotContaining("ADD TABLE");
    }
}
