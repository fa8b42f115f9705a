package dev.torc.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.OnLinux;
import dev.torc.proxy.tenant.Tenants;
import dev.torc.server.RunningServer;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class BindTest {
    /** Reserved for documentation, so no machine has it. */
    private static final String MISSING = "2001:db8::1";

    @OnLinux
    @Test
    void everyAddressServesTheSamePortAndAnOptionalOneMayBeMissing() throws IOException {
        ProxySettings usual = TestProxy.settings(64L << 20, Tenants.open(), 0);
        ProxySettings settings = new ProxySettings(
                "127.0.0.1 -" + MISSING + " 127.0.0.2",
                -1,
                0,
                0,
                0,
                1,
                usual.memoryBytes(),
                null,
                null,
                usual.clients());
        try (RunningServer server = new RunningServer();
                ProxyServer proxy = TestProxy.start(settings, TestProxy.asking(server.port()))) {
            for (String host : List.of("127.0.0.1", "127.0.0.2")) {
                try (Socket socket = new Socket(host, proxy.port())) {
                    socket.getOutputStream().write("PING\r\n".getBytes(StandardCharsets.US_ASCII));
                    assertThat(socket.getInputStream().readNBytes(5)).asString().isEqualTo("+PONG");
                }
            }
        }
    }
}
