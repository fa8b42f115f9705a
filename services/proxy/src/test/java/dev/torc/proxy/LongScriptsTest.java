package dev.torc.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.commands.feature.scripting.RunningScripts;
import dev.torc.proxy.ScriptedCluster.Peer;
import dev.torc.proxy.link.LinkSettings;
import dev.torc.server.RunningServer;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that runs a long script is busy, not lost. */
@Timeout(120)
class LongScriptsTest {
    private static final String BUSY = "-BUSY Redis is busy running a script.\r\n";

    private final ScriptedCluster cluster = new ScriptedCluster(-1, new LinkSettings(null, null, false, 1_000, 5_000));

    @Test
    void aScriptOfAMinuteAndTheWritesBehindItGetTheirReplies() {
        Peer author = cluster.client();
        Peer writer = cluster.client();
        author.say("EVAL slow 0");
        Peer node = cluster.asked("EVAL slow 0");
        writer.say("SET k v");
        cluster.asked("SET k v");
        cluster.tickFor(4_500); // with the steps above, just beyond the default busy-reply-threshold
        cluster.pong = BUSY;
        cluster.tickFor(55_000);

        Peer late = cluster.client();
        late.say("GET k");
        assertThat(late.replies()).startsWith("-BUSY ");
        node.send(":1\r\n+OK\r\n");
        assertThat(author.replies() + writer.replies()).isEqualTo(":1 +OK ");
        late.say("GET k");
        assertThat(cluster.asked("GET k")).isSameAs(node);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "+PONG\r\n"})
    void onlyBusyExcusesASilentConnection(String pong) {
        Peer writer = cluster.client();
        writer.say("SET k v");
        cluster.asked("SET k v");
        cluster.pong = pong;
        cluster.tickFor(5_500);
        assertThat(writer.replies()).startsWith("-UNCERTAIN ");
    }

    @Test
    void aNodeThatGoesSilentDuringAScriptIsLost() {
        Peer author = cluster.client();
        author.say("EVAL slow 0");
        cluster.asked("EVAL slow 0");
        cluster.pong = BUSY;
        cluster.tickFor(10_000);
        assertThat(author.replies()).isEmpty();
        cluster.pong = "";
        cluster.tickFor(5_500);
        assertThat(author.replies()).startsWith("-UNCERTAIN ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"PING", "SELECT 3", "AUTH app secret"})
    void anotherClientGetsBusyAndKillsTheScript(String setup) throws IOException {
        try (RunningServer server = new RunningServer("busy-reply-threshold 10", "user app on >secret ~* +@all");
                ProxyServer proxy = TestProxy.to(server.port());
                TestClient author = new TestClient(proxy.port());
                TestClient other = new TestClient(proxy.port())) {
            assertThat(other.say(setup)).startsWith("+");
            author.queue("EVAL", "while true do end", "0");
            author.flush();
            await().atMost(Duration.ofMinutes(1))
                    .until(RunningScripts.of(server.server().state())::isBusy);
            other.say("HELLO 3"); // so that it needs a new connection to the node
            assertThat(other.say("GET k")).startsWith("-BUSY ");
            assertThat(other.say("SCRIPT KILL")).isEqualTo("+OK ");
            assertThat(author.reply()).startsWith("-ERR Script killed");
        }
    }
}
