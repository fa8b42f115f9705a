package dev.torc.acceptance.launcher;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.awaitility.Awaitility.await;

import dev.torc.acceptance.Project;
import dev.torc.acceptance.UpProcess;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.Programs;
import dev.torc.peers.RespConnection;
import dev.torc.peers.Signals;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How {@code ./torc server} begins and ends, as the one who started it sees it. */
@Large
@Timeout(300)
class ServerStartTest {
    private static final String BIND = "127.0.0.1";

    @TempDir
    private Path directory;

    @Test
    void whatRedisHasAndTorcDoesNotNeedIsAcceptedWithOneWarning() throws Exception {
        List<String> log = logUntilStopped("TERM", "--activerehashing", "no", "--maxmemory", "2gb");

        assertThat(log)
                .filteredOn(line -> line.contains(" WARN "))
                .singleElement(STRING)
                .contains("activerehashing");
    }

    @ParameterizedTest
    @ValueSource(strings = {"TERM", "INT"})
    void aSignalEndsItInOrder(String signal) throws Exception {
        assertThat(logUntilStopped(signal).getLast()).endsWith("Torc has stopped");
    }

    @Test
    void theLogAndTheProcessNumberGoToFilesBesideTheData() throws Exception {
        Path log = directory.resolve("torc.log");
        Path pid = directory.resolve("torc.pid");
        Process process = start(FreePort.find(), "--logfile", "torc.log", "--pidfile", pid.toString());
        try {
            await().until(() -> Files.exists(pid) && Files.readString(pid).equals(process.pid() + "\n"));
            await().until(() -> Files.readString(log).contains("Ready to accept connections"));
            assertThat(Files.readString(log)).contains("is starting, pid " + process.pid());
            Signals.send("TERM", process.pid());
            assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
            assertThat(pid).doesNotExist();
            assertThat(Files.readString(log)).contains("Torc has stopped");
            assertThat(process.inputReader(UTF_8).readLine()).isNull();
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void aLogThatCannotBeWrittenIsNamed() throws Exception {
        String file = directory.resolve("none/torc.log").toString();
        Launcher.Result result = Launcher.torc("server", "--logfile", file);

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.output()).contains("The log file cannot be written: No such file or directory");
    }

    @Test
    void whoInsistsOnInterruptingHasItEndAtOnce() throws Exception {
        int port = FreePort.find();
        Process process =
                start(port, "--appendonly", "no", "--snapshot-max-rate", "10kb", "--enable-debug-command", "yes");
        try (BufferedReader output = process.inputReader(UTF_8)) {
            awaitReady(output);
            try (RespConnection connection = new RespConnection(BIND, port)) {
                connection.expect("DEBUG", "POPULATE", "5000", "key", "100");
            }
            Signals.send("INT", process.pid());
            await().until(() -> !filesInDirectory().isEmpty());
            Signals.send("INT", process.pid());
            assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
            assertThat(process.exitValue()).isEqualTo(1);
            assertThat(filesInDirectory()).isEmpty();
        } finally {
            process.destroyForcibly();
        }
    }

    private List<Path> filesInDirectory() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }

    @Test
    void anUnknownSettingIsRefusedWithItsNameAndTheNearestKnownOne() throws Exception {
        Launcher.Result result = Launcher.torc("server", "--maxmemry", "1gb");

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.output()).contains("no setting 'maxmemry' (the nearest is 'maxmemory')");
    }

    @Test
    void aFileThatIsMissingIsNamedWithTheReason(@TempDir Path folder) throws Exception {
        String file = folder.resolve("none.conf").toString();
        Launcher.Result result = Launcher.torc("server", file);

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.output())
                .endsWith("cannot read the configuration file '" + file + "': No such file or directory\n");
    }

    @Test
    void aPortInUseIsNamed() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName(BIND))) {
            String port = Integer.toString(taken.getLocalPort());
            Path pid = directory.resolve("torc.pid");
            Process process = start(taken.getLocalPort(), "--pidfile", pid.toString());
            BufferedReader output = process.inputReader(UTF_8);
            assertThat(output.readLine()).contains("is starting, pid");
            long startNs = System.nanoTime(); // only now, because a busy machine starts a JVM slowly

            assertThat(output.lines())
                    .anyMatch(line -> line.contains("Cannot start: Failed listening on port " + port + " (TCP): "));
            assertThat(process.waitFor()).isEqualTo(1);
            assertThat(System.nanoTime() - startNs)
                    .as("there is nobody to drain")
                    .isLessThan(8_000_000_000L);
            assertThat(pid).as("of the server that has the port").doesNotExist();
        }
    }

    @Test
    void damagedDataIsRefusedWithItsFileAndThePlace() throws Exception {
        Files.writeString(directory.resolve("dump.rdb"), "REDIS0010damaged");
        Launcher.Result result = Launcher.torc(
                "server", "--bind", BIND, "--port", Integer.toString(FreePort.find()), "--dir", directory.toString());

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.output())
                .contains("Cannot start: snapshot 'dump.rdb' in " + directory + ": ", " at offset 9");
    }

    @Test
    void aKilledServerWithoutSettingsBringsNoOldValueBack() throws Exception {
        int port = FreePort.find();
        runUntilKilled(port, client -> {
            client.expect("MSET", "deleted", "old", "changed", "old");
            client.expect("SAVE");
            client.expect("DEL", "deleted");
            client.expect("SET", "changed", "new");
        });
        runUntilKilled(port, client -> {
            assertThat(client.call("EXISTS", "deleted").text()).isEqualTo("0");
            assertThat(client.call("GET", "changed").text()).isEqualTo("new");
        });
    }

    @Test
    void upAdoptsAServersDataOnlyIfItFits() throws Exception {
        Path home = directory;
        directory = home.resolve("the data");
        runUntilKilled(FreePort.find(), client -> {
            client.expect("SETRANGE", "large", "12000000", "x");
            client.expect("SAVE");
            client.expect("SET", "after", "the dump");
            client.expect("WAITAOF", "1", "0", "0");
        });
        String evicts = "--node=maxmemory-policy allkeys-lru";

        assertThatThrownBy(() -> new UpProcess(home, evicts, "--node=maxmemory-capacity 4mb").close())
                .hasMessageContainingAll("the stored data needs 1", "cannot adopt " + directory);
        assertThat(filesInDirectory()).contains(directory.resolve("dump.rdb"), directory.resolve("appendonlydir"));

        try (UpProcess up = new UpProcess(home, evicts);
                RespConnection client = new RespConnection(BIND, up.port)) {
            client.expect("AUTH", UpProcess.PASSWORD);
            assertThat(client.call("EXISTS", "large", "after").text()).isEqualTo("2");
        }
    }

    private void runUntilKilled(int port, ThrowingConsumer<RespConnection> work) throws IOException {
        Process process = start(port);
        try (BufferedReader output = process.inputReader(UTF_8)) {
            awaitReady(output);
            try (RespConnection client = new RespConnection(BIND, port)) {
                work.accept(client);
            }
        } finally {
            process.destroyForcibly().onExit().join();
        }
    }

    @Test
    void debiansConfigurationIsAccepted() throws Exception {
        Path file = Path.of("/etc/redis/redis.conf");
        Programs.require(file, "redis-server");

        String pid = directory.resolve("torc.pid").toString();
        assertThat(logUntilStopped("TERM", file.toString(), "--logfile", "", "--pidfile", pid))
                .filteredOn(line -> line.contains("at their defaults"))
                .hasSize(1);
    }

    /** The names are bytes, whatever the locale; here one in which Java alone would know none but in ASCII. */
    @Test
    void filesAreCalledAsTheSettingsSay() throws Exception {
        int port = FreePort.find();
        String name = "n\u00c3\u00a4 \u00e6\u0097\u00a5.rdb"; // UTF-8, a byte a character
        ProcessBuilder builder = Launcher.prepare(List.of(
                "server",
                "--bind",
                BIND,
                "--port",
                Integer.toString(port),
                "--dir",
                directory.toString(),
                "--enable-protected-configs",
                "yes"));
        builder.environment().put("LC_ALL", "C");
        Process process = builder.redirectErrorStream(true).start();
        try (BufferedReader output = process.inputReader(UTF_8)) {
            awaitReady(output);
            try (RespConnection connection = new RespConnection(BIND, port)) {
                connection.expect("CONFIG", "SET", "dbfilename", name);
                connection.expect("SAVE");
            }
        } finally {
            process.destroyForcibly();
        }
        Process list = new ProcessBuilder("ls", "-N", directory.toString()).start();
        assertThat(new String(list.getInputStream().readAllBytes(), ISO_8859_1))
                .isEqualTo("appendonlydir\n" + name + "\n");
    }

    /**
     * Starts a server with its data in the test's directory. A configuration file's name may stand before the settings.
     * It obeys SIGINT even if the test runs in the background of a script, where shells turn that signal off.
     */
    private Process start(int port, String... settings) throws IOException {
        List<String> words = new ArrayList<>(
                List.of("--default-signal", Project.ROOT.resolve("torc").toString(), "server"));
        words.addAll(List.of(settings));
        words.addAll(List.of("--bind", BIND, "--port", Integer.toString(port), "--dir", directory.toString()));
        return Launcher.start(Path.of("env"), words.toArray(String[]::new));
    }

    private static void awaitReady(BufferedReader output) throws IOException {
        String line;
        do {
            line = output.readLine();
            assertThat(line).as("the server ended").isNotNull();
        } while (!line.contains("Ready to accept connections"));
    }

    /** Starts a server on a free port, waits until it is ready, sends it the signal and returns its log. */
    private List<String> logUntilStopped(String signal, String... settings) throws Exception {
        Process process = start(FreePort.find(), settings);
        try (BufferedReader output = process.inputReader(UTF_8)) {
            List<String> log = new ArrayList<>();
            String next = output.readLine();
            while (next != null) {
                log.add(next);
                if (next.contains("Ready to accept connections")) {
                    Signals.send(signal, process.pid());
                }
                next = output.readLine();
            }
            assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
            assertThat(process.exitValue()).as(String.join("\n", log)).isZero();
            return log;
        } finally {
            process.destroyForcibly();
        }
    }
}
