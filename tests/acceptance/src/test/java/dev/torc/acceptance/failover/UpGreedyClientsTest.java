package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.Project;
import dev.torc.app.process.Lifeline;
import dev.torc.peers.CachedRecords;
import dev.torc.peers.Effort;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.OnLinux;
import dev.torc.peers.RespConnection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** On {@code torc up}, greedy clients harm only themselves, and no machine exceeds {@code --memory}. */
@Large
@OnLinux
@Timeout(900)
class UpGreedyClientsTest {
    private static final String HOST = "127.0.0.1";
    private static final String PASSWORD = "of-applications";
    private static final int MB = 1 << 20;
    private static final int MEMORY_MB = 1024;
    private static final int SLOW_READERS = 300;

    /** A cap also limits the page cache, so the test then depends on the disk's speed. CI only samples the memory. */
    private static final boolean IS_CAPPED = Effort.of(false, true);

    private final List<Integer> ports =
            Stream.generate(FreePort::forUpWithSentinel).limit(3).toList();
    private final List<Process> machines = new ArrayList<>();
    private final List<MemoryCap> caps = new ArrayList<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path home;

    @AfterEach
    void stop() {
        machines.forEach(machine -> tree(machine).toList().forEach(ProcessHandle::destroyForcibly));
        machines.forEach(machine -> machine.onExit().join());
        caps.forEach(MemoryCap::close);
    }

    @Test
    void othersAreServedWithinTheMemory() throws Exception {
        start();
        List<Long> pids = pids();
        try (ExecutorService background = Executors.newSingleThreadExecutor()) {
            Future<Boolean> load = background.submit(() -> {
                fill();
                sendLargeRequests();
                for (int port : ports.subList(0, Effort.of(2, 3))) { // one of any two has a replica
                    readBesideSlowReaders(port);
                }
                return true;
            });
            long peakMb = 0;
            while (!load.isDone()) {
                for (Process machine : machines) {
                    peakMb = Math.max(peakMb, residentMb(machine));
                }
                LockSupport.parkNanos(20_000_000);
            }
            load.get();
            assertThat(peakMb).isBetween(MEMORY_MB / 2L, (long) MEMORY_MB);
        }
        assertThat(pids()).as("no process has restarted").isEqualTo(pids);
        for (int port : ports) {
            assertThat(Files.readAllLines(log(port))).hasSizeLessThan(1_000);
        }
    }

    private void fill() throws IOException {
        try (RespConnection client = connect(ports.getFirst())) {
            for (int batch = 0; batch < 450; batch++) {
                String prefix = "cache:" + batch + ":";
                client.callAll(IntStream.range(0, 64)
                        .mapToObj(
                                i -> List.of("SET", prefix + i, CachedRecords.noise(16 << 10, (prefix + i).hashCode())))
                        .toList());
            }
            assertThat(client.call("INFO", "stats").text()).doesNotContain("evicted_keys:0");
        }
    }

    /** Each may be refused. */
    private void sendLargeRequests() throws IOException {
        List<List<String>> requests = new ArrayList<>();
        for (int megabytes : List.of(20, 40, 20)) {
            requests.add(List.of("SET", "large:" + megabytes, "x".repeat(megabytes * MB)));
        }
        requests.add(
                Stream.of(Stream.of("BLPOP"), IntStream.range(0, 100_000).mapToObj(i -> "queue:" + i), Stream.of("0.5"))
                        .flatMap(words -> words)
                        .toList());
        requests.add(requests.getLast());
        for (List<String> request : requests) {
            try (RespConnection client = connect(ports.getLast())) {
                assertThat(client.callAll(List.of(request)).getFirst().wire())
                        .matches("(?s)\\+OK.*|\\*-1.*|-(ERR not executed|OOM).*");
            }
        }
    }

    private void readBesideSlowReaders(int port) throws IOException {
        String value = "y".repeat(MB);
        List<RespConnection> slow = new ArrayList<>();
        try (RespConnection writer = connect(port)) {
            writer.expect("SET", "page", value);
            for (int i = 0; i < SLOW_READERS; i++) {
                slow.add(connect(port));
            }
            slow.forEach(reader -> reader.send("GET page\r\n".repeat(50)));
            for (int i = 0; i < 12; i++) {
                LockSupport.parkNanos(200_000_000);
                try (RespConnection other = connect(ports.get(i % ports.size()))) {
                    assertThat(other.call("GET", "page").wire().length())
                            .as("read %d beside %d", i, port)
                            .isGreaterThan(MB);
                }
            }
            writer.expect("SET", "page", "small");
            assertThat(writer.call("WAIT", "2", "10000").wire()).isEqualTo(":2\r\n");
        } finally {
            slow.forEach(RespConnection::close);
        }
    }

    private static RespConnection connect(int port) throws IOException {
        RespConnection connection = new RespConnection(HOST, port, 60_000);
        connection.expect("AUTH", PASSWORD);
        return connection;
    }

    private static Stream<ProcessHandle> tree(Process machine) {
        return Stream.concat(Stream.of(machine.toHandle()), machine.descendants());
    }

    private List<Long> pids() {
        return machines.stream()
                .flatMap(UpGreedyClientsTest::tree)
                .map(ProcessHandle::pid)
                .toList();
    }

    /** Returns the processes' private pages, and the files that they share once. */
    private static long residentMb(Process machine) {
        List<String> statuses = tree(machine).map(UpGreedyClientsTest::status).toList();
        long own = statuses.stream()
                .mapToLong(status -> kb(status, "RssAnon") + kb(status, "RssShmem"))
                .sum();
        return (own
                        + statuses.stream()
                                .mapToLong(status -> kb(status, "RssFile"))
                                .max()
                                .orElseThrow())
                >> 10;
    }

    private static String status(ProcessHandle process) {
        try {
            return Files.readString(Path.of("/proc/" + process.pid() + "/status"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long kb(String status, String field) {
        return Long.parseLong(status.replaceFirst("(?s).*" + field + ":\\s*(\\d+).*", "$1"));
    }

    private Path log(int port) {
        return home.resolve(port + ".log");
    }

    private void start() throws IOException {
        Path secret = Files.writeString(home.resolve("secret"), "a-secret-of-the-machines");
        Path password = Files.writeString(home.resolve("password"), PASSWORD);
        for (int port : ports) {
            ProcessBuilder up = new ProcessBuilder(
                    Project.ROOT.resolve("torc").toString(),
                    "up",
                    "--peers=" + ports.stream().map(peer -> HOST + ":" + peer).collect(Collectors.joining(",")),
                    "--port=" + port,
                    "--admin-port=0",
                    "--memory=" + MEMORY_MB + "mb",
                    "--dir=" + home.resolve("data-" + port),
                    "--secret-file=" + secret,
                    "--password-file=" + password,
                    "--proxy=bind " + HOST,
                    "--proxy=sentinel-port 0");
            if (IS_CAPPED) {
                MemoryCap.create("torc-" + port, (long) MEMORY_MB * MB).ifPresent(cap -> {
                    caps.add(cap);
                    up.command(cap.around(up.command()));
                });
            }
            machines.add(Lifeline.attach(up)
                    .redirectErrorStream(true)
                    .redirectOutput(log(port).toFile())
                    .start());
        }
        for (int port : ports) {
            Awaitility.await("the logs are in " + home)
                    .atMost(Duration.ofMinutes(3))
                    .untilAsserted(() -> assertThat(log(port)).content().contains("Ready at"));
        }
    }
}
