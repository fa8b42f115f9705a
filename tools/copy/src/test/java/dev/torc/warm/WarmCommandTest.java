package dev.torc.warm;

import static dev.torc.nodes.LocalServers.ACCESS;
import static dev.torc.nodes.LocalServers.ask;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.nodes.LocalServers;
import dev.torc.nodes.NodeClient;
import dev.torc.peers.CachedRecords;
import dev.torc.peers.Large;
import dev.torc.topology.Node;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Large
class WarmCommandTest {
    private static final int KEYS = 3_000; // more than one page of SCAN

    @TempDir
    Path directory;

    private LocalServers servers = new LocalServers(Path.of(""));
    private final StringWriter errors = new StringWriter();

    @BeforeEach
    void start() {
        servers = new LocalServers(directory);
    }

    @AfterEach
    void stop() {
        servers.close();
    }

    private static String address(Node node) {
        return node.host() + ":" + node.port();
    }

    private int execute(StringWriter out, String... arguments) {
        return new CommandLine(new WarmCommand())
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(errors))
                .execute(arguments);
    }

    private String warm(Node from, Node to, String... more) {
        StringWriter out = new StringWriter();
        String[] arguments = Stream.concat(Stream.of("--from", address(from), "--to", address(to)), Stream.of(more))
                .toArray(String[]::new);
        assertThat(execute(out, arguments)).as(errors.toString()).isZero();
        return out.toString();
    }

    private static void fill(Node node) throws IOException {
        try (NodeClient client = ACCESS.connect(node)) {
            for (int i = 0; i < KEYS; i++) {
                client.call("SET", "user:" + i, "v" + i);
            }
            client.call("SET", "session", "s", "EX", "1000");
            client.call("RPUSH", "list", "a", "b");
        }
    }

    @Test
    void copiesValuesWithTheirTimesAndLeavesNewerOnesAlone() throws IOException {
        Node from = servers.start();
        Node to = servers.start();
        fill(from);
        ask(to, "SET", "user:7", "newer");
        assertThat(warm(from, to)).contains("3,001 keys copied. 1 was there already");
        assertThat(ACCESS.keys(List.of(to))).isEqualTo(KEYS + 2);
        assertThat(ask(to, "STRLEN", "user:7")).isEqualTo("5");
        assertThat(Long.parseLong(ask(to, "TTL", "session"))).isBetween(900L, 1_000L);
        assertThat(ask(to, "LLEN", "list")).isEqualTo("2");

        assertThat(warm(from, to, "--match", "user:*", "--replace")).contains("3,000 keys copied.");
        assertThat(ask(to, "STRLEN", "user:7")).isEqualTo("2");
    }

    @Test
    void failsIfTheTargetEvictsUnlessThatIsAccepted() throws IOException {
        Node from = servers.start();
        Node to = servers.start();
        for (int i = 0; i < 100; i++) {
            ask(from, "SET", "key" + i, CachedRecords.noise(200_000, i));
        }
        ask(to, "CONFIG", "SET", "maxmemory", "10mb", "maxmemory-policy", "allkeys-lru");

        assertThat(execute(new StringWriter(), "--from", address(from), "--to", address(to)))
                .isOne();
        assertThat(errors.toString()).contains("--accept-evictions");
        assertThat(warm(from, to, "--accept-evictions")).contains("keys that the target has evicted");
    }

    @Test
    void copiesFunctionsAndKeepsThoseOfTheTarget() throws IOException {
        Node from = servers.start();
        Node to = servers.start();
        String library = "#!lua name=%1$s\nredis.register_function('%1$s', function() return %2$d end)";
        ask(from, "FUNCTION", "LOAD", library.formatted("missing", 1));
        ask(from, "FUNCTION", "LOAD", library.formatted("newer", 1));
        ask(to, "FUNCTION", "LOAD", library.formatted("newer", 2));

        warm(from, to);
        assertThat(ask(to, "FCALL", "missing", "0")).isEqualTo("1");
        assertThat(ask(to, "FCALL", "newer", "0")).isEqualTo("2");
        warm(from, to, "--replace");
        assertThat(ask(to, "FCALL", "newer", "0")).isEqualTo("1");
    }

    @Test
    void logsInAsAUserAndNamesUsersThatStayBehind() throws IOException {
        Node from = servers.start();
        Node to = servers.start();
        ask(from, "SET", "a", "1");
        ask(from, "ACL", "SETUSER", "ann", "on", ">secret", "~*", "+@all");
        ask(from, "ACL", "SETUSER", "default", "off");

        StringWriter out = new StringWriter();
        assertThat(execute(out, "--from", "redis://ann:secret@" + address(from), "--to", address(to)))
                .as(errors.toString())
                .isZero();
        assertThat(ask(to, "GET", "a")).isEqualTo("1");
        assertThat(out.toString()).contains("1 user:", "ann").doesNotContain("secret");
    }

    @Test
    void copiesAllDatabases() throws IOException {
        Node from = servers.start();
        Node to = servers.start();
        ask(from, "SET", "a", "1");
        try (NodeClient client = ACCESS.connect(from)) {
            client.select(3);
            client.call("SET", "b", "2");
            client.call("SET", "c", "3");
        }
        assertThat(warm(from, to, "--db", "3", "--match", "b")).contains("1 key copied.");
        assertThat(warm(from, to)).contains("2 keys copied. 1 was there already");
        assertThat(ask(to, "DBSIZE")).isEqualTo("1");
        try (NodeClient client = ACCESS.connect(to)) {
            client.select(3);
            assertThat(client.call("EXISTS", "b", "c").integer()).isEqualTo(2);
        }
    }

    @Test
    void copiesWhatWasUsedLast() throws IOException {
        Node from = servers.start();
        Node to = servers.start();
        fill(from);
        await().until(() -> Long.parseLong(ask(from, "OBJECT", "IDLETIME", "list")) >= 3);
        ask(from, "GET", "user:1");
        ask(from, "GET", "user:2");
        assertThat(warm(from, to, "--most-used", "2")).contains("2 keys copied.");
        assertThat(ask(to, "EXISTS", "user:1", "user:2")).isEqualTo("2");
    }

    @Test
    void goesOnWhereItStopped() throws IOException {
        Node from = servers.start();
        Node to = servers.start();
        fill(from);
        String cursor;
        try (NodeClient client = ACCESS.connect(from)) {
            cursor = client.call("SCAN", "0", "COUNT", "1000").item(0).text();
        }
        Path state = directory.resolve("state");
        String job = "torc-warm 2 " + address(from) + " " + address(to) + " ";
        Files.write(state, List.of(job, address(from) + " " + cursor));
        warm(from, to, "--state", state.toString());
        assertThat(ACCESS.keys(List.of(to))).isBetween(1L, KEYS - 500L); // without the first page
        assertThat(state).doesNotExist();
        assertThat(errors.toString()).contains("is of an earlier release");

        Files.write(state, List.of("torc-warm 2 other:1 other:2 ", ""));
        assertThat(execute(
                        new StringWriter(), "--from", address(from), "--to", address(to), "--state", state.toString()))
                .isEqualTo(CommandLine.ExitCode.SOFTWARE);
        assertThat(errors.toString()).contains("is of another copy");
    }

    @Test
    void saysWhichServerDoesNotAnswer() throws IOException {
        Node to = servers.start();
        assertThat(execute(new StringWriter(), "--from", "127.0.0.1:1", "--to", address(to)))
                .isEqualTo(CommandLine.ExitCode.SOFTWARE);
        assertThat(errors.toString()).contains("127.0.0.1:1: Connection refused. Check that this server");
    }
}
