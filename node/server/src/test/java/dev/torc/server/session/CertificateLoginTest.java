package dev.torc.server.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.feature.users.RefusalLog;
import dev.torc.commands.feature.users.Users;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import dev.torc.server.RunningServer;
import dev.torc.server.TestClient;
import dev.torc.server.TorcServer;
import dev.torc.transport.OpensslProgram;
import dev.torc.transport.TestCertificates;
import dev.torc.transport.tls.TlsClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocketFactory;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code tls-auth-clients-user}, compared with Redis and Valkey. */
@Timeout(180)
@Large
class CertificateLoginTest {
    /** Options of {@code openssl req}. */
    private static final List<String> SUBJECTS = List.of(
            "-subj /CN=alice",
            "-subj /CN=Alice",
            "-subj /CN=disabled",
            "-subj /CN=default",
            "-subj /O=shop/CN=alice/CN=bob",
            "-subj /O=CN\\=alice",
            "-subj /CN=a,b",
            "-subj /CN=nobody -addext subjectAltName=DNS:alice,URI:urn:disabled,URI:urn:x,URI:urn:bob",
            "-subj /CN=alice -addext subjectAltName=URI:urn:x,URI:urn:y");

    private static final List<String> USERS = List.of(
            "alice on >secret +@all",
            "bob on +@all",
            "a,b on +@all",
            "urn:bob on +@all",
            "disabled off +@all",
            "urn:disabled off +@all");

    private final TestCertificates certificates = TestCertificates.shared();
    private final int port = FreePort.find();

    @TempDir
    private Path folder;

    CertificateLoginTest() throws IOException {}

    private Map<String, Object> settings(int tlsPort, String field) {
        return Map.of(
                "tls-port",
                tlsPort,
                "tls-cert-file",
                certificates.get("server").certificateFile(),
                "tls-key-file",
                certificates.get("server").keyFile(),
                "tls-ca-cert-file",
                certificates.get("ca").certificateFile(),
                "tls-auth-clients",
                "optional",
                "tls-auth-clients-user",
                field);
    }

    private String[] lines(String field, String... more) {
        return Stream.concat(
                        settings(port, field).entrySet().stream().map(pair -> pair.getKey() + " " + pair.getValue()),
                        Stream.of(more))
                .toArray(String[]::new);
    }

    private TestClient connect(String certificate) throws IOException {
        return new TestClient(port, certificates.client(certificate).getSocketFactory());
    }

    @ParameterizedTest
    @CsvSource({"redis, cn, java", "valkey, CN, boringssl", "valkey, uri, java", "redis, off, java"})
    void clientsBecomeTheSameUsersAsThere(String peer, String field, String library) throws IOException {
        int peerPort = FreePort.find();
        String[] arguments = settings(peerPort, field).entrySet().stream()
                .flatMap(pair -> Stream.of("--" + pair.getKey(), pair.getValue().toString()))
                .toArray(String[]::new);
        OpensslProgram openssl = new OpensslProgram(folder);
        List<SSLSocketFactory> clients =
                new ArrayList<>(List.of(certificates.client(null).getSocketFactory()));
        for (String subject : SUBJECTS) {
            clients.add(TlsClient.sockets(openssl.certificate(
                    "c" + clients.size(), "-newkey ec -pkeyopt ec_paramgen_curve:P-256 " + subject)));
        }
        try (RedisServer other = peer.equals("redis")
                        ? RedisServer.startNewer(folder, arguments)
                        : RedisServer.startValkey(folder, arguments);
                RunningServer torc = new RunningServer(lines(field, "tls-library " + library))) {
            List<String> expected = story(other.port(), peerPort, clients);
            assertThat(story(torc.server().port(), port, clients)).isEqualTo(expected);
        }
    }

    /** Returns who each client is, what ACL LOG says of it, and who it is after RESET. */
    private static List<String> story(int plainPort, int tlsPort, List<SSLSocketFactory> clients) throws IOException {
        List<String> story = new ArrayList<>();
        try (TestClient admin = new TestClient(plainPort)) {
            for (String user : USERS) {
                assertThat(admin.ask("acl setuser " + user)).isEqualTo("+OK");
            }
            assertThat(admin.ask("config set requirepass other")).isEqualTo("+OK");
            assertThat(admin.ask("auth other")).isEqualTo("+OK");
            for (SSLSocketFactory sockets : clients) {
                story.add(admin.info("acl_access_denied_tls_cert"));
                try (TestClient client = new TestClient(tlsPort, sockets)) {
                    story.add(client.ask("acl whoami") + ", " + takeRefusal(admin) + ", " + client.ask("reset") + ", "
                            + client.ask("acl whoami"));
                }
            }
        }
        return story;
    }

    /** Returns the newest entry of ACL LOG up to its user, and clears the log. */
    private static List<String> takeRefusal(TestClient admin) throws IOException {
        List<String> entry = new ArrayList<>();
        if (admin.ask("acl log 1").equals("*1")) {
            for (int left = Integer.parseInt(admin.reply().substring(1)); left > 0; left--) {
                entry.add(admin.reply());
            }
        }
        admin.ask("acl log reset");
        return entry.subList(0, Math.min(10, entry.size()));
    }

    @Test
    void aUsersLimitOfConnectionsHolds() throws IOException {
        try (RunningServer torc =
                        new RunningServer(lines("CN", "requirepass other", "user client on +@all max-connections=1"));
                TestClient first = connect("client")) {
            assertThat(first.ask("acl whoami")).isEqualTo("client");
            try (TestClient second = connect("client")) {
                assertThat(second.ask("acl whoami")).startsWith("-NOAUTH");
            }
            assertThat(Users.of(torc.server().state()).log().newest(9))
                    .extracting(RefusalLog.Entry::reason)
                    .containsExactly("tls-cert");
        }
    }

    @Test
    void aNodeThatDoesNotKnowItsUsersYetLogsClientsInWhenItDoes() throws Exception {
        try (TorcServer torc = RunningServer.create(folder, TorcServer.Surroundings.none(), lines("CN"))) {
            Users users = Users.of(torc.state());
            users.gate().shut();
            torc.start();
            try (TestClient early = connect("client")) {
                early.send("acl whoami\r\n");
                Awaitility.await()
                        .forever()
                        .until(() -> torc.state().clients().all().stream().anyMatch(Client::isStopped));

                users.set("client", List.of("on", "+@all"));
                users.gate().open();

                assertThat(early.reply()).isEqualTo("client");
            }
        }
    }

    @Test
    void aClientThatComesDuringAScriptCanKillIt() throws IOException {
        try (RunningServer _ = new RunningServer(lines(
                        "CN",
                        "event-loops 1",
                        "busy-reply-threshold 50",
                        "requirepass other",
                        "user client on +@all ~*"));
                TestClient runner = connect("client");
                TestClient watcher = connect("client")) {
            runner.send("eval \"while true do end\" 0\r\n");
            Awaitility.await().forever().until(() -> watcher.ask("ping").startsWith("-BUSY"));
            try (TestClient late = connect("client")) {
                assertThat(late.ask("script kill")).isEqualTo("+OK");
            }
            assertThat(runner.reply()).contains("Script killed");
        }
    }
}
