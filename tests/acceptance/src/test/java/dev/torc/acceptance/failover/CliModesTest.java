package dev.torc.acceptance.failover;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.TorcProcess;
import dev.torc.peers.Effort;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.Programs;
import dev.torc.peers.RedisServer;
import dev.torc.peers.RespConnection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The modes of three versions of redis-cli, against a server and a cluster. Each works, or says what to use in its
 * place. {@code RedisToolsTest} checks the figures that they report.
 */
@Large
@Timeout(300)
@SuppressWarnings("NullAway.Init")
class CliModesTest {
    private static final String LIBRARY = "#!lua name=v\nserver.register_function('answer', function() return 42 end)";

    private static TestCluster cluster;
    private static TorcProcess server;
    private static int serverPort;

    /** The port of the node that has the keys with the hash tag {@code {k}}. */
    private static int nodePort;

    @TempDir
    Path folder;

    enum Cli {
        REDIS_7,
        REDIS_8,
        VALKEY_9;

        String program() {
            return switch (this) {
                case REDIS_7 -> {
                    Programs.require("redis-cli", "redis-tools");
                    yield "redis-cli";
                }
                case REDIS_8 -> beside("TORC_NEWER_REDIS", "redis-cli");
                case VALKEY_9 -> beside("TORC_VALKEY", "valkey-cli");
            };
        }

        private static String beside(String variable, String name) {
            String server = Objects.requireNonNullElse(System.getenv(variable), "");
            Programs.require(!server.isEmpty(), variable + " names no server");
            return Path.of(server).resolveSibling(name).toString();
        }
    }

    @BeforeAll
    static void start(@TempDir Path home) throws IOException {
        serverPort = FreePort.find();
        server = TorcProcess.launched(home.resolve("server.log"), serverLine(serverPort, home));
        cluster = TestCluster.calm(Files.createDirectory(home.resolve("cluster")), 2, 0);
        try (RespConnection first = cluster.connect(0)) {
            nodePort =
                    cluster.clientPorts().get(first.call("TYPE", "{k}").text().equals("none") ? 0 : 1);
        }
        TestCluster.await("the server answers")
                .ignoreExceptions()
                .until(() -> call(serverPort, "DBSIZE").equals("0"));
        for (int port : List.of(serverPort, nodePort)) {
            call(port, "HSET", "{k}hash", "field", "value");
            TestCluster.await("functions can be loaded")
                    .ignoreExceptions()
                    .until(() -> call(port, "FUNCTION", "LOAD", LIBRARY).equals("v"));
        }
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.close();
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    static List<Cli> clis() {
        return Effort.of(List.of(Cli.REDIS_8), List.of(Cli.values()));
    }

    @ParameterizedTest
    @MethodSource("clis")
    void keysAreListedAndMeasured(Cli cli) throws Exception {
        for (int port : List.of(serverPort, nodePort)) {
            assertThat(run(cli, port, "--scan --pattern *hash")).isEqualTo("{k}hash\n");
            assertThat(run(cli, port, "--bigkeys")).containsPattern("Biggest +hash found .*has 1 fields");
            assertThat(run(cli, port, "--memkeys")).containsPattern("Biggest +hash found .*has \\d+ bytes");
            call(port, "CONFIG", "SET", "maxmemory-policy", "allkeys-lfu");
            call(port, "HGET", "{k}hash", "field");
            assertThat(run(cli, port, "--hotkeys")).containsPattern("hot key found with counter: \\d+.*\\{k}hash");
            assertThat(run(cli, port, "--json hgetall {k}hash")).isEqualTo("{\"field\":\"value\"}\n");
            assertThat(run(cli, port, "--csv hgetall {k}hash")).isEqualTo("\"field\",\"value\"\n");
            if (cli == Cli.REDIS_8) {
                assertThat(run(cli, port, "--keystats")).containsPattern("hash +1 .* 1 fields");
            }
        }
    }

    @ParameterizedTest
    @MethodSource("clis")
    void modesWithoutAnEndReport(Cli cli) throws Exception {
        for (int port : List.of(serverPort, nodePort)) {
            awaitLine(cli, port, "--stat", "\\d+ +[\\d.]+[BKM] +\\d+ +0 +\\d+ \\(\\+0\\).*");
            awaitLine(cli, port, "--latency --raw -i 0.1", "\\d+ \\d+ [\\d.]+ \\d+");
            awaitLine(cli, port, "--latency-history --raw", "\\d+ \\d+ [\\d.]+ \\d+");
            awaitLine(cli, port, "--latency-dist -i 0.1", ".*\\[48;5;[1-9].*\\?.*"); // a row with a coloured cell
        }
        awaitLine(cli, serverPort, "-n 1 --lru-test 100", "\\d+ Gets/sec \\| Hits: [1-9].*");
    }

    @ParameterizedTest
    @MethodSource("clis")
    void commandsComeFromAPipe(Cli cli) throws Exception {
        for (int port : List.of(serverPort, nodePort)) {
            assertThat(output(words(cli.program(), "-p " + port + " --pipe"), "SET {k}piped 1\r\nDEL {k}piped\r\n"))
                    .endsWith("errors: 0, replies: 2\n");
        }
    }

    /** The hints come from the same reply as the help: COMMAND DOCS. */
    @ParameterizedTest
    @MethodSource("clis")
    void theHelpKnowsTorcsCommands(Cli cli) throws Exception {
        assertThat(run(cli, serverPort, "help fetch")).containsPattern("FETCH.*key");
        assertThat(run(cli, nodePort, "help @string")).contains("GETRANGE", "key start end");
    }

    @ParameterizedTest
    @MethodSource("clis")
    void aScriptThatIsMeantForTheDebuggerDoesNotRun(Cli cli) throws Exception {
        Files.writeString(folder.resolve("up.lua"), "return redis.call('incrby', KEYS[1], ARGV[1])");
        String eval = " --eval up.lua {k}" + cli + " , 5";
        for (int port : List.of(serverPort, nodePort)) {
            assertThat(run(cli, port, "--ldb" + eval)).contains("no debugger", "torc script");
            assertThat(run(cli, port, "--ldb-sync-mode" + eval)).contains("no debugger", "torc script");
            assertThat(run(cli, port, eval.strip())).isEqualTo("5\n");
        }
    }

    @ParameterizedTest
    @MethodSource("clis")
    void valkeyLoadsTheFileOfFunctions(Cli cli) throws Exception {
        for (int port : List.of(serverPort, nodePort)) {
            assertThat(run(cli, port, "--functions-rdb dump.rdb")).contains("Transfer finished with success");
            try (RedisServer valkey = RedisServer.startValkey(folder)) {
                assertThat(valkey.command("FCALL", "answer", "0")).isEqualTo(42L);
                assertThat(valkey.command("DBSIZE")).isEqualTo(0L);
            }
        }
    }

    @Test
    void aLibraryInValkeysFileHasItsFunctions() throws Exception {
        try (RedisServer valkey = RedisServer.startValkey(folder)) {
            valkey.command("FUNCTION", "LOAD", LIBRARY);
            valkey.command("SAVE");
        }
        int port = FreePort.find();
        try (TorcProcess _ = TorcProcess.launched(folder.resolve("log"), serverLine(port, folder))) {
            TestCluster.await("the file is loaded")
                    .ignoreExceptions()
                    .until(() -> call(port, "DBSIZE").equals("0"));
            assertThat(call(port, "FCALL", "answer", "0")).isEqualTo("42");
        }
    }

    @ParameterizedTest
    @MethodSource("clis")
    void aReplicaIsToldWhatToUse(Cli cli) throws Exception {
        for (int port : List.of(serverPort, nodePort)) {
            assertThat(run(cli, port, "--replica"))
                    .contains("torc sync", "MONITOR")
                    .doesNotContain("Unrecognized");
        }
    }

    @ParameterizedTest
    @MethodSource("clis")
    void aBackupHasAFileOfEachShard(Cli cli) throws Exception {
        assertThat(manage(cli, "backup NODE .")).contains("[OK] Backup created");

        List<Path> files;
        try (Stream<Path> all = Files.list(folder)) {
            files = all.filter(file -> file.toString().endsWith(".rdb")).toList();
        }
        List<Object> hashes = new ArrayList<>();
        for (Path file : files) {
            try (RedisServer valkey = RedisServer.startValkey(
                    folder, "--dbfilename", file.getFileName().toString())) {
                hashes.add(valkey.command("HLEN", "{k}hash"));
                assertThat(valkey.command("FCALL", "answer", "0")).isEqualTo(42L);
            }
        }
        assertThat(hashes).containsExactlyInAnyOrder(0L, 1L);
    }

    @ParameterizedTest
    @MethodSource("clis")
    void aClusterIsInspectedAndFilled(Cli cli) throws Exception {
        assertThat(manage(cli, "info NODE")).containsPattern("\\[OK] \\d+ keys in 2 ");
        assertThat(manage(cli, "check NODE --cluster-search-multiple-owners")).contains("No multiple owners found");
        assertThat(manage(cli, "fix NODE")).contains("All 16384 slots covered").doesNotContain("ERR");
        assertThat(manage(cli, "call NODE ping").lines())
                .filteredOn(line -> line.endsWith(": PONG"))
                .hasSize(2);
        try (RedisServer source = RedisServer.start(folder)) {
            source.command("SET", "{k}imported" + cli, "1");
            manage(cli, "import NODE --cluster-from 127.0.0.1:" + source.port());
        }
        assertThat(call(nodePort, "GET", "{k}imported" + cli)).isEqualTo("1");
    }

    @ParameterizedTest
    @MethodSource("clis")
    void changesOfTheTopologyAreLeftToTheManagers(Cli cli) throws Exception {
        String one = call(cluster.clientPorts().get(0), "CLUSTER", "MYID");
        String other = call(cluster.clientPorts().get(1), "CLUSTER", "MYID");
        String reshard =
                "reshard NODE --cluster-slots 1 --cluster-yes --cluster-from " + one + " --cluster-to " + other;

        assertThat(manage(cli, reshard)).contains("torc cluster rebalance");
        assertThat(manage(cli, "rebalance NODE --cluster-weight " + one + "=2")).contains("torc cluster rebalance");
        // redis-cli refuses these itself.
        assertThat(manage(cli, "create NODE NODE NODE --cluster-yes")).contains("is not empty");
        assertThat(manage(cli, "add-node NODE NODE")).contains("is not empty");
        assertThat(manage(cli, "del-node NODE " + one)).contains("is not empty");
        assertThat(manage(cli, "check NODE"))
                .contains("All 16384 slots covered")
                .doesNotContain("WARNING");
    }

    private static String call(int port, String... words) throws IOException {
        try (RespConnection connection = new RespConnection(TestCluster.HOST, port)) {
            return connection.expect(words).text();
        }
    }

    private String manage(Cli cli, String arguments) throws Exception {
        return output(words(cli.program(), "--cluster " + arguments.replace("NODE", "127.0.0.1:" + nodePort)), "");
    }

    private String run(Cli cli, int port, String arguments) throws Exception {
        return output(words(cli.program(), "-p " + port + " " + arguments), "");
    }

    private String output(List<String> line, String input) throws Exception {
        Process process = launch(line);
        try (var in = process.getOutputStream()) {
            in.write(input.getBytes(UTF_8));
        }
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        process.waitFor();
        return output;
    }

    private void awaitLine(Cli cli, int port, String arguments, String pattern) throws Exception {
        List<String> line = new ArrayList<>(List.of("stdbuf", "-oL"));
        line.addAll(words(cli.program(), "-p " + port + " " + arguments));
        Process process = launch(line);
        try (var output = process.inputReader(UTF_8)) {
            assertThat(output.lines().limit(20).anyMatch(each -> each.matches(pattern)))
                    .as(arguments)
                    .isTrue();
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    private Process launch(List<String> line) throws IOException {
        return new ProcessBuilder(line)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
    }

    private static List<String> words(String program, String arguments) {
        return Stream.concat(Stream.of(program), Stream.of(arguments.split(" ", -1)))
                .toList();
    }

    private static List<String> serverLine(int port, Path directory) {
        List<String> line = new ArrayList<>(words("server", "--bind 127.0.0.1 --admin-port 0 --maxmemory 100mb"));
        line.addAll(List.of("--port", Integer.toString(port), "--dir", directory.toString()));
        return line;
    }
}
