package dev.torc.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.transport.peer.PeerTls;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.FutureTask;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ClientSocketsTest {
    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void closingDoesNotAwaitASilentTlsPeer() throws Exception {
        SSLSocketFactory tls = TestCertificates.shared().client("server").getSocketFactory();
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            FutureTask<Socket> accepted = new FutureTask<>(() -> {
                Socket server = tls.createSocket(listener.accept(), null, true);
                server.getOutputStream().write('+');
                return server;
            });
            Thread.ofPlatform().start(accepted);

            try (Socket client =
                    ClientSockets.link("127.0.0.1", listener.getLocalPort(), tls, PeerTls.NONE, 0, Integer.MAX_VALUE)) {
                assertThat(client.getInputStream().read()).isEqualTo('+');
                client.getOutputStream().write('!');
            }

            try (Socket server = accepted.get()) {
                assertThat(server.getInputStream().readAllBytes()).containsExactly('!');
            }
        }
    }
}
