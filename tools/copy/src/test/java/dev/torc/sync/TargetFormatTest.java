package dev.torc.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.peers.RedisServer;
import dev.torc.topology.Node;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TargetFormatTest {
    /** A set as Redis 8.6 dumps it. */
    private static final String SET = "140d0d0000000200816102816202ff0d00c19a3e74b389481d";

    private static final String STREAM =
            "1a0110000000000000000100000000000000011d1d0000000a0001010001010181660200010201000100018176"
                    + "020401ff010101010100000100406440640000000d007d385660a1119e73";
    private static final String STRING = "0004746578740d00de5aafdecd00d2f1";

    @Test
    void dumpsOfNewerServersLoadInOlderOnes(@TempDir Path directory) throws IOException {
        try (RedisServer redis = RedisServer.start(directory, "--save", "");
                NodeClient client = new NodeAccess(null, null)
                        .connect(new Node("target", 1, "127.0.0.1", redis.port(), 0, "", ""))) {
            TargetFormat format = TargetFormat.of(client);
            for (String payload : new String[] {SET, STREAM, STRING}) {
                byte[] original = HexFormat.of().parseHex(payload);
                byte[] name = Target.ascii(payload.substring(0, 2));
                client.send(Target.ascii("RESTORE"), name, Target.ascii("0"), original);
                assertThat(client.receive().isError()).as(payload).isTrue();
                client.send(Target.ascii("RESTORE"), name, Target.ascii("0"), format.of(original));
                assertThat(client.receive().text()).isEqualTo("OK");
            }
            assertThat(redis.list("SMEMBERS", SET.substring(0, 2))).containsExactlyInAnyOrder("a", "b");
            assertThat(redis.text("XRANGE", STREAM.substring(0, 2), "-", "+")).isEqualTo("[[1-1, [f, v]]]");
            assertThat(redis.text("GET", STRING.substring(0, 2))).isEqualTo("text");
        }
    }
}
