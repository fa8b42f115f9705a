package dev.torc.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.peers.Large;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

@Large
class PortsTest {
    @Test
    void aServerWhosePortIsTakenGetsAnother() throws IOException {
        assertSecondAttempt(TestServer::startAt);
    }

    @Test
    void aClusterWhosePortIsTakenGetsAnother() throws IOException {
        assertSecondAttempt(port -> TestCluster.startAt(port, 1, 0));
    }

    private static void assertSecondAttempt(IntFunction<Object> start) throws IOException {
        try (Socket other = new Socket()) {
            other.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), TestCluster.freePorts(1)));
            AtomicInteger ports = new AtomicInteger(other.getLocalPort());

            Object started = Ports.startOnAny(
                    ports::getAndIncrement, next -> next == other.getLocalPort() ? start.apply(next) : "again");

            assertThat(started).isEqualTo("again");
        }
    }

    @Test
    void otherFailuresAndTheFifthTakenPortEndTheStart() {
        assertThat(attempts("no setting 'x'")).isOne();
        assertThat(attempts("port 1 is taken")).isEqualTo(5);
    }

    private static int attempts(String failure) {
        AtomicInteger ports = new AtomicInteger();
        assertThatThrownBy(() -> Ports.startOnAny(ports::incrementAndGet, port -> {
                    throw new IllegalStateException(failure);
                }))
                .hasMessage(failure);
        return ports.get();
    }
}
