package dev.torc.acceptance.ssd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;

/** Numbered values that take six times a server's memory, so that most of them lie on its SSD. */
public final class SsdValues {
    public static final int KEYS = 3_000;
    public static final int MEMORY_BYTES = 2 << 20;

    private static final int BATCH = 50;

    private SsdValues() {}

    /** Returns a server's options for an SSD in this directory, which is created. */
    public static List<String> options(Path directory) throws IOException {
        return options(Files.createDirectories(directory).toString());
    }

    public static List<String> options(String directory) {
        return List.of(
                "--maxmemory",
                Integer.toString(MEMORY_BYTES),
                "--maxmemory-policy",
                "volatile-cache",
                "--compression",
                "no", // or the values would fit in memory
                "--ssd-dir",
                directory,
                "--ssd-size",
                "64mb");
    }

    public static String key(int i) {
        return "key:" + i;
    }

    public static String value(int i) {
        return (1_000_000 + i + ",").repeat(500);
    }

    /** Stores the values. Every second one has the tag "odd". */
    public static void fill(RespConnection server) {
        send(
                server,
                0,
                KEYS,
                i -> List.of("SET", key(i), value(i), "EX", "100000", "TAGS", "1", i % 2 == 0 ? "even" : "odd"));
        assertThat(figure(server, "ssd_keys")).isGreaterThan(KEYS * 3 / 4);
    }

    /** Sends a command for each number. It lets the drive keep up, because a busy drive admits no values. */
    public static List<RespReply> send(RespConnection server, int from, int to, IntFunction<List<String>> command) {
        List<RespReply> replies = new ArrayList<>();
        for (int i = from; i < to; i += BATCH) {
            replies.addAll(server.callAll(IntStream.range(i, Math.min(i + BATCH, to))
                    .mapToObj(command)
                    .toList()));
            await(
                    "the drive",
                    () -> figure(server, "ssd_stored_bytes") - figure(server, "ssd_written_bytes") < 256 << 10);
        }
        return replies;
    }

    /**
     * Reads the keys of {@link #fill}, fails if one has another value, and returns the numbers of those that are there.
     */
    public static List<Integer> present(RespConnection server, IntFunction<String> expected) {
        List<RespReply> replies = send(server, 0, KEYS, i -> List.of("GET", key(i)));
        List<Integer> present = new ArrayList<>();
        for (int i = 0; i < KEYS; i++) {
            RespReply reply = replies.get(i);
            if (reply.kind() != RespReply.NULL_BULK && !reply.text().startsWith("MOVED")) {
                assertThat(reply.text()).as(key(i)).isEqualTo(expected.apply(i));
                present.add(i);
            }
        }
        return present;
    }

    /** Returns a number of INFO, or 0 if it has no such field. */
    public static long figure(RespConnection server, String name) {
        return server.expect("INFO", name.startsWith("ssd_") ? "ssd" : "default")
                .text()
                .lines()
                .filter(line -> line.startsWith(name + ":"))
                .mapToLong(line -> Long.parseLong(line.substring(name.length() + 1)))
                .sum();
    }

    public static void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what)
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(10))
                .atMost(Duration.ofMinutes(2))
                .until(condition);
    }
}
