package dev.torc.follow.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.torc.follow.TestPostgres;
import dev.torc.peers.Large;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The SQL that the follower prints never keeps the application from writing. */
@Large
class UpdateCheckTest {
    private static final String BY_KEY = "products: {keys: 'product:{id}'}";
    private static final String BY_CATEGORY = "products: {keys: ['product:{id}', 'category:{category}']}";
    private static final String UPDATE = "UPDATE products SET category = category + 1";
    private static final String STORED = "GENERATED ALWAYS AS (2 * id) STORED";
    private static final String FULL = "ALTER TABLE products REPLICA IDENTITY FULL";

    /** Makes a table of products with one row, and a column that is described by {@code extra}. */
    private static LocalPostgres shop(int version, String extra) throws IOException, SQLException {
        LocalPostgres postgres = TestPostgres.empty(version);
        postgres.run(
                "CREATE TABLE products (id int PRIMARY KEY, category int NOT NULL, extra int " + extra + ")",
                "INSERT INTO products (id, category) VALUES (1, 1)");
        return postgres;
    }

    private static String advice(LocalPostgres postgres, String rules) {
        return catchThrowable(() -> SetupTest.check(postgres.database(), rules)).getMessage();
    }

    /** Runs the printed SQL, and updates the table after each statement. */
    private static void followAdvice(LocalPostgres postgres, String rules) throws IOException {
        for (String statement : SetupTest.sqlIn(advice(postgres, rules))) {
            postgres.run(statement, UPDATE);
        }
        SetupTest.check(postgres.database(), rules);
    }

    @Test
    void aBusyTableIsNeitherQueuedForNorPublishedWithoutItsIdentity() throws Exception {
        LocalPostgres postgres = shop(14, "");
        postgres.run("ALTER TABLE products DROP CONSTRAINT products_pkey");
        List<String> errors = new ArrayList<>();
        try (Connection report = postgres.database().connect();
                Connection administrator = postgres.database().connect();
                Statement reads = report.createStatement();
                Statement runs = administrator.createStatement()) {
            report.setAutoCommit(false);
            reads.execute("SELECT FROM products");
            for (String sql : SetupTest.sqlIn(advice(postgres, BY_KEY))) {
                try {
                    runs.execute(sql);
                } catch (SQLException e) {
                    errors.add(e.getMessage()); // psql goes on too
                }
            }
            postgres.run(UPDATE);
        }
        assertThat(errors.getFirst()).contains("lock timeout");
        followAdvice(postgres, BY_KEY);
    }

    private static void assertNoSql(LocalPostgres postgres, String rules, String reason) {
        assertThat(advice(postgres, rules)).contains(reason).doesNotContain("ALTER", "CREATE");
    }

    static Stream<Arguments> databases() {
        String ours = "CREATE PUBLICATION \"Shop's\" FOR TABLE products";
        String others = "CREATE PUBLICATION others";
        String onlyInserts = " WITH (publish = 'insert')";
        return Stream.of(
                arguments(14, STORED, "SELECT 1"),
                arguments(14, STORED, ours),
                arguments(14, STORED, FULL),
                arguments(14, STORED, others),
                arguments(14, "", others + " FOR ALL TABLES"),
                arguments(14, "", "ALTER TABLE products DROP CONSTRAINT products_pkey; " + ours + onlyInserts),
                arguments(15, "", ours + " (id)"),
                arguments(15, "", others + " FOR TABLE products (id)" + onlyInserts),
                arguments(18, STORED, others + " FOR ALL TABLES WITH (publish_generated_columns = stored)"));
    }

    @ParameterizedTest
    @MethodSource("databases")
    void aTableTakesUpdatesAfterEachStatement(int version, String extra, String before) throws Exception {
        LocalPostgres postgres = shop(version, extra);
        postgres.run(before);
        followAdvice(postgres, BY_CATEGORY);
    }

    @Test
    void aMigrationMayAddAGeneratedColumnAndChangesStillArrive() throws Exception {
        LocalPostgres postgres = shop(14, "");
        followAdvice(postgres, BY_CATEGORY);
        postgres.run(
                "ALTER TABLE products ADD twice int " + STORED,
                "UPDATE products SET category = 7",
                "ALTER PUBLICATION \"Shop's\" RENAME TO cached");
        try (Following following = new Following(postgres, BY_CATEGORY).start()) {
            following.cache.set("category:7", "category:8", "category:9");
            following.commit(UPDATE);
            assertThat(following.cache.existing("category:7", "category:8", "category:9"))
                    .containsExactly("category:9");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            15 | TABLE products (id, category)
            18 | TABLE products
            18 | TABLES IN SCHEMA public
            18 | ALL TABLES
            """)
    void anotherPublicationThatLeavesColumnsOutIsNamed(int version, String tables) throws Exception {
        LocalPostgres postgres = shop(version, STORED);
        postgres.run("CREATE PUBLICATION others FOR " + tables);
        assertNoSql(postgres, BY_CATEGORY, "publication others has only some of its columns");

        postgres.run(FULL);
        assertThatThrownBy(() -> postgres.run(UPDATE)).hasMessageContaining("cannot update");

        postgres.run(
                "CREATE UNIQUE INDEX named ON products (id, category)",
                "ALTER TABLE products REPLICA IDENTITY USING INDEX named");
        followAdvice(postgres, BY_CATEGORY);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            14 | TABLE products, visits
            14 | ALL TABLES
            15 | TABLES IN SCHEMA public
            """)
    void aPublicationOfInsertsIsLeftAloneIfItHasOtherTables(int version, String tables) throws Exception {
        LocalPostgres postgres = shop(version, "");
        postgres.run(
                "CREATE TABLE visits (page text)",
                "CREATE PUBLICATION \"Shop's\" FOR " + tables + " WITH (publish = 'insert')");
        assertNoSql(postgres, BY_KEY, "also has tables without a rule");
    }

    @Test
    void aListOfColumnsOnAPartitionedTableCountsForItsPartitions() throws Exception {
        LocalPostgres postgres = TestPostgres.empty(15);
        postgres.run(
                "CREATE TABLE products (id int PRIMARY KEY, category int) PARTITION BY RANGE (id)",
                "CREATE TABLE early PARTITION OF products DEFAULT",
                "CREATE PUBLICATION others FOR TABLE products (id) WITH (publish_via_partition_root)");
        assertNoSql(postgres, BY_CATEGORY, "early cannot be published with REPLICA IDENTITY FULL");
    }

    @Test
    void aVirtualColumnRulesOutOnlyTheFullIdentity() throws Exception {
        LocalPostgres postgres = shop(18, "GENERATED ALWAYS AS (2 * id) VIRTUAL");
        assertNoSql(postgres, BY_CATEGORY, "its column extra is virtual");
        postgres.run(FULL);
        assertNoSql(postgres, BY_KEY, "its column extra is virtual");

        postgres.run("ALTER TABLE products REPLICA IDENTITY DEFAULT");
        followAdvice(postgres, BY_KEY);
    }
}
