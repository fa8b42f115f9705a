package dev.torc.app.cache;

import static dev.torc.nodes.LocalServers.ACCESS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.nodes.LocalServers;
import dev.torc.nodes.NodeClient;
import dev.torc.protocol.client.RespValue;
import dev.torc.topology.Node;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class CacheCommandTest {
    @TempDir
    Path directory;

    private LocalServers servers = new LocalServers(Path.of(""));
    private Node server = new Node("none", 1, "none", 0, 0, "", "");
    private final StringWriter errors = new StringWriter();

    @BeforeEach
    void start() throws IOException {
        servers = new LocalServers(directory);
        server = servers.start();
    }

    @AfterEach
    void stop() {
        servers.close();
    }

    private int execute(StringWriter out, String... arguments) {
        String[] all = Stream.concat(
                        Arrays.stream(arguments), Stream.of("--server", server.host() + ":" + server.port()))
                .toArray(String[]::new);
        return new CommandLine(new CacheCommand())
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(errors))
                .execute(all);
    }

    private String run(String... arguments) {
        StringWriter out = new StringWriter();
        assertThat(execute(out, arguments)).as(errors.toString()).isZero();
        return out.toString();
    }

    private String stored(String cache) throws IOException {
        try (NodeClient client = ACCESS.connect(server)) {
            RespValue policy = client.call("GET", "torc-policy:" + cache);
            return policy.isNull() ? "nothing" : policy.text();
        }
    }

    @Test
    void setsWhatIsGivenAndKeepsTheRest() throws IOException {
        run("policy", "prices", "--ttl", "10m", "--near", "100");
        assertThat(stored("prices")).isEqualTo("expire=10m near=100");
        assertThat(run("policy", "prices", "--fresh", "8m")).containsPattern("prices +10m +8m +100");
        assertThat(stored("prices")).isEqualTo("expire=10m refresh=8m near=100");

        run("policy", "prices", "--clear");
        assertThat(stored("prices")).isEmpty();
    }

    @Test
    void listsOnlyCachesWithAPolicy() throws IOException {
        assertThat(run("list")).contains("No cache has a policy");
        run("policy", "prices", "--ttl", "90s");
        run("policy", "users", "--near", "0");
        run("policy", "old", "--clear");
        assertThat(run("list", "--json").replaceAll("\\s", ""))
                .isEqualTo("[{\"cache\":\"prices\",\"ttlMillis\":90000},{\"cache\":\"users\",\"near\":0}]");
    }

    @Test
    void refusesWhatClientsCouldNotFollow() throws IOException {
        assertThat(execute(new StringWriter(), "policy", "prices", "--ttl", "ten"))
                .isEqualTo(CommandLine.ExitCode.USAGE);
        assertThat(errors.toString()).contains("'ten' is not a duration (expected: 500ms, 30s, 10m, 8h or 7d)");
        assertThat(execute(new StringWriter(), "policy", "prices", "--ttl", "999999999999d"))
                .isEqualTo(CommandLine.ExitCode.USAGE);
        assertThat(errors.toString()).contains("'999999999999d' is too long");
        assertThat(execute(new StringWriter(), "policy", "prices:17", "--near", "1"))
                .isEqualTo(CommandLine.ExitCode.USAGE);
        run("policy", "prices", "--ttl", "10m");
        assertThat(execute(new StringWriter(), "policy", "prices", "--fresh", "10m"))
                .isEqualTo(CommandLine.ExitCode.USAGE);
        assertThat(stored("prices")).isEqualTo("expire=10m");
    }

    @Test
    void saysWhatIsWrongWithTheConnection() throws IOException {
        Path password = Files.writeString(directory.resolve("password"), "guess\n");
        assertThat(execute(new StringWriter(), "list", "--password-file", password.toString()))
                .isEqualTo(CommandLine.ExitCode.SOFTWARE);
        assertThat(errors.toString()).contains(":" + server.port() + ": ERR AUTH");
    }
}
