package dev.torc.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.torc.memory.Memory;
import dev.torc.peers.Large;
import dev.torc.transport.Connection;
import dev.torc.transport.EventLoop;
import dev.torc.transport.OneLine;
import dev.torc.transport.SocketInfo;
import dev.torc.transport.TestCertificates;
import dev.torc.transport.TlsConfig;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * TLS connections without sockets, on a loop whose polls and clock the test drives. A handshake step takes a
 * millisecond.
 */
@Large
@ParameterizedClass
@EnumSource(names = {"BORINGSSL", "JAVA"})
class TlsConnectionTest {
    private static final long STEP_NS = 1_000_000;

    private record Timer(Runnable task, long dueNs) {}

    private final List<Timer> timers = new ArrayList<>();
    private final List<Client> clients = new ArrayList<>();
    private final List<Client> steps = new ArrayList<>();
    private final TlsLoop loop;
    private long nowNs;
    private long turns;
    private String protocol = "TLSv1.3";

    TlsConnectionTest(TlsConfig.Library library) throws IOException {
        assumeTrue(library == TlsConfig.Library.JAVA || OS.LINUX.isCurrentOs(), "BoringSSL is shipped for Linux");
        TestCertificates.Identity identity = TestCertificates.shared().get("server");
        TlsService service = new TlsService();
        service.serve(
                TlsConfig.of(identity.certificateFile(), identity.keyFile()).with(library));
        loop = new TlsLoop(
                service, (task, delayNs) -> timers.add(new Timer(task, nowNs + delayNs)), () -> turns, () -> nowNs);
    }

    @AfterEach
    void closingFreesAllBuffers() {
        clients.forEach(client -> client.server.closed());
        assertThat(clients).allMatch(client -> client.server.bufferedBytes() == 0);
    }

    private void pollAfter(long ns) {
        nowNs += ns;
        List<Timer> due = timers.stream().filter(timer -> timer.dueNs <= nowNs).toList();
        timers.removeAll(due);
        due.forEach(timer -> timer.task.run());
    }

    private Client greeted() throws IOException {
        Client client = new Client();
        client.send(client.records(""));
        return client;
    }

    private Client established() throws IOException {
        Client client = greeted();
        pollAfter(0);
        client.read();
        client.send(client.records(""));
        pollAfter(0);
        client.read();
        return client;
    }

    @Test
    void busyClientsGetHalfOfTheTimeAndIdleOnesLeaveAll() throws IOException {
        for (int i = 0; i < 20; i++) {
            greeted();
        }
        while (nowNs < 20 * STEP_NS) {
            turns++;
            pollAfter(STEP_NS / 10);
        }
        for (int done = 10; done < 20; done++) {
            assertThat(steps).hasSize(done);
            pollAfter(0);
        }
    }

    @Test
    void aBegunHandshakeGoesFirstAndThenNothingWaits() throws IOException {
        Client first = greeted();
        greeted();
        pollAfter(0);
        first.read();
        first.send(first.records(""));
        pollAfter(0);
        first.send(first.records("?"));

        assertThat(steps).containsExactly(first, first);
        assertThat(first.read()).isEqualTo("secret");
        pollAfter(2 * Handshake.TIMEOUT_NS);
        assertThat(first.isClosed).isFalse();
    }

    @Test
    void onlyTheClientsOwnTimeCountsTowardsItsLimit() throws IOException {
        Client client = greeted();
        pollAfter(2 * Handshake.TIMEOUT_NS);
        pollAfter(Handshake.TIMEOUT_NS - STEP_NS - 1);
        assertThat(client.isClosed).isFalse();

        pollAfter(1);
        assertThat(client.isClosed).isTrue();
    }

    @Test
    void aClientThatHasGivenUpCostsNoHandshake() throws IOException {
        assertThat(greeted().server.owesReply(true)).isFalse();
        clients.removeLast().server.closed();
        pollAfter(0);

        assertThat(steps).isEmpty();
    }

    @Test
    void aRequestThatArrivesWithTheHandshakeIsAnsweredAfterAHalfClose() throws IOException {
        Client client = greeted();
        pollAfter(0);
        client.read();
        client.send(client.records("?"));
        assertThat(client.server.owesReply(true)).isTrue();

        pollAfter(0);
        assertThat(client.read()).isEqualTo("secret");
    }

    @Test
    void aQueuedHandshakeHoldsLittleInput() throws IOException {
        Client client = greeted();
        client.send(new byte[TlsConnection.HELD_BYTES_MAX]);

        assertThat(client.server.wantsRead()).isFalse();
    }

    @Test
    void aRecordMayBeSplitAnywhere() throws IOException {
        Client client = established();
        for (int cut = 1; cut < 22; cut++) {
            byte[] record = client.records("?");
            client.send(Arrays.copyOf(record, cut));
            assertThat(client.read()).isEmpty();
            client.send(Arrays.copyOfRange(record, cut, record.length));
            assertThat(client.read()).isEqualTo("secret");
            assertThat(client.server.bufferedBytes()).isZero();
        }
    }

    @Test
    void repliesContinueAfterAKeyUpdate() throws IOException {
        Client client = established();
        for (int i = 0; i < 3; i++) {
            client.engine.beginHandshake();
            client.send(client.records("?"));
            assertThat(client.read()).isEqualTo("secret");
        }
    }

    @Test
    void aDamagedRecordGetsAnAlertAndNoReply() throws IOException {
        Client client = established();
        byte[] record = client.records("?");
        record[record.length - 1] ^= 1;
        client.send(record);

        assertThatThrownBy(client::read).hasMessageContaining("bad_record_mac");
        assertThat(client.server.wantsClose()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void repliesPrecedeTheCloseAndLaterRecordsAreNotKept(String version) throws IOException {
        protocol = version;
        Client client = established();
        client.send(client.records("?"));
        client.engine.closeOutbound();
        client.send(Arrays.copyOf(client.records(""), 1024));

        assertThat(client.server.bufferedBytes()).isZero();
        assertThat(client.read()).isEqualTo("secret");
        assertThat(client.engine.isInboundDone()).isTrue();
        assertThat(client.server.wantsClose()).isTrue();
    }

    /** A client's engine, and the transport between it and the server. */
    private final class Client implements Connection {
        final SSLEngine engine = TestCertificates.shared().client(null).createSSLEngine();
        final TlsConnection server;
        boolean isClosed;

        Client() throws IOException {
            engine.setUseClientMode(true);
            engine.setEnabledProtocols(new String[] {protocol});
            engine.beginHandshake();
            server = (TlsConnection) Objects.requireNonNull(
                    loop.accepting(_ -> new OneLine("secret")).open(this));
            clients.add(this);
        }

        /** Returns all pending records, and one with the text. */
        byte[] records(String text) throws IOException {
            ByteBuffer plain = StandardCharsets.US_ASCII.encode(text);
            byte[] bytes = new byte[64 << 10];
            ByteBuffer records = ByteBuffer.wrap(bytes);
            while (engine.wrap(plain, records).bytesProduced() > 0) {
                runTasks();
            }
            return Arrays.copyOf(bytes, records.position());
        }

        void send(byte[] bytes) {
            Memory.copy(bytes, 0, server.readAddress(), bytes.length);
            turns++;
            server.received(bytes.length);
        }

        String read() throws IOException {
            if (server.wantsTurn()) {
                server.turn();
            }
            ByteBuffer records = ByteBuffer.allocate(64 << 10);
            for (int length = server.outputLength(); length > 0; length = server.outputLength()) {
                records.put(Memory.toArray(server.outputAddress(), length));
                server.sent(length);
            }
            server.flushed();
            records.flip();
            ByteBuffer plain = ByteBuffer.allocate(64 << 10);
            while (records.hasRemaining()) {
                if (engine.unwrap(records, plain).bytesConsumed() == 0) {
                    byte[] response = records("");
                    assertThat(response).isNotEmpty();
                    send(response);
                }
                runTasks();
            }
            return StandardCharsets.US_ASCII.decode(plain.flip()).toString();
        }

        private void runTasks() {
            while (engine.getDelegatedTask() instanceof Runnable task) {
                task.run();
            }
        }

        @Override
        public void wake() {
            steps.add(this);
            nowNs += STEP_NS;
        }

        @Override
        public void closeNow() {
            isClosed = true;
        }

        @Override
        public SocketInfo socket() {
            return new SocketInfo(-1, "client", "server", true, false, false, true);
        }

        @Override
        public EventLoop loop() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void farewell(byte[] bytes) {
            throw new UnsupportedOperationException();
        }
    }

    @Test
    void closingFreesTheNativeEngine() throws IOException {
        assumeTrue(OS.LINUX.isCurrentOs(), "BoringSSL is shipped for Linux");
        TestCertificates.Identity identity = TestCertificates.shared().get("server");
        SslContext context = SslContextBuilder.forServer(
                        identity.certificateFile().toFile(), identity.keyFile().toFile())
                .sslProvider(SslProvider.OPENSSL)
                .build();
        ReferenceCountedOpenSslEngine engine =
                (ReferenceCountedOpenSslEngine) context.newEngine(ByteBufAllocator.DEFAULT);

        TlsConnection connection = new TlsConnection(loop, greeted(), new BoringSslCodec(engine), false);
        connection.open(clients.removeLast().server); // any handler will do
        assertThat(engine.sslPointer()).isNotZero();
        connection.closed();
        assertThat(engine.sslPointer()).isZero();
    }
}
