package dev.torc.sync;

import static dev.torc.sync.SyncLab.ask;
import static dev.torc.sync.SyncLab.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After {@code --switch}, the target has every write that the source has acknowledged. */
@Large
@Timeout(120)
class PausedWritesTest {
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private SyncLab lab;

    @BeforeEach
    void open(@TempDir Path directory) {
        lab = new SyncLab(directory);
    }

    @AfterEach
    void close() {
        threads.shutdownNow();
        lab.close();
    }

    /** Increments the key that is named after a way to write, and returns the last count before the first error. */
    private Future<String> countUntilRefused(int port, String way) throws IOException {
        Future<String> count = threads.submit(() -> {
            try (RespConnection client = new RespConnection("127.0.0.1", port, 100_000)) {
                for (long acknowledged = 0; ; acknowledged++) {
                    String reply = switch (way) {
                        case "script" ->
                            client.call("EVAL", "return redis.call('INCR', KEYS[1])", "1", way)
                                    .text();
                        case "transaction" -> {
                            client.call("MULTI");
                            yield client.call("INCR", way).text()
                                    + client.call("EXEC").text();
                        }
                        default -> client.call("INCR", way).text();
                    };
                    if (reply.contains("NOREPLICAS")) {
                        return Long.toString(acknowledged);
                    }
                    Thread.sleep(5); // lets the copy catch up
                }
            }
        });
        SyncLab.soon().until(() -> ask(port, "EXISTS", way).equals("1"));
        return count;
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis7", "redis8", "valkey9", "torc"})
    void pausedWritesFailAtTheSource(String product) throws Exception {
        int source = lab.port(product);
        int target = lab.port("torc");
        ask(source, "CONFIG", "SET", "min-replicas-max-lag", "0");
        List<String> ways = List.of("command", "script", "transaction");
        List<Future<String>> counts = new ArrayList<>();
        for (String way : ways) {
            counts.add(countUntilRefused(source, way));
        }

        assertThat(run(source, target, "--switch=60"))
                .startsWith("0 ")
                .contains("Now: ", "CONFIG SET min-replicas-to-write 0");
        ask(source, "CLIENT", "UNPAUSE");

        for (int i = 0; i < ways.size(); i++) {
            String acknowledged = counts.get(i).get();
            assertThat(ask(target, "GET", ways.get(i))).isEqualTo(acknowledged);
            assertThat(ask(source, "GET", ways.get(i))).isEqualTo(acknowledged);
        }
        ask(source, "CONFIG", "SET", "min-replicas-to-write", "0");
        assertThat(ask(source, "SET", "way", "back")).isEqualTo("OK");
    }

    @Test
    void aSourceThatKeepsOtherKeysRefusesOnlyThePausedWrites() throws Exception {
        int source = lab.port("redis7");
        int target = lab.port("torc");
        Future<String> count = countUntilRefused(source, "command");

        assertThat(run(source, target, "--switch=4", "--match=command")).startsWith("0 ");

        assertThat(ask(target, "GET", "command")).isEqualTo(count.get());
        assertThat(ask(source, "SET", "other", "stays")).isEqualTo("OK");
    }

    @Test
    void aSourceThatCannotBeFencedIsNotPausedUnlessTheUserInsists() throws IOException {
        int source = lab.port("redis7");
        ask(source, "SET", "k", "v");
        ask(source, "ACL", "SETUSER", "default", "-config|set");

        assertThat(run(source, lab.port("torc"), "--switch=60"))
                .startsWith("1 ")
                .contains("no switch", "--no-fence");
        assertThat(ask(source, "INFO", "commandstats")).doesNotContain("client|pause");
        assertThat(run(source, lab.port("torc"), "--switch=60", "--no-fence")).startsWith("0 ");
    }
}
