package dev.torc.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.proxy.ScriptedCluster.Peer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests that are malformed or rare, and a proxy whose memory is short. */
class UnusualRequestsTest {
    private final ScriptedCluster cluster = new ScriptedCluster(0);
    private final Peer client = cluster.client();

    @Test
    void msetWithoutItsLastValueTakesNoWordOfAnEarlierCommand() {
        Peer other = cluster.client();
        other.say("HSET user name Ada password secret");
        cluster.asked("HSET .*").send(":2\r\n");
        client.say("MSET a 1 b");
        assertThat(cluster.allAsked("")).isEmpty();
        assertThat(client.replies()).isEqualTo("-ERR wrong number of arguments for 'mset' command ");
    }

    @Test
    void aRequestWithOtherLineEndsIsEncodedAnew() {
        client.send("*2\r\n$3\r\nGET..$1\r.a\r\n");
        cluster.asked("GET a").send("$1\r\nv\r\n");
        assertThat(client.replies()).isEqualTo("$1 v ");
    }

    @Test
    void monitorSaysThatMemoryIsLacking() {
        cluster.budget.limit(8 << 10);
        client.say("MONITOR");
        assertThat(client.replies()).startsWith("-OOM ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET a", "BLPOP a 0", "WATCH a", "SELECT 1", "CLIENT TRACKING ON"})
    void aCommandSaysThatItsConnectionLacksMemory(String command) {
        client.say("HELLO 3");
        client.replies();
        cluster.budget.limit(8 << 10);
        client.say(command);
        assertThat(cluster.allAsked("")).isEmpty();
        cluster.pass(ScriptedCluster.PATIENCE_MS);
        assertThat(client.replies()).startsWith("-ERR ").endsWith("the proxy has no memory left ");
    }

    @Test
    void repliesThatNobodyWantsTakeNoMemory() {
        cluster.budget.limit(192 << 10);
        client.say("CLIENT REPLY OFF");
        for (int i = 0; i < 30; i++) {
            client.say("GET a");
            cluster.asked("GET a").send("$10000\r\n" + "v".repeat(10_000) + "\r\n");
        }
        client.say("CLIENT REPLY ON");
        assertThat(client.replies()).isEqualTo("+OK ");
    }

    @Test
    void slowlogResetIsNotReset() {
        client.say("MULTI");
        client.say("SLOWLOG RESET");
        client.say("EXEC");
        assertThat(client.replies()).startsWith("+OK +QUEUED -EXECABORT").contains("'slowlog reset' inside MULTI");
    }
}
