package dev.torc.follow.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.torc.follow.TestPostgres;
import dev.torc.peers.Large;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Managed services and Patroni get advice that works there. A server with their roles or settings stands in. */
@Large
class HostingTest {
    private static final String RULES = "products: {keys: 'product:{id}'}";

    private static LocalPostgres postgres;

    @BeforeAll
    static void start() throws IOException {
        postgres = TestPostgres.start("wal_level=replica", "max_slot_wal_keep_size=-1");
        postgres.run("CREATE USER cache", "CREATE TABLE products (id int PRIMARY KEY)");
    }

    @AfterAll
    static void stop() {
        postgres.close();
    }

    private static String advice(String parameters) {
        Database database = Database.at(postgres.url().replace("postgres@", "cache@") + parameters, null);
        return catchThrowable(() -> SetupTest.check(database, RULES)).getMessage();
    }

    @ParameterizedTest
    @CsvSource({
        "rds_superuser, rds.logical_replication, GRANT rds_replication TO cache;",
        "cloudsqlsuperuser, cloudsql.logical_decoding, ALTER ROLE cache REPLICATION;",
        "azure_pg_admin, server parameter in Azure, ALTER ROLE cache REPLICATION;"
    })
    void aManagedServiceIsNotToldToAlterItsSystem(String role, String setting, String grant) throws IOException {
        postgres.run("CREATE ROLE " + role);
        String advice = advice("");
        postgres.run("DROP ROLE " + role);
        assertThat(advice)
                .contains(setting, grant, "--allow-unbounded-slot", "CREATE PUBLICATION")
                .doesNotContain("ALTER SYSTEM", "pg_reload_conf");
    }

    @Test
    void aSettingOnTheCommandLineIsLeftToPatroni() throws IOException {
        postgres.run(
                "CREATE VIEW public.pg_settings AS SELECT 'wal_level' AS name, 'command line' AS source",
                "GRANT SELECT ON public.pg_settings TO cache");
        assertThat(advice("?currentSchema=public,pg_catalog"))
                .contains("patronictl edit-config")
                .doesNotContain("ALTER SYSTEM");
    }

    @Test
    void aSlotWithoutALimitIsMadeOnlyOnRequestButIsAlwaysRead() throws IOException {
        try (LocalPostgres unbounded = TestPostgres.start("max_slot_wal_keep_size=-1");
                Following following = new Following(unbounded, RULES)) {
            unbounded.run(
                    "CREATE USER cache REPLICATION",
                    "CREATE TABLE products (id int PRIMARY KEY)",
                    "CREATE PUBLICATION cached FOR TABLE products");
            following.database = Database.at(unbounded.url().replace("postgres@", "cache@"), null);
            assertThatThrownBy(following::start).hasMessageContaining("max_slot_wal_keep_size has no limit");

            following.allowsUnboundedSlot = true;
            following.start().stop();
            assertThat(following.status.advice()).isNull();

            following.allowsUnboundedSlot = false;
            following.start().cache.set("product:1", "product:2");
            following.commit("INSERT INTO products VALUES (1)");
            assertThat(following.cache.existing("product:1", "product:2")).containsExactly("product:2");
            assertThat(following.status.advice()).contains("max_slot_wal_keep_size has no limit");
        }
    }
}
