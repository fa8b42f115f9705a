package dev.torc.acceptance.sessions;

import static dev.torc.acceptance.sessions.SessionCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Memcached's stampede protection with {@code local-reads}. */
@Large
class LocalMetaGetTest {
    @Test
    void oneClientOfAllMachinesWinsTheRightToLoad(@TempDir Path home) throws IOException {
        try (SessionCluster cluster = new SessionCluster(home, "local-reads yes");
                RespConnection primary = connect(cluster.primary().node().port());
                RespConnection replica = connect(cluster.replica().node().port());
                RespConnection port = connect(cluster.replica().port())) {
            primary.expect("SET", "stale", "1");
            primary.expect("MEMCACHED", "stale", "md stale I");
            assertThat(read(primary, "mg stale")).isEqualTo("HD X W");
            primary.expect("SET", "expiring", "1", "EX", "1000");
            assertThat(read(primary, "mg expiring R2000")).isEqualTo("HD W");
            assertThat(primary.call("MEMCACHED", "vacant", "mg vacant N1000").text())
                    .startsWith("HD W");
            primary.expect("SET", "fresh", "1", "EX", "1000");
            replica.expect("READONLY");
            // For other clients than a proxy, a replica fetches the reply whenever its lease has lapsed.
            replica.expect("CLIENT", "CAPA", "proxy-reads-first");
            await().until(() -> read(replica, "mg fresh R10").equals("HD"));

            for (String request : List.of("mg stale", "mg expiring R2000", "mg vacant")) {
                assertThat(read(replica, request)).as(request).startsWith("ASK ");
                assertThat(read(port, request)).as(request).startsWith("HD Z");
            }
        }
    }

    private static String read(RespConnection at, String request) {
        return at.call("MEMCACHED_RO", request.split(" ", -1)[1], request)
                .text()
                .strip();
    }

    private static RespConnection connect(int port) throws IOException {
        RespConnection connection = new RespConnection(SessionCluster.HOST, port, 20_000);
        connection.expect("AUTH", SessionCluster.ADMIN_PASSWORD);
        return connection;
    }
}
