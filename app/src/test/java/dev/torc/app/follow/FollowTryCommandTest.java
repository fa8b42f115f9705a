package dev.torc.app.follow;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.torc.app.Main;
import dev.torc.follow.postgres.Database;
import dev.torc.follow.postgres.LocalPostgres;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.Programs;
import dev.torc.peers.RespConnection;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the command as a process, with a folder of its own for temporary files. */
@Large
class FollowTryCommandTest {
    private static final Duration PATIENCE = Duration.ofSeconds(150);

    private final int port = FreePort.find();
    private final int databasePort = FreePort.find();
    private Path temporary;
    private Path output;
    private Process process;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        Programs.require(LocalPostgres.programs() != null, "PostgreSQL is not installed (Debian's package postgresql)");
        temporary = Files.createDirectory(folder.resolve("tmp"));
        output = folder.resolve("output");
        for (Path entered : List.of(folder, temporary)) { // PostgreSQL may run as another user
            Files.setPosixFilePermissions(entered, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--enable-native-access=ALL-UNNAMED",
                        "--sun-misc-unsafe-memory-access=allow",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-Dstdout.encoding=UTF-8",
                        "-Djava.io.tmpdir=" + temporary,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName(),
                        "follow",
                        "try",
                        "--port=" + port,
                        "--database-port=" + databasePort)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
    }

    @AfterEach
    void stop() throws InterruptedException {
        if (process != null) {
            process.destroy();
            process.waitFor(PATIENCE);
        }
    }

    @Test
    void showsWhatEachStatementFromAPipeInvalidates() throws Exception {
        String price = "UPDATE products SET price = 450 WHERE id = 1;";
        String move = "UPDATE products SET category = 'Kännchen' WHERE id = 1";
        String back = "UPDATE products SET category = 'pots' WHERE id = 1";
        String query = "SELECT name, price FROM products WHERE id = 1";
        try (OutputStream in = process.getOutputStream()) {
            in.write(String.join("\r\n", "\uFEFF" + price, "", "UPDAT", move, back, query, "TRUNCATE products")
                    .getBytes(UTF_8));
        }

        assertEndsWell();

        assertThat(said())
                .contains(
                        "keys: [\"product:{id}\"]", "@127.0.0.1:" + databasePort + "/postgres", "redis-cli -p " + port);
        assertThat(answerTo(price)).containsPattern("page:tea +gone after \\d+ ms +tag category:tea");
        assertThat(gone(answerTo(price))).containsExactlyInAnyOrder("product:1", "page:tea");
        assertThat(answerTo("UPDAT")).contains("syntax error");
        assertThat(gone(answerTo(back))).hasSize(3).contains("product:1", "page:pots");
        assertThat(answerTo(query)).containsPattern("Sencha +450").contains("No key was invalidated.");
        assertThat(gone(answerTo("TRUNCATE products"))).hasSize(9).contains("product:5", "page:coffee", "home");
    }

    @Test
    void showsChangesFromElsewhereAndEndsAtASignalDuringAStatement() throws Exception {
        awaitOutput("Type SQL");
        List<ProcessHandle> postgres = process.descendants().toList();
        Database guessed = Database.at(url(), "guess");
        assertThatThrownBy(guessed::connect).hasMessageContaining("password authentication failed");
        try (Connection connection = Database.at(url(), null).connect();
                Statement statement = connection.createStatement();
                RespConnection cache = new RespConnection("127.0.0.1", port, (int) PATIENCE.toMillis())) {
            assertThat(cache.expect("GET", "product:3").text()).isEqualTo("Espresso 900");
            statement.execute("UPDATE products SET price = 1 WHERE id = 3");
            await().atMost(PATIENCE)
                    .until(() ->
                            "Espresso 1".equals(cache.expect("GET", "product:3").text()));
        }
        assertThat(said()).contains("From elsewhere:");
        assertThat(gone(said())).containsExactlyInAnyOrder("product:3", "page:coffee");
        process.getOutputStream().write("SET statement_timeout = 0\nSELECT pg_sleep(600)\n".getBytes(UTF_8));
        process.getOutputStream().flush();
        awaitOutput("pg_sleep");

        process.toHandle().destroy(); // leaves the input open

        assertEndsWell();
        assertThat(postgres).isNotEmpty().noneMatch(ProcessHandle::isAlive);
    }

    private void assertEndsWell() throws Exception {
        assertThat(process.waitFor(PATIENCE)).as(said()).isTrue();
        assertThat(process.exitValue()).as(said()).isZero();
        assertThat(temporary).isEmptyDirectory();
    }

    private void awaitOutput(String words) throws IOException {
        await().atMost(PATIENCE).until(() -> !process.isAlive() || said().contains(words));
        assertThat(said()).contains(words);
    }

    /** Returns the address that the command has printed for psql. */
    private String url() throws IOException {
        return said().replaceFirst("(?s).*psql (\\S+).*", "$1");
    }

    private String said() throws IOException {
        return new String(Files.readAllBytes(output), UTF_8);
    }

    private String answerTo(String sql) throws IOException {
        String line = "sql> " + sql + "\n";
        assertThat(said()).contains(line);
        return said().split(Pattern.quote(line), 2)[1].split("sql> ", 2)[0];
    }

    private static List<String> gone(String answer) {
        return Pattern.compile("(?m)^  (\\S+) +gone")
                .matcher(answer)
                .results()
                .map(line -> line.group(1))
                .toList();
    }
}
