package dev.torc.coordination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.peers.Forwarder;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.topology.Coordination;
import dev.torc.topology.Coordination.Change;
import dev.torc.topology.Coordination.Outcome;
import dev.torc.transport.MountedSecret;
import dev.torc.transport.TestCertificates;
import dev.torc.transport.TlsConfig;
import dev.torc.transport.TlsPolicy;
import dev.torc.transport.tls.TlsClient;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.apache.zookeeper.KeeperException;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests of what only ZooKeeper has. {@link ZooKeeperContract} tests the rest. */
@Large
class ZooKeeperCoordinationTest {
    private static Ensemble ensemble;

    @BeforeAll
    static void start(@TempDir Path directory) {
        ensemble = new Ensemble(1, directory, null);
    }

    @AfterAll
    static void stop() {
        ensemble.close();
    }

    @Test
    void clientsWithoutThePasswordAreRefused() {
        try (ZooKeeperCoordination client = connect("guarded", "secret")) {
            assertThat(Blocking.commit(client, Blocking.create("/a", "1"))).isEqualTo(Outcome.DONE);
        }
        try (ZooKeeperCoordination again = connect("guarded", "secret");
                ZooKeeperCoordination other = connect("unguarded", null);
                ZooKeeperCoordination stranger =
                        new ZooKeeperCoordination(settings("guarded", "guess"), Runnable::run)) {
            assertThat(Blocking.read(again, "/a")).isEqualTo("1");
            assertThat(Blocking.read(other, "/a")).isNull();
            Awaitility.await()
                    .untilAsserted(() -> assertThat(stranger.problem())
                            .isEqualTo("ZooKeeper refuses the password for /torc/guarded"
                                    + " (expected: the cluster's current one)"));
            assertThat(Blocking.commit(stranger, Blocking.create("/b", ""))).isEqualTo(Outcome.UNAVAILABLE);
        }
    }

    @Test
    void aCommitHasLimits() {
        try (ZooKeeperCoordination client = connect("limits", null)) {
            int most = ZooKeeperCoordination.MAX_COMMIT_BYTES;
            assertThat(Blocking.commit(client, new Change.Create("/large", new byte[most])))
                    .isEqualTo(Outcome.DONE);
            assertThat(Blocking.read(client, "/large")).hasSize(most);
            assertThatThrownBy(() -> Blocking.commit(client, new Change.Put("/large", new byte[most + 1], 0)))
                    .hasMessage("values of 819201 bytes for /large (expected: at most 819200 in one commit)");

            List<Change> many = new ArrayList<>();
            for (int i = 0; i < ZooKeeperCoordination.MAX_CHANGES; i++) {
                many.add(Blocking.create(
                        "/child-with-a-name-of-some-length-" + i,
                        "x".repeat(most / ZooKeeperCoordination.MAX_CHANGES)));
            }
            assertThat(Blocking.commit(client, many.toArray(Change[]::new))).isEqualTo(Outcome.DONE);
            many.add(Blocking.create("/one-more", ""));
            assertThatThrownBy(() -> Blocking.commit(client, many.toArray(Change[]::new)))
                    .hasMessage("1101 changes (expected: 1 to 1100)");
        }
    }

    @Test
    void requestsInFlightAreBounded() {
        try (ExecutorService owner = Executors.newSingleThreadExecutor();
                ZooKeeperCoordination client = Blocking.connect(settings("bounded", null), owner)) {
            // Requests are in flight until the owner takes their answers, however fast the server is.
            CompletableFuture<Void> sent = new CompletableFuture<Void>().orTimeout(60, TimeUnit.SECONDS);
            owner.execute(sent::join);
            List<Outcome> outcomes = Collections.synchronizedList(new ArrayList<>());
            int requests = 40;
            for (int i = 0; i < requests; i++) {
                Change large = new Change.Create("/" + i, new byte[ZooKeeperCoordination.MAX_COMMIT_BYTES]);
                client.commit(List.of(large), outcomes::add);
            }
            sent.complete(null);
            Awaitility.await().until(() -> outcomes.size() == requests);
            assertThat(outcomes).contains(Outcome.DONE, Outcome.UNAVAILABLE).doesNotContain(Outcome.UNKNOWN);
            assertThat(Blocking.commit(client, Blocking.create("/after", ""))).isEqualTo(Outcome.DONE);
        }
    }

    @Test
    void aPathCanBeWatchedAgain() {
        try (ZooKeeperCoordination client = connect("watched", null)) {
            client.watch("/a", () -> {}).close();
            AtomicInteger notices = new AtomicInteger();
            Coordination.Watch watch = client.watch("/a", notices::incrementAndGet);
            Awaitility.await().until(() -> notices.get() > 0);
            int before = notices.get();
            Blocking.commit(client, Blocking.create("/a", ""));
            Awaitility.await().until(() -> notices.get() > before);
            watch.close();
            watch.close(); // closing it again is harmless
        }
    }

    @Test
    void unreachableServersAreNamed() {
        String nobody = "127.0.0.1:" + FreePort.find();
        try (ZooKeeperCoordination client =
                new ZooKeeperCoordination(CoordinationSettings.open(nobody, "shop"), Runnable::run)) {
            assertThat(Blocking.commit(client, Blocking.create("/a", ""))).isEqualTo(Outcome.UNAVAILABLE);
            Awaitility.await()
                    .untilAsserted(
                            () -> assertThat(client.problem()).isEqualTo("ZooKeeper does not answer at " + nobody));
        }
    }

    /**
     * ZooKeeper's client would keep the request until it is connected again, and a session that has lost its server
     * never is.
     */
    @Test
    void requestsEndIfTheSessionLosesItsServerAtOnce() throws Exception {
        int port = Integer.parseInt(ensemble.servers().replaceAll(".*:", ""));
        try (Forwarder proxy = new Forwarder(port).cutAfterFirstReply()) {
            CoordinationSettings settings = CoordinationSettings.open(proxy.address(), "broken");
            ZooKeeperSession session =
                    new ZooKeeperSession(settings, new ServerList(settings.addresses()).next(), path -> {});
            session.awaitEnd();
            assertThat(CompletableFuture.supplyAsync(() -> prepare(session)))
                    .succeedsWithin(60, TimeUnit.SECONDS)
                    .isEqualTo("ConnectionLossException");
            session.close();
        }
    }

    private static String prepare(ZooKeeperSession session) {
        try {
            session.prepare("/torc/broken");
            return "done";
        } catch (KeeperException | InterruptedException e) {
            return e.getClass().getSimpleName();
        }
    }

    /** With {@code -Dtorc.tls.servers=3}, connections between servers are encrypted, too. That takes ten seconds. */
    @Test
    void allConnectionsCanBeEncrypted(@TempDir Path directory) throws IOException {
        TestCertificates.Identity server = TestCertificates.shared().get("server");
        Path keys = Files.writeString(
                directory.resolve("server.pem"),
                Files.readString(server.keyFile()) + Files.readString(server.certificateFile()));
        Path trusted = Files.copy(TestCertificates.shared().get("ca").certificateFile(), directory.resolve("ca.crt"));
        TlsFiles tls = TlsFiles.of(keys, trusted, () -> TlsPolicy.DEFAULT);

        try (Ensemble secure = new Ensemble(Integer.getInteger("torc.tls.servers", 1), directory, tls);
                ZooKeeperCoordination client = Blocking.connect(
                        new CoordinationSettings(secure.servers(), "shop", "secret", tls, Blocking.SESSION_MILLIS),
                        Runnable::run);
                ZooKeeperCoordination plain =
                        new ZooKeeperCoordination(CoordinationSettings.open(secure.servers(), "shop"), Runnable::run)) {
            assertThat(Blocking.commit(client, Blocking.create("/a", "1"))).isEqualTo(Outcome.DONE);
            assertThat(Blocking.read(client, "/a")).isEqualTo("1");
            Awaitility.await().until(() -> plain.problem() != null);
        }
    }

    @Test
    void aRenewedCertificateIsShownWithoutARestart(@TempDir Path directory) throws Exception {
        TestCertificates all = TestCertificates.shared();
        Path keys = directory.resolve("server.pem");
        write(all.get("server"), keys);
        TlsFiles tls = TlsFiles.of(
                keys,
                Files.copy(all.get("ca").certificateFile(), directory.resolve("ca.crt")),
                () -> TlsPolicy.DEFAULT);
        try (Ensemble secure = new Ensemble(1, directory, tls)) {
            Awaitility.await()
                    .until(() -> shown(secure).equals(all.get("server").certificate()));
            write(all.get("renewed"), keys);
            Awaitility.await()
                    .atMost(60, TimeUnit.SECONDS)
                    .until(() -> shown(secure).equals(all.get("renewed").certificate()));
        }
    }

    @Test
    void aManagerWhoseCertificateLacksItsNameIsNotUsed(@TempDir Path directory) throws Exception {
        TestCertificates.Identity nameless = TestCertificates.shared().get("ca");
        Path keys = directory.resolve("server.pem");
        write(nameless, keys);
        TlsFiles tls = TlsFiles.of(keys, nameless.certificateFile(), () -> TlsPolicy.DEFAULT);
        try (Ensemble secure = new Ensemble(1, directory, tls)) {
            Awaitility.await()
                    .atMost(60, TimeUnit.SECONDS)
                    .until(() -> shown(secure).equals(nameless.certificate()));
            try (ZooKeeperCoordination client = new ZooKeeperCoordination(
                    new CoordinationSettings(secure.servers(), "shop", "secret", tls, Blocking.SESSION_MILLIS),
                    Runnable::run)) {
                Awaitility.await().atMost(60, TimeUnit.SECONDS).until(() -> client.problem() != null);
                assertThat(Blocking.commit(client, Blocking.create("/a", "1"))).isEqualTo(Outcome.UNAVAILABLE);
            }
        }
    }

    @Test
    void theCertificateOfTheClustersFounderDoesNotReplaceThePassword(@TempDir Path directory) throws Exception {
        MountedSecret secret = new MountedSecret(directory.resolve("tls"), "server", "ca");
        TlsFiles tls = TlsFiles.of(directory.resolve("tls"), secret.authority(), () -> TlsPolicy.DEFAULT);
        try (Ensemble secure = new Ensemble(1, directory, tls);
                ZooKeeperCoordination founder = Blocking.connect(
                        new CoordinationSettings(secure.servers(), "shop", "secret", tls, Blocking.SESSION_MILLIS),
                        Runnable::run);
                ZooKeeperCoordination stranger = new ZooKeeperCoordination(
                        new CoordinationSettings(secure.servers(), "shop", "guess", tls, Blocking.SESSION_MILLIS),
                        Runnable::run)) {
            assertThat(Blocking.commit(founder, Blocking.create("/a", "1"))).isEqualTo(Outcome.DONE);
            ServerCensus census = new ServerCensus(
                    new CoordinationSettings(secure.servers(), "shop", null, tls, Blocking.SESSION_MILLIS));
            Awaitility.await("a census needs no password").until(census::missing, List::isEmpty);

            Awaitility.await()
                    .atMost(60, TimeUnit.SECONDS)
                    .untilAsserted(() -> assertThat(stranger.problem()).startsWith("ZooKeeper refuses the password"));
        }
    }

    /** With {@code -Dtorc.tls.servers=2}, a server that returns needs the other one's new certificate, too. */
    @Test
    void aSwappedSecretIsTakenUpWithItsAuthority(@TempDir Path directory) throws Exception {
        MountedSecret secret = new MountedSecret(directory.resolve("tls"), "server", "ca");
        TlsFiles tls = TlsFiles.of(directory.resolve("tls"), secret.authority(), () -> TlsPolicy.DEFAULT);
        int servers = Integer.getInteger("torc.tls.servers", 1);
        try (Ensemble secure = new Ensemble(servers, directory, tls)) {
            CoordinationSettings settings =
                    new CoordinationSettings(secure.servers(), "shop", "secret", tls, Blocking.SESSION_MILLIS);
            try (ZooKeeperCoordination before = Blocking.connect(settings, Runnable::run)) {
                secret.update("of another ca", "another ca");
                Certificate renewed =
                        TestCertificates.shared().get("of another ca").certificate();
                Awaitility.await()
                        .atMost(60, TimeUnit.SECONDS)
                        .until(() -> shown(secure).equals(renewed));
                assertThat(Blocking.commit(before, Blocking.create("/a", "1"))).isEqualTo(Outcome.DONE);
            }
            if (servers > 1) {
                secure.stop(servers);
                secure.start(servers);
            }
            try (ZooKeeperCoordination after = Blocking.connect(settings, Runnable::run)) {
                assertThat(Blocking.read(after, "/a")).isEqualTo("1");
            }

            assertThat(isAnswered(secure, "of another ca", directory)).isTrue();
            assertThat(isAnswered(secure, "client", directory))
                    .as("of the former authority")
                    .isFalse();
            assertThat(isAnswered(secure, null, directory))
                    .as("without a certificate")
                    .isFalse();
        }
    }

    /** Whether the server answers a client that trusts it and shows this certificate. */
    private static boolean isAnswered(Ensemble ensemble, @Nullable String name, Path directory) throws IOException {
        Path keys = Path.of("");
        if (name != null) {
            keys = directory.resolve("client.pem");
            write(TestCertificates.shared().get(name), keys);
        }
        TlsConfig shown =
                TlsConfig.ofKeys(keys).withClients(TlsConfig.ClientCertificates.NO, directory.resolve("tls/ca.crt"));
        SSLSocketFactory sockets = TlsClient.sockets(shown);
        Managers.Address address = ensemble.managers().get(1);
        try (Socket socket = sockets.createSocket(address.host(), address.clientPort())) {
            socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
            return socket.getInputStream().read() >= 0;
        } catch (IOException refused) {
            return false;
        }
    }

    private static void write(TestCertificates.Identity identity, Path file) throws IOException {
        Path draft = file.resolveSibling("draft");
        Files.writeString(draft, Files.readString(identity.keyFile()) + Files.readString(identity.certificateFile()));
        Files.move(draft, file, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Returns the certificate that clients see. */
    private static Certificate shown(Ensemble ensemble) throws Exception {
        List<Certificate> seen = new ArrayList<>();
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                null,
                new TrustManager[] {
                    new X509ExtendedTrustManager() {
                        @Override
                        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

                        @Override
                        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {
                            seen.add(chain[0]);
                        }

                        @Override
                        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

                        @Override
                        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

                        @Override
                        public void checkClientTrusted(X509Certificate[] chain, String type) {}

                        @Override
                        public void checkServerTrusted(X509Certificate[] chain, String type) {}

                        @Override
                        public X509Certificate[] getAcceptedIssuers() {
                            return new X509Certificate[0];
                        }
                    }
                },
                null);
        Managers.Address address = ensemble.managers().get(1);
        try (SSLSocket socket =
                (SSLSocket) context.getSocketFactory().createSocket(address.host(), address.clientPort())) {
            socket.startHandshake();
        } catch (SSLException e) {
            // The server also asks the client for a certificate, which this test does not have.
        }
        return seen.getFirst();
    }

    @Test
    void unusableCertificatesAreNamed(@TempDir Path directory) throws IOException {
        Path empty = Files.createFile(directory.resolve("empty.crt"));

        assertThatThrownBy(() -> TlsFiles.of(empty, empty, () -> TlsPolicy.DEFAULT))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("empty.crt (expected: PEM, a certificate and its key)");
    }

    private static ZooKeeperCoordination connect(String cluster, @Nullable String password) {
        return Blocking.connect(settings(cluster, password), Runnable::run);
    }

    private static CoordinationSettings settings(String cluster, @Nullable String password) {
        return new CoordinationSettings(ensemble.servers(), cluster, password, null, Blocking.SESSION_MILLIS);
    }
}
