package dev.torc.proxy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.proxy.topology.NodeLogin;
import dev.torc.proxy.topology.TopologySource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AskedNodesTest {
    private static final String FORBIDDEN = "-NOPERM no permissions to run 'cluster|slots'\r\n";

    private final List<ServerSocket> servers = new ArrayList<>();

    @Test
    void theSeedIsAskedAgainIfNoneOfManyKnownNodesAnswers() throws IOException {
        StringBuilder slots = new StringBuilder("*8\r\n");
        for (int i = 0; i < 8; i++) {
            slots.append("*3\r\n:%d\r\n:%d\r\n*2\r\n$9\r\n127.0.0.1\r\n:%d\r\n"
                    .formatted(i, i, serve(() -> "-ERR gone\r\n")));
        }
        AtomicReference<String> ofSeed = new AtomicReference<>(slots + "+cluster_current_epoch:1\r\n");
        try (TopologySource source = TestProxy.asking(serve(ofSeed::get)).apply(_ -> {})) {
            assertThat(source.first().shards()).hasSize(8);
            ofSeed.set("-ERR This instance has cluster support disabled\r\n");
            await().until(() -> {
                source.suspect();
                return source.first().shards().size() == 1;
            });
        }
    }

    @Test
    void aRefreshFailsIfNoNodeAnswersOrTheSourceIsClosed() throws IOException {
        List<Boolean> results = new CopyOnWriteArrayList<>();
        NodeLogin login = new NodeLogin(null, null, null);
        AtomicReference<String> reply = new AtomicReference<>("-ERR gone\r\n");
        TopologySource source = TestProxy.asking(serve(reply::get)).apply(_ -> {});
        try (source) {
            source.refresh(login, results::add);
            await().until(() -> results.size() == 1);
            reply.set("-ERR This instance has cluster support disabled\r\n");
            source.refresh(login, results::add);
            await().until(() -> results.size() == 2);
        }
        source.refresh(login, results::add);
        await().untilAsserted(() -> assertThat(results).containsExactly(false, true, false));
    }

    @Test
    void aSeedThatIsNotReadyIsAGuessUntilItSaysThatItIsStandalone() throws IOException {
        AtomicReference<String> reply = new AtomicReference<>("-LOADING the dataset\r\n");
        try (TopologySource source = TestProxy.asking(serve(reply::get)).apply(_ -> {})) {
            assertThat(source.first().isGuess()).isTrue();
            reply.set(FORBIDDEN + "*2\r\n+mode\r\n+standalone\r\n");
            await().until(() -> !source.first().isGuess());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                FORBIDDEN + "*2\r\n+mode\r\n+cluster\r\n",
                "-ERR unknown command 'CLUSTER'\r\n*2\r\n+mode\r\n+cluster\r\n",
                "-ERR max number of clients reached\r\n",
                "-NOAUTH Authentication required.\r\n-NOAUTH HELLO must be called with the client authenticated\r\n"
            })
    void aSeedThatMayBeInAClusterRemainsAGuess(String replies) throws IOException {
        try (TopologySource source = TestProxy.asking(serve(() -> replies)).apply(_ -> {})) {
            assertThat(source.first().isGuess()).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"-ERR not supported\r\n", FORBIDDEN})
    void aSeedThatRefusesBothClusterAndHelloHasAllKeys(String refusal) throws IOException {
        try (TopologySource source =
                TestProxy.asking(serve(() -> refusal.repeat(2))).apply(_ -> {})) {
            assertThat(source.first().isGuess()).isFalse();
        }
    }

    @Test
    void theFirstOfSeveralStandaloneSeedsIsUsedEvenIfItAnswersLast() throws IOException {
        String standalone = "-ERR This instance has cluster support disabled\r\n";
        int first = serve(late(standalone));
        try (TopologySource source =
                TestProxy.asking(first, serve(() -> standalone)).apply(_ -> {})) {
            assertThat(source.first().shards().getFirst().primary().port()).isEqualTo(first);
        }
    }

    @Test
    void aNodeThatIsCutOffLosesToAHealthyOneWithTheSameEpoch() throws IOException {
        int cutOff = serve(() -> view(1, "fail"));
        try (TopologySource source =
                TestProxy.asking(cutOff, serve(late(view(2, "ok")))).apply(_ -> {})) {
            assertThat(source.first().shards().getFirst().primary().port()).isEqualTo(2);
        }
    }

    @Test
    void pollsBecomeRarerWhileASeedRefusesThem() throws IOException {
        List<Long> pollsNs = new CopyOnWriteArrayList<>();
        int port = serve(() -> {
            pollsNs.add(System.nanoTime());
            return "-ERR max number of clients reached\r\n";
        });
        try (TopologySource _ = TestProxy.asking(port).apply(_ -> {})) {
            await().until(() -> pollsNs.size() >= 4);
            assertThat((pollsNs.get(3) - pollsNs.get(2)) / 1_000_000).isGreaterThan(500);
        }
    }

    /** Returns the replies of a node in a cluster with one shard. */
    private static String view(int primaryPort, String state) {
        String info = "cluster_state:" + state + "\r\ncluster_current_epoch:7\r\n";
        return "*1\r\n*3\r\n:0\r\n:16383\r\n*2\r\n+127.0.0.1\r\n:%d\r\n$%d\r\n%s\r\n"
                .formatted(primaryPort, info.length(), info);
    }

    private static Supplier<String> late(String replies) {
        return () -> {
            LockSupport.parkNanos(50_000_000);
            return replies;
        };
    }

    /** Starts a node that sends these replies on each connection, and no more. Returns its port. */
    private int serve(Supplier<String> replies) throws IOException {
        ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        servers.add(server);
        Thread.startVirtualThread(() -> {
            while (!server.isClosed()) {
                try (Socket socket = server.accept()) {
                    socket.getOutputStream().write(replies.get().getBytes(ISO_8859_1));
                    socket.shutdownOutput();
                    socket.getInputStream().readAllBytes();
                } catch (IOException e) {
                    // The proxy has gone, or the test has ended.
                }
            }
        });
        return server.getLocalPort();
    }

    @AfterEach
    void stop() throws IOException {
        for (ServerSocket server : servers) {
            server.close();
        }
    }
}
