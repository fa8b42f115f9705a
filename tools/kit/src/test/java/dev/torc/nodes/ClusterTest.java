package dev.torc.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.peers.FakeServer;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterTest {
    private static Cluster at(FakeServer server) {
        return new Cluster(ServerAddress.parse("127.0.0.1:" + server.port()), LocalServers.ACCESS);
    }

    private static String range(int first, int last, FakeServer owner) {
        return "*3\r\n:" + first + "\r\n:" + last + "\r\n*2\r\n+127.0.0.1\r\n:" + owner.port() + "\r\n";
    }

    private static void refuse(FakeServer server, String error, String mode) {
        server.answer(words -> words.contains("HELLO") ? "*2\r\n+mode\r\n+" + mode + "\r\n" : "-" + error + "\r\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"LOADING this node does not know the users", "BUSY Redis is busy running a script"})
    void theNextNodeIsAskedIfOneCannotAnswerNow(String error) throws IOException {
        try (FakeServer a = new FakeServer();
                FakeServer b = new FakeServer()) {
            String slots = "*2\r\n" + range(0, 99, a) + range(100, 16_383, b);
            a.answer(_ -> slots);
            b.answer(_ -> slots);
            Cluster cluster = at(a);
            cluster.now();

            a.answer(_ -> "-" + error + "\r\n");
            assertThat(cluster.now().primary(100).port()).hasToString(b.port());
            assertThat(cluster.map().isCluster()).isTrue();
            assertThatThrownBy(at(a)::now).hasMessageContaining(error);
        }
    }

    @Test
    void onlyAServerWithoutAClusterGetsAllSlots() throws IOException {
        try (FakeServer server = new FakeServer()) {
            for (String error :
                    new String[] {"NOPERM not for you", "LOADING the dataset", "ERR unknown command 'CLUSTER'"}) {
                refuse(server, error, "cluster");
                assertThatThrownBy(at(server)::now).hasMessageContaining(error);
                refuse(server, error, "standalone");
                assertThat(at(server).now().primary(100).port()).hasToString(server.port());
            }
        }
    }
}
