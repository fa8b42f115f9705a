package dev.torc.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.acceptance.TestedTorc;
import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import dev.torc.proxy.ProxyServer;
import dev.torc.server.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Searches and builds of a real server run beside its other commands. */
@Large
class SearchBesideTrafficTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String PATIENT = "search-timeout 0";
    private static final int DOCUMENTS = 30_000;

    @TempDir
    Path home;

    private static RespConnection connect(int port) throws IOException {
        return new RespConnection("127.0.0.1", port, (int) PATIENCE.toMillis());
    }

    private static void write(RespConnection client, int documents, String text) {
        for (int first = 0; first < documents; first += 1_000) {
            assertThat(client.callAll(IntStream.range(first, first + 1_000)
                            .mapToObj(i -> List.of("HSET", "doc:" + i, "text", text))
                            .toList()))
                    .noneMatch(RespReply::isError);
        }
    }

    /** Returns the number of matches, or the error. */
    private static String count(RespConnection client, String query, int timeoutMs) {
        RespReply reply = client.call("FT.SEARCH", "i", query, "LIMIT", "0", "0", "TIMEOUT", String.valueOf(timeoutMs));
        return reply.isError() ? reply.text() : reply.items().getFirst().text();
    }

    @Test
    void aLongSearchHoldsUpNoOtherCommandAndEndsAtItsTimeLimit() throws IOException {
        // Each document has all words of each phrase, so it is read for each. That would take minutes.
        List<String> words = IntStream.range(0, 100).mapToObj(i -> "w" + i).toList();
        String text = (String.join(" gap ", words) + " gap ").repeat(20);
        String phrases = words.stream().map(word -> "\"w0 " + word + "\"").collect(Collectors.joining("|"));
        try (RunningServer server = TestedTorc.inThisJvm(home, PATIENT);
                ProxyServer proxy = TestProxies.asking(server.port(), 0, false);
                RespConnection client = connect(server.port());
                RespConnection behindProxy = connect(proxy.port());
                RespConnection searcher = connect(server.port())) {
            client.expect("FT.CREATE", "i", "PREFIX", "1", "doc:", "SCHEMA", "text", "TEXT", "NOSTEM");
            write(client, 3_000, text);
            assertThat(count(client, "w1", 0)).isEqualTo("3000");
            assertThat(count(client, phrases, 50)).startsWith("Timeout limit was reached: 50 ms");

            StringBuilder request = new StringBuilder();
            RespConnection.encode(List.of("FT.SEARCH", "i", phrases), request);
            searcher.send(request.toString());

            // A search that must index a write first waits for the long one, which proves that this runs.
            await().atMost(PATIENCE).pollInSameThread().until(() -> {
                client.expect("HSET", "doc:0", "text", "new");
                return count(client, "new", 200).startsWith("Timeout limit was reached");
            });
            client.expect("SET", "plain", "value");
            assertThat(client.call("GET", "plain").text()).isEqualTo("value");
            assertThat(client.call("HGET", "doc:0", "text").text()).isEqualTo("new");

            // A write that waits for the index would hold up all clients that share its connection to the server.
            write(behindProxy, 2_000, "newer");
            assertThat(behindProxy.call("GET", "plain").text()).isEqualTo("value");
            assertThat(searcher.hasInput()).isFalse();
        }
    }

    @Nightly
    @Test
    void aRestartedServerAndItsNewReplicaGiveNoShortListWhileTheyBuild(@TempDir Path other) throws IOException {
        try (RunningServer server = TestedTorc.inThisJvm(home, PATIENT);
                RespConnection client = connect(server.port())) {
            client.expect("FT.CREATE", "i", "PREFIX", "1", "doc:", "SCHEMA", "text", "TEXT");
            write(client, DOCUMENTS, "cats and dogs");
            client.expect("SAVE");
        }
        try (RunningServer primary = TestedTorc.inThisJvm(home, PATIENT);
                RunningServer replica = TestedTorc.inThisJvm(other, PATIENT);
                RespConnection ofPrimary = connect(primary.port());
                RespConnection ofReplica = connect(replica.port())) {
            ofReplica.expect("REPLICAOF", "127.0.0.1", String.valueOf(primary.port()));
            for (RespConnection client : List.of(ofPrimary, ofReplica)) {
                String first = await().atMost(PATIENCE)
                        .pollInSameThread()
                        .pollInterval(Duration.ofMillis(5))
                        .until(() -> count(client, "cat", 5), reply -> reply.matches("\\d+"));
                assertThat(first).isEqualTo(String.valueOf(DOCUMENTS));
            }
        }
    }
}
