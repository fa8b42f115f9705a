package dev.torc.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.acceptance.Project;
import dev.torc.acceptance.clients.FrameworkApplication.Worker;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.feature.shield.ActiveRule.Counter;
import dev.torc.commands.feature.shield.Shield;
import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import dev.torc.server.RunningServer;
import dev.torc.server.TorcServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Plays the manual's rules with unchanged frameworks. The test is their database, and it moves the server's clock. So
 * no load is too slow, and no wait ends by itself.
 */
@Large
@Timeout(value = 400, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ShieldedFrameworksTest {
    private static final int CROWD = 8;

    private final AtomicLong nowMs = new AtomicLong(System.currentTimeMillis());
    private TorcServer server;
    private RespConnection cache;

    /** The framework's key of product 17. */
    private String key17;

    @BeforeEach
    void start() throws IOException {
        server = RunningServer.create(
                Path.of("/"),
                new TorcServer.Surroundings() {
                    @Override
                    public ServerState.World world() {
                        return new StillWorld(nowMs);
                    }
                },
                "event-loops 1");
        server.start();
        cache = new RespConnection("127.0.0.1", server.port(), 60_000);
        cache.expect("CLIENT", "NO-TOUCH", "ON"); // or its questions about the TTL would prevent early misses
    }

    @AfterEach
    void stop() {
        cache.close();
        server.close();
    }

    @ParameterizedTest
    @CsvSource({"Django, true", "Rails, true", "Laravel, true", "Node, false", "Spring, false"})
    void frameworkIsShielded(String framework, boolean canWait, @TempDir Path folder) throws Exception {
        Matcher manual = Pattern.compile("(?m)^\\| " + framework + "\\b.*\\| `(\\S+)` \\| `'(\\S+)'` \\|$")
                .matcher(Files.readString(Project.ROOT.resolve("docs/shield.md")));
        assertThat(manual.find()).isTrue();
        key17 = manual.group(1);
        cache.expect("CONFIG", "SET", "shield", manual.group(2));
        try (FrameworkApplication application = new FrameworkApplication(framework, server.port(), folder)) {
            Worker loader = application.worker();
            List<Worker> crowd = new ArrayList<>();
            for (int i = 0; i < CROWD; i++) {
                crowd.add(application.worker());
            }
            lateSetIsDropped(loader, crowd.getFirst());
            oneReaderRefreshesAHotKey(loader, crowd);
            if (canWait) {
                crowdWaitsForOneLoad(loader, crowd);
            } else {
                crowdDoesNotHoldUpItsConnection(loader, crowd);
            }
        }
    }

    private void lateSetIsDropped(Worker slow, Worker other) throws IOException {
        assertThat(slow.ask("get 17 60")).isEqualTo("load");
        store(slow, "first");
        assertThat(other.ask("delete 17")).isEqualTo("deleted");

        assertThat(slow.ask("get 17 60")).isEqualTo("load");
        assertThat(other.ask("delete 17")).isEqualTo("deleted");
        assertThat(slow.ask("old")).isEqualTo("value old");
        until(() -> figure(Counter.DROPPED_SETS) == 1);
        assertThat(ttlMs()).isEqualTo(-2);

        assertThat(other.ask("get 17 60")).isEqualTo("load");
        nowMs.addAndGet(500);
        assertThat(other.ask("provisional")).isEqualTo("value provisional");
        until(() -> ttlMs() > 0);
        assertThat(ttlMs()).isLessThanOrEqualTo(2_000);
        nowMs.addAndGet(60_000);
        until(() -> ttlMs() == -2);

        assertThat(other.ask("get 17 60")).isEqualTo("load");
        store(other, "new");
        assertThat(slow.ask("get 17 60")).isEqualTo("value new");
    }

    private void oneReaderRefreshesAHotKey(Worker loader, List<Worker> crowd) throws IOException {
        ageTo(4_000);
        assertThat(loader.ask("get 17 60")).isEqualTo("value new");
        ageTo(1_000);
        assertThat(loader.ask("get 17 60")).isEqualTo("load");
        assertThat(ttlMs()).isPositive();
        for (Worker reader : crowd) {
            assertThat(reader.ask("get 17 60")).isEqualTo("value new");
        }
        store(loader, "newer");
        assertThat(crowd.getFirst().ask("get 17 60")).isEqualTo("value newer");
    }

    private void crowdWaitsForOneLoad(Worker loader, List<Worker> crowd) throws IOException {
        assertThat(loader.ask("get 18 60")).isEqualTo("load");
        crowd.forEach(reader -> reader.send("get 18 60"));
        until(() -> waitingClients() == CROWD);

        assertThat(loader.ask("kettle")).isEqualTo("value kettle");
        for (Worker reader : crowd) {
            assertThat(reader.reply()).isEqualTo("value kettle");
        }
    }

    /** The first reader waits, until a request behind it shows that the connection is shared. */
    private void crowdDoesNotHoldUpItsConnection(Worker loader, List<Worker> crowd) throws IOException {
        assertThat(loader.ask("get 18 60")).isEqualTo("load");
        crowd.getFirst().send("get 18 60");
        until(() -> waitingClients() == 1);

        for (Worker reader : crowd.subList(1, CROWD)) {
            assertThat(reader.ask("get 18 60")).isEqualTo("load");
        }
        assertThat(crowd.getFirst().reply()).isEqualTo("load");
    }

    /** Moves the clock until product 17 has this time left. The server's event loop may see that a little later. */
    private void ageTo(long leftMs) {
        nowMs.set(Long.parseLong(cache.expect("PEXPIRETIME", key17).text()) - leftMs);
        until(() -> ttlMs() <= leftMs);
    }

    /** Ends a load of product 17 after half a second. Spring stores its value in the background. */
    private void store(Worker loader, String row) throws IOException {
        nowMs.addAndGet(500);
        assertThat(loader.ask(row)).isEqualTo("value " + row);
        until(() -> ttlMs() > 50_000);
    }

    private long ttlMs() {
        return Long.parseLong(cache.expect("PTTL", key17).text());
    }

    private long waitingClients() {
        return cache.expect("CLIENT", "LIST")
                .text()
                .lines()
                .filter(line -> line.contains(" flags=b"))
                .count();
    }

    private long figure(Counter figure) {
        return Shield.of(server.state()).rules().getFirst().figure(figure);
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(Duration.ofSeconds(50))
                .pollInterval(Duration.ofMillis(10))
                .pollInSameThread()
                .until(condition);
    }
}
