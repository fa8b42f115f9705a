package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.transport.TestCertificates;
import dev.torc.transport.tls.TlsClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Asks for notices of maintenance, and reads them. */
public final class Notices {
    private Notices() {}

    /** Switches a client to RESP3, and its notices on. */
    public static TestClient listening(TestClient client) throws IOException {
        client.send("client reply skip\r\nhello 3\r\n");
        assertThat(client.ask("client maint_notifications on moving-endpoint-type internal-ip"))
                .isEqualTo("+OK");
        return client;
    }

    /** Returns the lines of redis.conf that open a port for TLS, and more lines. */
    public static String[] tlsLines(int port, String... more) throws IOException {
        TestCertificates.Identity server = TestCertificates.shared().get("server");
        List<String> lines = new ArrayList<>(List.of(
                "tls-cert-file " + server.certificateFile(),
                "tls-key-file " + server.keyFile(),
                "tls-ca-cert-file " + TestCertificates.shared().get("ca").certificateFile(),
                "tls-auth-clients no",
                "tls-port " + port));
        lines.addAll(List.of(more));
        return lines.toArray(String[]::new);
    }

    /** Connects to a port that {@link #tlsLines} has opened. */
    public static TestClient overTls(int port) throws IOException {
        return new TestClient(
                port,
                TlsClient.trusting(TestCertificates.shared().get("ca").certificateFile())
                        .getSocketFactory());
    }

    /** Reads a push, and returns its items with blanks between them. Arrays stand in brackets. */
    public static String notice(TestClient client) throws IOException {
        String head = client.reply();
        assertThat(head).startsWith(">");
        return items(client, head);
    }

    private static String items(TestClient client, String head) throws IOException {
        List<String> items = new ArrayList<>();
        for (int i = Integer.parseInt(head.substring(1)); i > 0; i--) {
            String item = client.reply();
            items.add(item.startsWith("*") ? "[" + items(client, item) + "]" : item);
        }
        return String.join(" ", items);
    }
}
