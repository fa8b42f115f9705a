package dev.torc.replication;

import static dev.torc.replication.FollowTest.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import dev.torc.server.TestClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** If the other end of a link sends garbage, a server keeps its data, logs the reason and closes the link. */
class BadLinksTest {
    private static final String FOLLOW = "torc follow version 1 process x port 1 priority 1 position 0 formats 6\r\n";

    @TempDir
    Path directory;

    @Test
    void aWrongPasswordIsReported() throws IOException {
        try (Node primary = new Node(directory, "primary");
                Node replica = new Node(directory, "replica", "masterauth wrong")) {
            primary.ask("config set requirepass secret");
            replica.ask("set mine 1");
            replica.follow(primary);
            awaitTrue(
                    () -> replica.info("master_link_problem").contains("refuses masteruser and masterauth: WRONGPASS"));
            assertThat(replica.ask("get mine")).isEqualTo("1");

            replica.ask("config set masterauth secret");
            awaitTrue(replica::isLinked);
        }
    }

    @Test
    void aMissingPasswordIsReported() throws IOException {
        try (Node primary = new Node(directory, "primary");
                Node replica = new Node(directory, "replica")) {
            primary.ask("config set requirepass secret");
            replica.follow(primary);
            awaitTrue(() -> replica.info("master_link_problem").contains("set masterauth"));
        }
    }

    @Test
    void anUnknownHostIsReported() throws IOException {
        try (Node replica = new Node(directory, "replica")) {
            replica.ask("replicaof nowhere.invalid 1");
            awaitTrue(() -> replica.info("master_link_problem").startsWith("the host name does not resolve"));
        }
    }

    @Large
    @Test
    void redisCannotBeThePrimary() throws IOException {
        try (RedisServer redis = RedisServer.start(directory, "--save", "");
                Node replica = new Node(directory, "replica")) {
            replica.ask("set mine 1");
            replica.ask("replicaof 127.0.0.1 " + redis.port());
            awaitTrue(() -> replica.info("master_link_problem").startsWith("it is not a Torc server"));
            assertThat(replica.ask("get mine")).isEqualTo("1");
        }
    }

    @Test
    void garbageEndsTheLink() throws Exception {
        try (ServerSocket fake = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
                Node replica = new Node(directory, "replica")) {
            replica.ask("set mine 1");
            replica.ask("replicaof 127.0.0.1 " + fake.getLocalPort());
            try (Socket link = acceptLink(fake)) {
                link.getOutputStream()
                        .write("+FULLRESYNC 0123456789abcdef 0\r\n$100\r\n".getBytes(StandardCharsets.US_ASCII));
                while (link.getInputStream().read() >= 0) {
                    // Read until the server closes the connection.
                }
            } catch (IOException e) {
                assertThat(e).hasMessageContaining("reset"); // a reset also ends the connection
            }
            awaitTrue(() -> replica.info("master_link_problem").startsWith("it sent an unexpected message"));
            assertThat(replica.ask("get mine")).isEqualTo("1");
        }
    }

    @Test
    void aReplicaOfAnotherVersionIsRefused() throws IOException {
        try (Node primary = new Node(directory, "primary");
                TestClient client = primary.connect()) {
            assertThat(client.ask("torc follow version 2")).isEqualTo("-ERR replication protocol 2 (expected: 1)");
            assertThat(client.ask(FOLLOW.strip().replace("formats 6", "formats 5")))
                    .startsWith("-OLDNODE replica 127.0.0.1:1 runs a version of Torc older than 1.2.0");
            assertThat(client.ask("psync ? -1")).startsWith("-ERR Redis cannot follow Torc");
            assertThat(client.ask("ping")).isEqualTo("+PONG");
        }
    }

    @Test
    void aConnectionCannotBecomeASecondLink() throws IOException {
        try (Node primary = new Node(directory, "primary")) {
            try (TestClient replica = primary.connect()) {
                replica.send(FOLLOW + FOLLOW);
                awaitTrue(() -> !primary.info("connected_slaves").equals("0"));
            }
            awaitTrue(() -> primary.info("connected_slaves").equals("0"));
        }
    }

    @Test
    void aReplicaThatComesAgainCountsOnce() throws IOException {
        try (Node primary = new Node(directory, "primary");
                TestClient before = primary.connect();
                TestClient after = primary.connect()) {
            before.send(FOLLOW);
            awaitTrue(() -> primary.info("connected_slaves").equals("1"));
            after.send(FOLLOW);
            before.bytesToTheEnd();
            assertThat(primary.info("connected_slaves")).isEqualTo("1");
        }
    }

    @Test
    void aSilentReplicaIsDisconnected() throws IOException {
        try (Node primary = new Node(directory, "primary", "repl-timeout 1");
                TestClient replica = primary.connect()) {
            replica.send(FOLLOW);
            replica.bytesToTheEnd();
            awaitTrue(() -> primary.info("connected_slaves").equals("0"));
        }
    }

    @Large
    @Test
    void aSilentPrimaryIsGivenUpAfterReplTimeout() throws IOException {
        try (Node primary = new Node(directory, "primary", "repl-ping-replica-period 600");
                Node replica = new Node(directory, "replica", "repl-timeout 1")) {
            replica.follow(primary);
            awaitTrue(replica::isLinked);
            long continued = Long.parseLong(primary.info("sync_partial_ok"));

            awaitTrue(() -> Long.parseLong(primary.info("sync_partial_ok")) > continued);
        }
    }

    @Test
    void anUnfinishedCopyOfALostPrimaryCanBeAbandoned() throws Exception {
        try (ServerSocket fake = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
                Node replica = new Node(directory, "replica")) {
            replica.ask("replicaof 127.0.0.1 " + fake.getLocalPort());
            try (Socket link = acceptLink(fake)) {
                link.getOutputStream().write(startOfCopy());
                awaitTrue(() -> replica.ask("get a").startsWith("-LOADING"));
                assertThat(replica.info("loading")).isEqualTo("1");
            }
            assertThat(replica.ask("replicaof no one")).isEqualTo("+OK");
            assertThat(replica.info("loading")).isEqualTo("0");
            assertThat(replica.ask("set a 1")).isEqualTo("+OK");
        }
    }

    /** Accepts the replica's link. The replica also opens a connection for published messages, which is ignored. */
    private static Socket acceptLink(ServerSocket fake) throws IOException {
        while (true) {
            Socket next = fake.accept();
            StringBuilder request = new StringBuilder();
            for (int c = 0; c >= 0 && request.indexOf("FOLLOW") < 0 && request.indexOf("MESSAGES") < 0; ) {
                c = next.getInputStream().read();
                request.append((char) c);
                if (request.toString().endsWith("formats\r\n")) {
                    next.getOutputStream().write("+6\r\n".getBytes(StandardCharsets.US_ASCII));
                }
            }
            if (request.indexOf("FOLLOW") >= 0) {
                return next;
            }
            next.close();
        }
    }

    /** Returns a START message as docs/format/replication.md describes it. */
    private static byte[] startOfCopy() {
        ByteBuffer message = ByteBuffer.allocate(24 + 72).order(ByteOrder.LITTLE_ENDIAN);
        message.position(24);
        for (long field : new long[] {2, 1, 1, 0, 5, 1, 1, 1, 0}) {
            message.putLong(field);
        }
        CRC32C checksum = new CRC32C();
        checksum.update(message.array(), 24, 72);
        return message.putInt(0, 1)
                .putInt(4, (int) checksum.getValue())
                .putLong(8, 72)
                .putLong(16, 1)
                .array();
    }
}
