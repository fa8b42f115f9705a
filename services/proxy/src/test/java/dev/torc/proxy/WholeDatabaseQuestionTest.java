package dev.torc.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.proxy.ScriptedCluster.Peer;
import org.junit.jupiter.api.Test;

/** What the proxy makes of the nodes' replies to its question for whole databases. The tests play the nodes. */
class WholeDatabaseQuestionTest {
    private static final String QUESTION = "CLUSTER SLOTS, SELECT 16";

    private final ScriptedCluster cluster = new ScriptedCluster();
    private final Peer client = cluster.client();

    @Test
    void aDatabaseIsNotSelectedWhileItIsUnknownWhetherItIsWhole() {
        client.say("SELECT 16");
        cluster.asked(QUESTION).send("-NOPERM no cluster|slots\r\n+OK\r\n");
        assertThat(client.replies()).startsWith("-ERR the proxy cannot ask").contains("NOPERM");

        client.say("SELECT 16");
        cluster.asked(QUESTION).send("*0\r\n+OK\r\n");
        client.say("RENAME a b");
        assertThat(client.replies()).startsWith("+OK -CROSSSLOT");
    }
}
