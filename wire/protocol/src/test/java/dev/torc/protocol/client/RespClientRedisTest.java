package dev.torc.protocol.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Large
class RespClientRedisTest {
    private static final int TIMEOUT_MS = 20_000;

    @TempDir
    private Path directory;

    private static RespClient connect(RedisServer redis) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), redis.port());
        socket.setSoTimeout(TIMEOUT_MS);
        return new RespClient(socket.getInputStream(), socket.getOutputStream(), socket);
    }

    @Test
    void speaksBothVersionsAndHearsOfChanges() throws IOException {
        try (RedisServer redis = RedisServer.start(directory);
                RespClient client = connect(redis)) {
            client.call("HSET", "h", "field", "1");
            assertThat(client.call("HGETALL", "h").type()).isEqualTo(RespType.ARRAY);

            RespValue hello = client.call("HELLO", "3");
            assertThat(hello.get("proto")).hasToString("3");
            assertThat(client.call("HGETALL", "h").type()).isEqualTo(RespType.MAP);
            assertThat(client.call("INFO", "server").text()).startsWith("# Server");

            client.call("CLIENT", "TRACKING", "ON");
            client.call("GET", "watched");
            redis.command("SET", "watched", "1");
            assertThat(client.next()).hasToString("[invalidate, [watched]]");
        }
    }

    @Test
    void authenticatesWithWhatItIsGiven() throws IOException {
        try (RedisServer redis = RedisServer.start(directory, "--user", "reader", "on", ">secret", "~*", "+get");
                RespClient client = connect(redis)) {
            assertThatThrownBy(() -> client.authenticate("reader", "wrong"))
                    .isInstanceOfSatisfying(
                            ErrorReplyException.class, e -> assertThat(e.code()).isEqualTo("WRONGPASS"));
            client.authenticate("reader", "secret");
            assertThat(client.call("GET", "a").isNull()).isTrue();
        }
    }
}
