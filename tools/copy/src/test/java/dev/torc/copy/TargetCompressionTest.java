package dev.torc.copy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.nodes.Cluster;
import dev.torc.peers.FakeServer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TargetCompressionTest {
    private static FakeServer withInfo(String info) throws IOException {
        return new FakeServer().answer(words -> switch (words.getFirst()) {
            case "INFO" -> "$" + info.length() + "\r\n" + info + "\r\n";
            case "CLUSTER" -> "-ERR This instance has cluster support disabled\r\n";
            default -> "+OK\r\n";
        });
    }

    private static List<String> prepareThroughProxy(FakeServer node) throws IOException {
        List<String> messages = new ArrayList<>();
        try (FakeServer proxy =
                withInfo("torc_role:proxy\r\nshard0:primary=127.0.0.1:" + node.port() + ",replicas=1\r\n")) {
            TargetCompression.prepare(Cluster.at("127.0.0.1:" + proxy.port()), 5_000, messages::add);
        }
        return messages;
    }

    @Test
    void compressionIsTurnedOnBehindAProxy() throws IOException {
        try (FakeServer node = withInfo("torc_version:1.2.0\r\nmaxmemory:1000\r\n")) {
            assertThat(prepareThroughProxy(node))
                    .singleElement()
                    .asString()
                    .endsWith("Turned compression on at 127.0.0.1:" + node.port());
        }
    }

    @Test
    void nodesThatRefuseTheProxysUserAreReported() throws IOException {
        try (FakeServer node = new FakeServer().answer(_ -> "-NOAUTH Authentication required.\r\n")) {
            assertThat(prepareThroughProxy(node))
                    .singleElement()
                    .asString()
                    .contains("torc cluster config set compression yes");
        }
    }
}
