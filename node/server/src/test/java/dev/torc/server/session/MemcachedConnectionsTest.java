package dev.torc.server.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.FreePort;
import dev.torc.server.RunningServer;
import dev.torc.server.TestClient;
import dev.torc.transport.ClientSockets;
import dev.torc.transport.TestCertificates;
import dev.torc.transport.TlsConfig;
import dev.torc.transport.tls.TlsClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.Socket;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The ways on which memcached's clients reach a server, and how long replies travel on them. */
@Timeout(120)
class MemcachedConnectionsTest {
    private static final int TIMEOUT_MS = 30_000;

    private final int port = FreePort.find();

    /** Asks for a missing key in words that both protocols know, and returns the reply. */
    private static String miss(InputStream in, OutputStream out) throws IOException {
        out.write("get none\r\n".getBytes(StandardCharsets.US_ASCII));
        return new BufferedReader(new InputStreamReader(in, StandardCharsets.US_ASCII)).readLine();
    }

    private static String miss(Path socket) throws IOException {
        try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            return miss(Channels.newInputStream(channel), Channels.newOutputStream(channel));
        }
    }

    private static String miss(int port, SSLSocketFactory tls) throws IOException {
        try (Socket socket = ClientSockets.connect("127.0.0.1", port, tls, TIMEOUT_MS, TIMEOUT_MS)) {
            return miss(socket.getInputStream(), socket.getOutputStream());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "netty"})
    void eachUnixSocketSpeaksItsProtocol(String transport, @TempDir Path directory) throws IOException {
        try (RunningServer _ = new RunningServer(
                "transport " + transport,
                "unixsocket " + directory + "/redis",
                "memcached-unixsocket " + directory + "//memcached")) {
            assertThat(miss(directory.resolve("memcached"))).isEqualTo("END");
            assertThat(miss(directory.resolve("redis"))).isEqualTo("$-1");
        }
    }

    @Test
    void eachTlsPortSpeaksItsProtocol() throws IOException {
        TestCertificates.Identity identity = TestCertificates.shared().get("server");
        SSLSocketFactory tls = TlsClient.sockets(TlsConfig.of(identity.certificateFile(), identity.keyFile())
                .withClients(
                        TlsConfig.ClientCertificates.NO,
                        TestCertificates.shared().get("ca").certificateFile()));
        try (RunningServer server = new RunningServer(
                        "memcached-tls-port " + port,
                        "tls-cert-file " + identity.certificateFile(),
                        "tls-key-file " + identity.keyFile(),
                        "tls-auth-clients no");
                TestClient control = server.connect()) {
            assertThat(miss(port, tls)).isEqualTo("END");
            int redisPort = FreePort.find();
            assertThat(control.ask("CONFIG SET tls-port " + redisPort)).isEqualTo("+OK");
            assertThat(miss(redisPort, tls)).isEqualTo("$-1");
            assertThat(miss(port, tls)).isEqualTo("END");
        }
    }

    @Test
    void slowReadersGetAllValuesOfOneLongRequest() throws IOException {
        int values = 40;
        int bytes = 1_000_000;
        List<Socket> slow = new ArrayList<>();
        try (RunningServer server = new RunningServer("memcached-port " + port, "network-memory 64mb");
                TestClient control = server.connect()) {
            StringBuilder request = new StringBuilder("get");
            for (int i = 0; i < values; i++) {
                control.ask("SETRANGE key" + i + " " + (bytes - 1) + " x");
                request.append(" none key").append(i);
            }
            request.append("\r\nget none none\r\n");
            for (int i = 0; i < 4; i++) {
                slow.add(ClientSockets.connect("127.0.0.1", port, null, TIMEOUT_MS, TIMEOUT_MS));
                slow.getLast().getOutputStream().write(request.toString().getBytes(StandardCharsets.US_ASCII));
            }
            for (Socket client : slow) {
                for (int i = 0; i < values; i++) {
                    expect(client, "VALUE key" + i + " 0 " + bytes + "\r\n");
                    client.getInputStream().skipNBytes(bytes - 1);
                    expect(client, "x\r\n");
                }
                expect(client, "END\r\nEND\r\n");
            }
        } finally {
            for (Socket client : slow) {
                client.close();
            }
        }
    }

    private static void expect(Socket client, String text) throws IOException {
        assertThat(client.getInputStream().readNBytes(text.length()))
                .asString(StandardCharsets.US_ASCII)
                .isEqualTo(text);
    }
}
