package dev.torc.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.proxy.ScriptedCluster.Peer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A client that has turned replies off learns of a lost write by losing its connection. */
class MutedClientsTest {
    private final ScriptedCluster cluster = new ScriptedCluster();

    enum Muting {
        OFF,
        SKIP,
        NOREPLY
    }

    private Peer write(Muting muting) {
        if (muting == Muting.NOREPLY) {
            return cluster.memcachedClient().send("incr n 1 noreply\r\n");
        }
        Peer client = cluster.client();
        client.say("CLIENT REPLY " + muting);
        client.say("INCR n");
        return client;
    }

    @ParameterizedTest
    @EnumSource
    void aLostNodeDisconnects(Muting muting) {
        Peer client = write(muting);
        cluster.asked(".*").disconnect();

        assertThat(client.isDisconnected()).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void aNodesUncertainDisconnects(Muting muting) {
        Peer client = write(muting);
        cluster.asked(".*").send("-UNCERTAIN the write was made here\r\n");

        assertThat(client.isDisconnected()).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void anOutageBeyondThePatienceDisconnects(Muting muting) {
        Peer client = write(muting);
        cluster.refuseAll("-CLUSTERDOWN The cluster is down\r\n", ScriptedCluster.PATIENCE_MS + 1_000);

        assertThat(client.isDisconnected()).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void anOrdinaryErrorStaysMuted(Muting muting) {
        Peer client = write(muting);
        cluster.asked(".*").send("-WRONGTYPE Operation against a key\r\n");

        assertThat(client.replies()).isEmpty();
        assertThat(client.isDisconnected()).isFalse();
    }

    @Test
    void aQuietMetaCommandGetsItsError() {
        Peer client = cluster.memcachedClient().send("md k q\r\nmn\r\n");
        cluster.asked(".*").disconnect();

        assertThat(client.replies()).startsWith("SERVER_ERROR UNCERTAIN ").endsWith("MN ");
    }
}
