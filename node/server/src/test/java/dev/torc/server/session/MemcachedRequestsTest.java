package dev.torc.server.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.FreePort;
import dev.torc.server.RunningServer;
import dev.torc.server.TestClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Requests whose replies cannot be compared with memcached 1.6.18's: newer flags, and lists of keys. */
@Timeout(60)
class MemcachedRequestsTest {
    private final int port = FreePort.find();
    private final RunningServer server;
    private final TestClient client;

    MemcachedRequestsTest() throws IOException {
        server = new RunningServer("memcached-port " + port);
        client = new TestClient(port);
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        server.close();
    }

    /** Sends lines that are separated by bars, and returns the replies in the same form. */
    private String ask(String lines) throws IOException {
        client.send((lines + "|mn|").replace("|", "\r\n"));
        List<String> replies = new ArrayList<>();
        for (String line = client.reply(); !line.equals("MN"); line = client.reply()) {
            replies.add(line);
        }
        return String.join("|", replies);
    }

    @Test
    void aClientChoosesTheNumberOfAValueThatItChanges() throws IOException {
        assertThat(ask("ms a 1 E5 c|1|ms a 1 C4 E6|2|mg a E9 c|ms a 1 C5 E6 q|2|gets a"))
                .isEqualTo("HD c5|EX|HD c5|VALUE a 0 1 6|2|END");
        assertThat(ask("ma a E7 c v|ms a 1 MA E8 c|0|md a I E9|mg a c")).isEqualTo("VA 1 c7|3|HD c8|HD|HD c9 X W");
        assertThat(ask("mg b N30 E18446744073709551615 c|ma c N0 E3 c")).isEqualTo("HD c18446744073709551615 W|HD c3");
        assertThat(ask("ms d 1 T-1 E2|x|md c E4|md c E4|mg d")).isEqualTo("HD|HD|NF|EN");
        assertThat(ask("mg a Ex")).isEqualTo("CLIENT_ERROR bad token in command line format");
    }

    @Test
    void aValueThatTheClientHasIsNotSentAgain() throws IOException {
        assertThat(ask("ms a 1 E5|x|mg a v C5 s|mg a v C4|mg none v C5")).isEqualTo("HD|HD s1|VA 1|x|EN");
        assertThat(ask("ms a 1|y|mg a v C5|mg a v C0")).isEqualTo("HD|VA 1|y|VA 1|y");
    }

    @Test
    void aDeletionMayLeaveAnEmptyEntry() throws IOException {
        assertThat(ask("md a x|ms a 2 F3 T90|ab|md a x F7 E4|mg a s f t c")).isEqualTo("NF|HD|HD|HD s0 f7 t-1 c4");
        assertThat(ask("md a x C3|md a x I C4|mg a s")).isEqualTo("EX|HD|HD s0 X W");
    }

    @Test
    void anAppendMayCreateItsEntryAndTellsTheSize() throws IOException {
        assertThat(ask("ms a 2 MA|ab|ms a 2 MA N0 F3 s|ab|ms a 1 MP N0 s|c|mg a f v"))
                .isEqualTo("NS|HD s2|HD s3|VA 3 f3|cab");
    }

    @Test
    void toolsFindTheKeysThatMemcachedCouldHave() throws IOException {
        assertThat(ask("stats items|stats cachedump 1 0")).isEqualTo("END|END");
        try (TestClient redis = server.connect()) {
            redis.ask("SET a 123 EXAT 4000000000");
            redis.ask("MSET b 1 \"c\\r\\nEND\" 1");
            redis.ask("LPUSH list 1");
        }
        assertThat(ask("stats items")).isEqualTo("STAT items:1:number 4|END");
        assertThat(ask("stats cachedump 1 0").split("\\|"))
                .containsExactlyInAnyOrder("ITEM a [3 b; 4000000000 s]", "ITEM b [1 b; 0 s]", "END");
        assertThat(ask("stats cachedump 1 1").split("\\|")).hasSize(2);
    }

    @Test
    void aListOfKeysIsBounded() throws IOException {
        try (TestClient redis = server.connect()) {
            redis.ask("DEBUG POPULATE 15000 " + "k".repeat(200));
        }
        assertThat(ask("stats cachedump 1 0").length()).isBetween(2_000_000, 2_100_000);
    }

    @Test
    void requestsCountAsWorkOfTheLoop() throws IOException {
        ask("get a");
        try (TestClient operator = server.connect()) {
            assertThat(Long.parseLong(operator.info("eventloop_cycles"))).isPositive();
        }
    }
}
