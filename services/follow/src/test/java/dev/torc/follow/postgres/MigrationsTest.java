package dev.torc.follow.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.follow.TestPostgres;
import dev.torc.peers.Large;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A migration ends a table's values if it changes what a query returns, also if it writes no row. */
@Large
class MigrationsTest {
    private static final String RULES = """
            films: {keys: "film:{id}"}
            events: {keys: "event:{id}"}
            spares: {keys: "spare:{id}"}
            """;

    private static Following follow(LocalPostgres postgres) throws IOException {
        postgres.run(
                "CREATE TYPE rating AS ENUM ('g')",
                "CREATE TYPE mood AS ENUM ('sad')",
                "CREATE TYPE size AS ENUM ('s')",
                "CREATE TYPE grade AS ENUM ('a')",
                "CREATE TYPE unused AS ENUM ('x')",
                "CREATE DOMAIN moods AS mood[]",
                "CREATE DOMAIN five AS int DEFAULT 5",
                "CREATE TYPE poster AS (size size, title text)",
                "CREATE TYPE grades AS RANGE (subtype = grade)",
                """
                CREATE TABLE films (id int PRIMARY KEY, rating rating, moods moods, poster poster, grades grades,
                    a int, b int, title varchar(10), price numeric(5, 2), shown timestamp)""",
                "INSERT INTO films (id, a, b) VALUES (1, 1, 2)",
                "CREATE TABLE events (id int PRIMARY KEY) PARTITION BY RANGE (id)",
                "CREATE TABLE early PARTITION OF events DEFAULT",
                "CREATE TABLE spares (id int PRIMARY KEY)",
                "CREATE PUBLICATION cached FOR ALL TABLES");
        return new Following(postgres, RULES).start();
    }

    /** Runs one migration after the other, and returns those after which a key is gone. */
    private static List<String> ending(String key, Following following, List<String> migrations) throws IOException {
        List<String> ending = new ArrayList<>();
        following.cache.set("spare:1");
        for (String migration : migrations) {
            following.cache.set(key);
            following.commit(migration);
            if (following.cache.existing(key).isEmpty()) {
                ending.add(migration);
            }
        }
        assertThat(following.cache.existing("spare:1")).isNotEmpty();
        return ending;
    }

    @Test
    void whatChangesAResultEndsItsTable() throws IOException {
        List<String> migrations = """
                ALTER TYPE rating RENAME VALUE 'g' TO 'general'
                ALTER TYPE mood RENAME VALUE 'sad' TO 'blue'
                ALTER TYPE size RENAME VALUE 's' TO 'small'
                ALTER TYPE grade RENAME VALUE 'a' TO 'best'
                ALTER TYPE poster ADD ATTRIBUTE artist text
                ALTER TYPE poster RENAME ATTRIBUTE title TO caption
                ALTER TABLE films ADD stars int DEFAULT 5
                ALTER TABLE films ADD rank five
                ALTER TABLE films ADD twice int GENERATED ALWAYS AS (2 * id) STORED
                ALTER TABLE films RENAME a TO c; ALTER TABLE films RENAME b TO a; ALTER TABLE films RENAME c TO b
                ALTER TABLE films ALTER shown TYPE timestamptz
                ALTER TABLE films ALTER price TYPE numeric(6, 3)
                ALTER TABLE films ALTER title TYPE varchar(10) COLLATE "und-x-icu"
                ALTER TABLE films ENABLE ROW LEVEL SECURITY
                CREATE POLICY own ON films USING (a > 0)
                ALTER POLICY own ON films USING (a > 1)
                CREATE TABLE next (id int PRIMARY KEY); ALTER TABLE films RENAME TO old; ALTER TABLE next RENAME TO films
                """.lines().toList();
        try (Following following = follow(TestPostgres.empty())) {
            assertThat(ending("film:1", following, migrations)).isEqualTo(migrations);
            List<String> ofPartitions = List.of("ALTER TABLE events ADD stars int DEFAULT 5");
            assertThat(ending("event:1", following, ofPartitions)).isEqualTo(ofPartitions);
        }
    }

    @Test
    void whatChangesNoValueEndsNothing() throws IOException {
        List<String> migrations = """
                ALTER TYPE rating ADD VALUE 'r' BEFORE 'g'
                ALTER TYPE unused RENAME VALUE 'x' TO 'y'
                ALTER TABLE films ADD note unused
                ALTER TABLE films ALTER a SET DEFAULT 5, ALTER b SET NOT NULL; CREATE INDEX ON films (a)
                ALTER DOMAIN moods ADD CHECK (cardinality(VALUE) < 9)
                ALTER TABLE films ALTER title TYPE varchar(20), ALTER price TYPE numeric(9, 2)
                ALTER TABLE films REPLICA IDENTITY FULL
                VACUUM ANALYZE films
                """.lines().toList();
        try (Following following = follow(TestPostgres.empty())) {
            assertThat(ending("film:1", following, migrations)).isEmpty();
            following.stop();
            following.start();
            assertThat(following.cache.existing("film:1")).isNotEmpty();
        }
    }

    @Test
    void aMigrationWhileNoFollowerRunsIsNoticed() throws IOException {
        LocalPostgres postgres = TestPostgres.empty();
        try (Following following = follow(postgres)) {
            following.stop();
            following.cache.set("film:1", "spare:1");
            postgres.run("ALTER TYPE rating RENAME VALUE 'g' TO 'general'");
            following.start();
            assertThat(following.cache.existing("film:1", "spare:1")).containsExactly("spare:1");
        }
    }

    @Test
    void aVirtualColumnHasValuesWithoutARewrite() throws Exception {
        List<String> migrations = List.of(
                "ALTER TABLE films ADD twice int GENERATED ALWAYS AS (2 * id) VIRTUAL",
                "ALTER TABLE films ALTER twice SET EXPRESSION AS (3 * id)");
        try (Following following = follow(TestPostgres.empty(18))) {
            assertThat(ending("film:1", following, migrations)).isEqualTo(migrations);
        }
    }
}
