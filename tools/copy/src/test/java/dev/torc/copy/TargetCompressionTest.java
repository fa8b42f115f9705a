package dev.torc.copy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.nodes.Cluster;
import dev.torc.peers.FakeServer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TargetCompressionTest {
    private static String prepareThroughProxy(String reply) throws IOException {
        String info = "torc_version:1.2.0\r\ntorc_role:proxy\r\nmaxmemory:1000\r\n";
        List<String> messages = new ArrayList<>();
        try (FakeServer proxy = new FakeServer().answer(words -> switch (words.getFirst()) {
            case "INFO" -> "$" + info.length() + "\r\n" + info + "\r\n";
            case "CLUSTER" -> "-ERR This instance has cluster support disabled\r\n";
            case "CONFIG" -> "-NOPERM\r\n";
            case "ENTRY" -> reply;
            default -> "+OK\r\n";
        })) {
            TargetCompression.prepare(Cluster.at("127.0.0.1:" + proxy.port()), 5_000, messages::add);
        }
        return String.join("\n", messages);
    }

    @Test
    void compressionIsTurnedOnBehindAProxy() throws IOException {
        assertThat(prepareThroughProxy("+OK\r\n")).contains("will compress");
    }

    @Test
    void nodesThatRefuseTheProxysUserAreReported() throws IOException {
        assertThat(prepareThroughProxy("-NOPERM\r\n")).contains("compression auto", "NOPERM");
    }
}
