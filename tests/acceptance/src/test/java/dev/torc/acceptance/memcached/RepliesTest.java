package dev.torc.acceptance.memcached;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.TestedTorc;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.MemcachedServer;
import dev.torc.server.RunningServer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Asks memcached and Torc the same; their replies must be the same but for the numbers that values have for "cas". */
@Large
@Timeout(300)
@SuppressWarnings("NullAway.Init")
class RepliesTest {
    /** Conversations of random requests; {@code -Dtorc.memcached.runs=10000} looks for longer. */
    private static final int RUNS = Integer.getInteger("torc.memcached.runs", 150);

    private static final int REQUESTS = 30;
    private static final Pattern UNIQUE =
            Pattern.compile("(?<=VALUE \\S{1,250} \\d{1,10} \\d{1,10} )\\d+|(?<= c)\\d+(?=[ \r])");

    private static RunningServer torc;
    private static MemcachedServer memcached;
    private static int torcPort;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        memcached = MemcachedServer.start();
        torcPort = FreePort.find();
        torc = TestedTorc.inThisJvm(directory, "memcached-port " + torcPort);
    }

    @AfterAll
    static void stop() {
        if (memcached != null) {
            memcached.close();
        }
        if (torc != null) {
            torc.close();
        }
    }

    /** One of the two servers, and the last number that it has told. */
    private static final class Side implements AutoCloseable {
        private final TextConnection connection;
        private String unique = "1";

        Side(int port) {
            connection = new TextConnection(port);
        }

        /** The reply, with a sign in place of numbers that differ between servers, and of seconds, which pass. */
        String ask(String request) {
            String reply = connection.ask(request.replace("{cas}", unique));
            Matcher numbers = UNIQUE.matcher(reply);
            while (numbers.find() && !reply.startsWith("EX") && !reply.startsWith("NS")) {
                unique = numbers.group();
            }
            return numbers.replaceAll("#").replaceAll("(?<= t)\\d+", "#");
        }

        @Override
        public void close() {
            connection.close();
        }
    }

    private static void compare(List<String> requests, String what) {
        try (Side expected = new Side(memcached.port());
                Side actual = new Side(torcPort)) {
            expected.ask("flush_all\r\nset first 0 0 1\r\nx\r\nset first 0 0 1\r\nx\r\n");
            actual.ask("flush_all\r\n");
            for (int i = 0; i < requests.size(); i++) {
                assertThat(actual.ask(requests.get(i)))
                        .as("%s, request %d of %s", what, i, requests)
                        .isEqualTo(expected.ask(requests.get(i)));
            }
        }
    }

    @Test
    void conversationsGoAsWithMemcached() throws IOException {
        String script;
        try (InputStream file =
                Objects.requireNonNull(getClass().getResourceAsStream("/memcached/conversations.txt"))) {
            script = new String(file.readAllBytes(), StandardCharsets.UTF_8);
        }
        List<String> conversations = script.lines()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
        assertThat(conversations).hasSizeGreaterThan(30);
        for (String conversation : conversations) {
            // Whole, since a wrong request may leave data behind that is read as the next one.
            compare(List.of(conversation.replace("|", "\r\n")), "conversation");
            if (conversation.contains("{cas}")) {
                compare(steps(conversation), "steps");
            }
        }
    }

    /** The requests of a conversation one by one, so that a number can be used that a reply has told. */
    private static List<String> steps(String conversation) {
        Matcher requests =
                Pattern.compile("(?:(?:set|add|cas|ms) [^|]*\\|)?[^|]*\\|").matcher(conversation);
        return requests.results()
                .map(found -> found.group().replace("|", "\r\n"))
                .toList();
    }

    @Test
    void randomRequestsAreAnsweredAsByMemcached() {
        long seed = Long.getLong("torc.seed", 1);
        Random random = new Random(seed);
        for (int run = 0; run < RUNS; run++) {
            List<String> requests = random.ints(REQUESTS, 0, Integer.MAX_VALUE)
                    .mapToObj(choice -> new RandomRequest(random).next())
                    .toList();
            compare(requests, "-Dtorc.seed=" + seed + ", run " + run);
        }
    }

    @Test
    void entriesAreAsLargeAsWithMemcached() {
        try (TextConnection expected = new TextConnection(memcached.port());
                TextConnection actual = new TextConnection(torcPort)) {
            for (int length : List.of(1_048_516 - 4, 1_048_516, 1_048_517, 3_000_000)) {
                String value = "x".repeat(length) + "\r\n";
                String requests = "set k 0 0 1\r\na\r\n" // the old value goes where the new one is too large
                        + ("set k 0 0 " + length + "\r\n" + value + "mg k s\r\n")
                        + ("set k 5 0 " + length + "\r\n" + value + "mg k s\r\n")
                        + ("ms k " + length + " q\r\n" + value + "mg k s\r\n")
                        + ("add l 0 0 " + length + " noreply\r\n" + value + "mg l s\r\n");
                assertThat(actual.ask(requests)).as(length + " bytes").isEqualTo(expected.ask(requests));
            }
        }
    }
}
