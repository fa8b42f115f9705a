package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import dev.torc.protocol.client.RespClient;
import dev.torc.transport.ClientSockets;
import dev.torc.transport.TestCertificates;
import dev.torc.transport.TlsConfig;
import dev.torc.transport.peer.PeerTls;
import dev.torc.transport.peer.PeerTlsMode;
import dev.torc.transport.tls.TlsClient;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Clients with TLS get an answer while a script holds up their event loops, and can stop it. */
@Large
@Timeout(120)
class BusyTlsTest {
    private static final int TIMEOUT_MS = 60_000;

    private final int port = FreePort.find();
    private final SSLSocketFactory tls;
    private final String[] settings;

    BusyTlsTest() throws IOException {
        TestCertificates.Identity identity = TestCertificates.shared().get("server");
        settings = new String[] {
            "busy-reply-threshold 50",
            "tls-port " + port,
            "tls-cert-file " + identity.certificateFile(),
            "tls-key-file " + identity.keyFile(),
            "tls-auth-clients no"
        };
        tls = TlsClient.sockets(TlsConfig.of(identity.certificateFile(), identity.keyFile())
                .withClients(
                        TlsConfig.ClientCertificates.NO,
                        TestCertificates.shared().get("ca").certificateFile()));
    }

    private RespClient connect() throws IOException {
        Socket socket = ClientSockets.connect("127.0.0.1", port, tls, TIMEOUT_MS, TIMEOUT_MS);
        return new RespClient(socket.getInputStream(), socket.getOutputStream(), socket);
    }

    private static String ask(RespClient client, String... words) throws IOException {
        client.send(words);
        return client.receive().text();
    }

    @Test
    void aPeerConnectsWhileAScriptHoldsUpTheLoops() throws IOException {
        try (RunningServer server = new RunningServer("busy-reply-threshold 50", "event-loops 1");
                RespConnection runner = new RespConnection("127.0.0.1", server.port());
                RespConnection watcher = new RespConnection("127.0.0.1", server.port())) {
            server.server().transport().tls().admitPeers(PeerTls.of("a"), TlsConfig.Library.AUTO);
            runner.send("EVAL \"while true do end\" 0\r\n");
            await().until(() -> watcher.call("PING").text().startsWith("BUSY"));
            PeerTls peers = PeerTls.of("a").in(PeerTlsMode.REQUIRE);
            Socket socket = ClientSockets.connect("127.0.0.1", server.port(), null, peers, TIMEOUT_MS, TIMEOUT_MS);
            try (RespClient peer = new RespClient(socket.getInputStream(), socket.getOutputStream(), socket)) {
                assertThat(ask(peer, "SCRIPT", "KILL")).isEqualTo("OK");
                assertThat(runner.read().text()).contains("Script killed");
                assertThat(ask(peer, "PING")).isEqualTo("PONG");
            }
        }
    }

    @Test
    void aScriptWithoutEndCanBeKilledThroughTls() throws IOException {
        try (RunningServer _ = new RunningServer(settings);
                RespClient runner = connect()) {
            List<RespClient> clients = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                clients.add(connect());
                assertThat(ask(clients.getLast(), "SET", "key" + i, "value")).isEqualTo("OK");
            }
            for (int round = 0; round < 3; round++) {
                runner.send("EVAL", "redis.call('get', 'a') while true do end", "0");
                runner.flush();
                String large = "x".repeat(100_000); // more than one record
                for (RespClient client : clients) {
                    String reply;
                    do {
                        reply = ask(client, "PING");
                    } while (reply.equals("PONG")); // it has not run for long enough
                    assertThat(reply).startsWith("BUSY ");
                    assertThat(ask(client, "GET", "key1")).startsWith("BUSY ");
                }
                clients.getFirst().send("SET", "large", large);
                clients.getFirst().flush();
                try (RespClient late = connect()) {
                    assertThat(ask(late, "PING")).startsWith("BUSY ");
                    assertThat(ask(late, "SCRIPT", "KILL")).isEqualTo("OK");
                }
                assertThat(runner.receive().text()).contains("Script killed by user with SCRIPT KILL");
                assertThat(clients.getFirst().receive().text()).matches("OK|BUSY .*");
                for (int i = 0; i < clients.size(); i++) {
                    assertThat(ask(clients.get(i), "GET", "key" + i)).isEqualTo("value");
                }
            }
            for (RespClient client : clients) {
                client.close();
            }
        }
    }
}
