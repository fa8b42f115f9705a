package dev.torc.sql;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.nodes.Cluster;
import dev.torc.protocol.client.RespClient;
import dev.torc.sql.keys.Entry;
import dev.torc.sql.keys.KeySource;
import dev.torc.sql.keys.Limits;
import dev.torc.sql.keys.Selection;
import dev.torc.sql.keys.ShardReader;
import dev.torc.sql.keys.Shards;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A query fails where it could have missed keys. The test plays a cluster's node. */
class PartialResultsTest {
    private ServerSocket node;
    private Shards shards;
    private volatile String slotsReply;

    @BeforeEach
    void start() throws IOException {
        node = new ServerSocket(0, 10, InetAddress.getByName("127.0.0.1"));
        shards = new Shards(Cluster.at("127.0.0.1:" + node.getLocalPort()), false, 0);
        Thread.startVirtualThread(this::serve);
    }

    @AfterEach
    void stop() throws IOException {
        shards.close();
        node.close();
    }

    @Test
    void aScanFailsIfSlotsMoveMeanwhile() throws IOException {
        slotsReply = allSlotsAt("127.0.0.1");
        KeySource.Cursor cursor = scan();
        assertThat(cursor.next()).extracting(Entry::key).containsExactly("a");
        slotsReply = allSlotsAt("localhost");
        assertThatThrownBy(cursor::next).hasMessageContaining("run the query again");
    }

    @Test
    void aUserWhoCannotFindTheOtherShardsGetsAnError() {
        slotsReply = "-NOPERM not for you\r\n";
        assertThatThrownBy(this::scan).hasMessageContaining("NOPERM");
    }

    private KeySource.Cursor scan() throws IOException {
        return new ShardReader(shards, Limits.DEFAULT).open(new Selection(List.of(), null, null, Set.of()));
    }

    private String allSlotsAt(String host) {
        return "*1\r\n*3\r\n:0\r\n:16383\r\n*2\r\n+" + host + "\r\n:" + node.getLocalPort() + "\r\n";
    }

    private void serve() {
        try (Socket socket = node.accept()) {
            Thread.startVirtualThread(this::serve);
            RespClient requests = new RespClient(socket.getInputStream(), socket.getOutputStream(), socket);
            while (true) {
                String reply = switch (requests.next().item(0).text()) {
                    case "CLUSTER" -> slotsReply;
                    case "HELLO" -> "*2\r\n$4\r\nmode\r\n$7\r\ncluster\r\n";
                    case "SCAN" -> "*2\r\n$1\r\n0\r\n*1\r\n$1\r\na\r\n";
                    default -> "+OK\r\n";
                };
                socket.getOutputStream().write(reply.getBytes(UTF_8));
            }
        } catch (IOException _) {
            // The client or the test has closed its socket.
        }
    }
}
