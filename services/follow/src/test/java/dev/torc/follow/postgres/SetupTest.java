package dev.torc.follow.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.torc.follow.FollowCommand;
import dev.torc.follow.TestCache;
import dev.torc.follow.TestPostgres;
import dev.torc.follow.apply.FollowStatus;
import dev.torc.follow.rules.RulesFile;
import dev.torc.peers.Large;
import dev.torc.peers.Programs;
import dev.torc.store.marks.Marks;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The checks at the start, and the SQL that they print. */
@Large
class SetupTest {
    private final StringWriter printed = new StringWriter();

    /** Throws what a follower would say at its start, whether it goes on or not. */
    static void check(Database database, String rules) throws IOException {
        PostgresSource.Options options =
                new PostgresSource.Options(database, List.of(), "torc_shop", "Shop's", Duration.ZERO);
        FollowStatus status = new FollowStatus("shop");
        try (PostgresSource source = new PostgresSource(options, RulesFile.parse("rules.yml", rules), status)) {
            source.check();
        }
        String said = status.problem() == null ? status.advice() : status.problem();
        if (said != null) {
            throw new IOException(said);
        }
    }

    static String[] sqlIn(String message) {
        return message.substring(message.indexOf("in this order:"))
                .lines()
                .filter(line -> line.startsWith("  "))
                .toArray(String[]::new);
    }

    @Test
    void thePrintedSqlMakesAnOrdinaryDatabaseReady() throws IOException {
        String rules = """
                products: {keys: "product:{id}", tags: "category:{category}"}
                "Odd Schema.Log Lines": {keys: "log"}
                events: {keys: "event:{id}"}
                """;
        try (LocalPostgres postgres = TestPostgres.start("wal_level=replica", "max_slot_wal_keep_size=-1")) {
            postgres.run(
                    "CREATE USER cache",
                    "CREATE TABLE products (id int PRIMARY KEY, category int)",
                    "CREATE SCHEMA \"Odd Schema\"",
                    "CREATE TABLE \"Odd Schema\".\"Log Lines\" (line text)",
                    "CREATE TABLE events (id int, day int) PARTITION BY RANGE (day)",
                    "CREATE TABLE early PARTITION OF events FOR VALUES FROM (0) TO (9)");
            Database database = Database.at(postgres.url().replace("postgres@", "cache@"), null);

            String message = catchThrowable(() -> check(database, rules)).getMessage();
            assertThat(message)
                    .contains("wal_level is replica", "max_slot_wal_keep_size", "may not read the log")
                    .contains("no publication", "old values of column category", "early has no replica identity")
                    .contains("events has no primary key, so each new partition will refuse updates");
            assertThat(message.lastIndexOf("REPLICA IDENTITY")).isLessThan(message.indexOf("ADD TABLE"));

            postgres.run(sqlIn(message));
            postgres.restart();
            check(database, rules);
        }
    }

    @Test
    void aPublicationThatLeavesSomethingOutIsMended() throws Exception {
        LocalPostgres postgres = TestPostgres.empty(15);
        postgres.run(
                "CREATE TABLE products (id int PRIMARY KEY)",
                "CREATE PUBLICATION \"Shop's\" FOR TABLE products WHERE (id > 5) WITH (publish = 'insert')");
        String rules = "products: {keys: 'product:{id}'}";

        String message = catchThrowable(() -> check(postgres.database(), rules)).getMessage();
        assertThat(message).contains("leaves changes out", "only some rows or columns of products");

        postgres.run(sqlIn(message));
        check(postgres.database(), rules);
    }

    @Test
    void publicationsOfSchemasAndOfAllTablesCount() throws Exception {
        for (String tables : List.of("ALL TABLES", "TABLES IN SCHEMA public")) {
            LocalPostgres postgres = TestPostgres.empty(15);
            postgres.run("CREATE TABLE products (id int PRIMARY KEY)", "CREATE PUBLICATION cached FOR " + tables);
            try (Following following = new Following(postgres, "products: {keys: 'product:{id}'}").start()) {
                following.cache.set("product:1");
                following.commit("INSERT INTO products VALUES (1)");
                assertThat(following.cache.existing("product:1")).isEmpty();
            }
        }
    }

    @Test
    void whatNoSqlMendsIsNamed() throws IOException {
        LocalPostgres postgres = TestPostgres.empty();
        postgres.run(
                "CREATE TABLE products (id int PRIMARY KEY, twice int GENERATED ALWAYS AS (2 * id) STORED)",
                "CREATE VIEW offers AS SELECT * FROM products",
                "CREATE UNLOGGED TABLE carts (id int PRIMARY KEY)");
        String rules = """
                products: {keys: ["product:{Id}", "twice:{twice}"]}
                offers: {keys: "offer:{id}"}
                carts: {keys: "cart:{id}"}
                prodcuts: {keys: "product:{id}"}
                """;
        assertThatThrownBy(() -> check(postgres.database(), rules))
                .hasMessageContainingAll(
                        "column Id of products does not exist",
                        "column twice of products is generated",
                        "offers writes no log",
                        "carts writes no log",
                        "there is no table prodcuts");
    }

    @Test
    void aDatabaseWhoseCommitsWouldWaitForTheFollowerIsRefused() throws Exception {
        try (LocalPostgres postgres = TestPostgres.start();
                Following following = new Following(postgres, "products: {keys: 'product:{id}'}")) {
            postgres.run("CREATE TABLE products (id int PRIMARY KEY)", "CREATE PUBLICATION cached FOR TABLE products");
            following.start();
            postgres.run("ALTER SYSTEM SET synchronous_standby_names = '*'", "SELECT pg_reload_conf()");
            following.awaitProblem("commits would wait for the follower");
            assertThat(following.ofSlot("active")).containsExactly("f");
            assertThatThrownBy(() -> check(postgres.database(), "products: {keys: 'product:{id}'}"))
                    .hasMessageContaining("commits would wait for the follower");
        }
    }

    @Test
    void thePasswordComesFromAFileAndIsNeverPrinted(@TempDir Path folder) throws Exception {
        LocalPostgres postgres = TestPostgres.empty();
        String hba = TestPostgres.ask(postgres, "SHOW hba_file").getFirst();
        String open = Files.readString(Path.of(hba));
        Files.writeString(Path.of(hba), "host all guarded 127.0.0.1/32 scram-sha-256\n" + open);
        postgres.run("CREATE USER guarded REPLICATION PASSWORD 'sé cret%'", "SELECT pg_reload_conf()");
        String url = postgres.url().replace("postgres@", "guarded:mistaken@");
        await().atMost(TestCache.PATIENCE)
                .until(() ->
                        catchThrowable(() -> Database.at(url, null).connect().close()) != null);
        String rules = Files.writeString(folder.resolve("rules.yml"), "products: {keys: 'product:{id}'}")
                .toString();
        String password =
                Files.writeString(folder.resolve("password"), "sé cret%\r\n").toString();

        try (TestCache cache = new TestCache()) {
            assertThat(follow("--database", url, "--server", cache.address(), rules))
                    .isOne();
            assertThat(printed.toString())
                    .contains("password authentication failed")
                    .doesNotContain("mistaken");

            assertThat(follow(
                            "--database",
                            url,
                            "--database-password-file",
                            password,
                            "--server",
                            cache.address(),
                            rules))
                    .isOne();
            assertThat(printed.toString()).contains("there is no table products", "CREATE PUBLICATION torc_postgres;");
        }
    }

    @Test
    void theLogComesThroughTlsFromAServerThatIsVerified() throws Exception {
        Programs.require("openssl", "openssl");
        try (LocalPostgres postgres = TestPostgres.start()) {
            postgres.run("CREATE TABLE products (id int PRIMARY KEY)", "CREATE PUBLICATION cached FOR TABLE products");
            Path data =
                    Path.of(TestPostgres.ask(postgres, "SHOW data_directory").getFirst());
            Path trusted = certify(data, "server");
            Path foreign = certify(data, "foreign");
            postgres.run("ALTER SYSTEM SET ssl = on");
            postgres.restart();
            String url = postgres.url() + "?sslmode=verify-full&sslrootcert=";
            String rules = "products: {keys: 'product:{id}'}";

            assertThatThrownBy(() -> check(Database.at(url + foreign, null), rules))
                    .hasMessageContaining("SSL");
            try (Following following = new Following(postgres, rules)) {
                following.database = Database.at(url + trusted, null);
                following.start();
                assertThat(TestPostgres.ask(
                                postgres, "SELECT ssl FROM pg_stat_ssl JOIN pg_stat_replication USING (pid)"))
                        .containsExactly("t");
            }
        }
    }

    /** Makes a key and a certificate for this machine, and returns the certificate's file. */
    private static Path certify(Path data, String name) throws Exception {
        String command = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=" + name
                + " -addext subjectAltName=IP:127.0.0.1 -keyout " + name + ".key -out " + name + ".crt";
        assertThat(new ProcessBuilder(command.split(" "))
                        .directory(data.toFile())
                        .start()
                        .waitFor())
                .isZero();
        Files.setOwner(data.resolve(name + ".key"), Files.getOwner(data));
        return data.resolve(name + ".crt");
    }

    @Test
    void dropRemovesSlotAndWatermarkOfAStoppedFollower() throws Exception {
        LocalPostgres postgres = TestPostgres.empty();
        postgres.run("CREATE TABLE products (id int PRIMARY KEY)", "CREATE PUBLICATION cached FOR TABLE products");
        try (Following following = new Following(postgres, "products: {keys: 'product:{id}'}").start()) {
            String[] drop = {
                "drop", "--database", postgres.url(), "--name", following.name, "--server", following.cache.address()
            };
            assertThat(follow(drop)).isOne();
            assertThat(printed.toString()).contains("a follower still reads");

            following.stop();
            assertThat(follow(drop)).isZero();
            assertThat(following.ofSlot("slot_name")).isEmpty();
            assertThat(following.cache.marks(following.source)).isEqualTo(Marks.NONE);
        }
    }

    private int follow(String... arguments) {
        printed.getBuffer().setLength(0);
        PrintWriter out = new PrintWriter(printed);
        return new CommandLine(new FollowCommand()).setOut(out).setErr(out).execute(arguments);
    }
}
