package dev.torc.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.server.RunningServer;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The connection that watches a client's keys follows the client's later SELECT and HELLO. */
@Timeout(60)
class WatchTest {
    @AutoClose
    private final RunningServer server = new RunningServer();

    @AutoClose
    private final ProxyServer proxy = TestProxy.to(server.port());

    @AutoClose
    private final TestClient client = new TestClient(proxy.port());

    @AutoClose
    private final TestClient direct = new TestClient(server.port());

    WatchTest() throws IOException {}

    private static String last(TestClient by, String... lines) {
        return Stream.of(lines).map(by::say).toList().getLast();
    }

    @Test
    void execRunsInTheSelectedDatabase() {
        assertThat(last(client, "WATCH x", "SELECT 1", "MULTI", "SET k one", "EXEC"))
                .isEqualTo("*1 +OK ");
        assertThat(direct.say("GET k")).isEqualTo("$-1 ");

        last(client, "SELECT 0", "WATCH x", "MULTI", "SET k zero", "EXEC"); // may reuse the connection

        assertThat(direct.say("GET k")).isEqualTo("$4 zero ");
        assertThat(last(direct, "SELECT 1", "GET k")).isEqualTo("$3 one ");
    }

    @ParameterizedTest
    @CsvSource({"0, a, *-1", "1, b, *-1", "0, b, *1 :1", "1, a, *1 :1"})
    void eachKeyIsWatchedInItsOwnDatabase(int database, String changed, String reply) {
        last(client, "WATCH a", "SELECT 1", "WATCH b", "SELECT 2");
        last(direct, "SELECT " + database, "SET " + changed + " 1");

        assertThat(last(client, "MULTI", "INCR n", "EXEC").strip()).isEqualTo(reply);
    }

    @Test
    void execRepliesInTheCurrentProtocol() {
        assertThat(last(client, "WATCH x", "HELLO 3", "MULTI", "GET x", "EXEC")).isEqualTo("*1 _ ");
        assertThat(last(client, "WATCH x", "HELLO 2", "MULTI", "GET x", "EXEC")).isEqualTo("*1 $-1 ");
    }

    @Test
    void nothingRunsIfTheNodeRefusesTheSelect() {
        last(client, "WATCH x", "SELECT 1", "MULTI", "SET k v");
        direct.say("ACL SETUSER default -select");

        assertThat(client.say("EXEC")).isEqualTo("*-1 ");
        assertThat(direct.say("GET k")).isEqualTo("$-1 ");
    }
}
