package dev.torc.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.memory.Memory;
import dev.torc.peers.Forwarder;
import dev.torc.transport.TlsConfig.Library;
import dev.torc.transport.peer.PeerTls;
import dev.torc.transport.peer.PeerTlsMode;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Connections that a loop opens to other servers. */
@ParameterizedClass
@MethodSource("dev.torc.transport.TransportKind#available")
@Timeout(60)
class OutgoingTest {
    private final TransportKind kind;

    OutgoingTest(TransportKind kind) {
        this.kind = kind;
    }

    /** Sends one line and keeps what comes back. */
    private static final class Asking implements ConnectionHandler {
        private final NativeBytes output = new NativeBytes(1024);
        private final NativeBytes input = new NativeBytes(1024);
        private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();
        private volatile Connection connection;

        Asking(String line) {
            byte[] bytes = line.getBytes(StandardCharsets.US_ASCII);
            Memory.copy(bytes, 0, output.end(), bytes.length);
            output.added(bytes.length);
        }

        @Override
        public long readAddress() {
            return input.address();
        }

        @Override
        public int readCapacity() {
            return 1024;
        }

        @Override
        public void received(int bytes) {
            heard.add(Memory.toLatin1(input.address(), bytes));
        }

        @Override
        public boolean wantsTurn() {
            return false;
        }

        @Override
        public void turn() {}

        @Override
        public boolean wantsRead() {
            return true;
        }

        @Override
        public boolean wantsClose() {
            return false;
        }

        @Override
        public long outputAddress() {
            return output.address();
        }

        @Override
        public int outputLength() {
            return output.length();
        }

        @Override
        public void sent(int bytes) {
            output.take(bytes);
        }

        @Override
        public void flushed() {}

        @Override
        public void closed() {
            heard.add("closed");
        }
    }

    private Asking connect(LineServer from, int port) {
        return connect(from, port, kind.isTls(), PeerTls.NONE);
    }

    private static Asking connect(LineServer from, int port, boolean tls, PeerTls peers) {
        EventLoop loop = from.transport().loops().getFirst();
        Asking asking = new Asking("echo hello\n");
        loop.execute(() ->
                loop.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), tls, peers, connection -> {
                    assertThat(connection.remoteAddress()).isEqualTo("127.0.0.1:" + port);
                    asking.connection = connection;
                    return asking;
                }));
        return asking;
    }

    @Test
    void sendsWhatWaitedForTheConnectionAndHearsTheAnswer() throws Exception {
        try (LineServer here = new LineServer(kind, 1);
                LineServer there = new LineServer(kind, 1)) {
            Asking asking = connect(here, there.listen("127.0.0.1").port());
            assertThat(asking.heard.poll(50, TimeUnit.SECONDS)).isEqualTo("hello\n");
            assertThat(here.transport().connections()).as("clients").isZero();
            assertThat(here.transport().drain(30_000)).as("drained at once").isTrue();
            assertThat(asking.heard).as("still open").isEmpty();
        }
    }

    @Test
    void closingResetsTheConnectionSoThatNothingIsSentLater() throws Exception {
        try (LineServer here = new LineServer(kind, 1);
                ServerSocket there = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Asking asking = connect(here, there.getLocalPort());
            try (Socket accepted = there.accept()) {
                assertThat(accepted.getInputStream().read()).isNotNegative();
                asking.connection.loop().execute(asking.connection::closeNow);
                assertThatThrownBy(() -> accepted.getInputStream().readAllBytes())
                        .isInstanceOf(SocketException.class);
            }
        }
    }

    @Test
    void tellsThatNobodyListens() throws Exception {
        try (LineServer here = new LineServer(kind, 1);
                Socket deaf = new Socket()) {
            deaf.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            Asking asking = connect(here, deaf.getLocalPort());
            assertThat(asking.heard.poll(50, TimeUnit.SECONDS)).isEqualTo("closed");
            assertThat(asking.heard).as("told once").isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"BORINGSSL", "JAVA"})
    void peersEncryptWithTheClusterPasswordOnEitherKindOfPort(Library library) throws Exception {
        try (LineServer here = new LineServer(kind, 1);
                LineServer there = new LineServer(kind, 1);
                Forwarder wire = new Forwarder(there.listen("127.0.0.1").port())) {
            StringBuffer seen = new StringBuffer();
            wire.changeRequests(bytes -> {
                seen.append(bytes);
                return bytes;
            });
            here.transport().tls().admitPeers(PeerTls.NONE, library);
            there.transport().tls().admitPeers(PeerTls.accepting(() -> List.of("old", "new")), Library.AUTO);
            Asking asking = connect(here, wire.port(), false, PeerTls.of("new").in(PeerTlsMode.REQUIRE));
            assertThat(asking.heard.poll(50, TimeUnit.SECONDS)).isEqualTo("hello\n");
            assertThat(seen).startsWith("@STARTTLS ").doesNotContain("hello");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"PREFER", "REQUIRE"})
    void onlyALinkThatPrefersTlsContinuesInClear(PeerTlsMode mode) throws Exception {
        try (LineServer here = new LineServer(kind, 1);
                ServerSocket older = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Asking asking =
                    connect(here, older.getLocalPort(), false, PeerTls.of("new").in(mode));
            try (Socket accepted = older.accept()) {
                accepted.getInputStream().readNBytes(PeerTls.REQUEST_BYTES);
                accepted.getOutputStream().write("-ERR unknown command\r\n".getBytes(StandardCharsets.US_ASCII));
                if (mode == PeerTlsMode.PREFER) {
                    assertThat(accepted.getInputStream().readNBytes(11))
                            .asString()
                            .isEqualTo("echo hello\n");
                } else {
                    assertThatThrownBy(() -> accepted.getInputStream().read()).isInstanceOf(SocketException.class);
                    assertThat(asking.heard.poll(50, TimeUnit.SECONDS)).isEqualTo("closed");
                }
            }
        }
    }
}
