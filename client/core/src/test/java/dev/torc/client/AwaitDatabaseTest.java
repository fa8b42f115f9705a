package dev.torc.client;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.torc.client.error.ServerException;
import dev.torc.client.error.UnavailableException;
import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After {@link Torc#awaitDatabase} no read gives a value from before a commit. The tests play the follower. */
@Large
class AwaitDatabaseTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final long AHEAD_MS = 59_000;
    private static final String ALONE = "+cluster_enabled:0\r\n";
    private static final String OK = "+OK\r\n";

    private final AtomicReference<String> row = new AtomicReference<>("old");

    private static Torc connect(int port) {
        return Torc.builder("redis://127.0.0.1:" + port)
                .timeout(PATIENCE)
                .nearStaleness(Duration.ofHours(1))
                .connect();
    }

    /** Says that all commits are applied up to some milliseconds from now. */
    private static void raise(RespConnection follower, long aheadMs) {
        String token =
                follower.call("REGION", "MARKS", "database:shop").items().get(0).text();
        String marks = "log 1 0:1:" + (System.currentTimeMillis() + aheadMs);
        follower.expect("REGION", "MARKS", "database:shop", "RAISE", token, marks);
    }

    private static void readUntilNear(Cache<String, String> cache) {
        long before = cache.statistics().nearHits();
        await().atMost(PATIENCE)
                .until(() -> "old".equals(cache.get("1")) && cache.statistics().nearHits() > before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"DEL c:1", "INVALIDATE TAG row"})
    void itWaitsForTheFollowerAndThenTheNearCacheIsNew(String invalidation) throws Exception {
        try (LocalServer server = new LocalServer();
                RespConnection follower = new RespConnection("127.0.0.1", server.port);
                Torc torc = connect(server.port)) {
            Cache<String, String> cache = torc.cache("c", String.class)
                    .tags((key, value) -> List.of("row"))
                    .nearCache(10)
                    .build(key -> row.get());
            readUntilNear(cache);
            raise(follower, 0);

            row.set("new");
            CompletableFuture<String> read = CompletableFuture.supplyAsync(() -> {
                torc.awaitDatabase("shop", PATIENCE);
                return String.valueOf(cache.get("1"));
            });
            await().atMost(PATIENCE)
                    .until(() -> follower.call("INFO", "errorstats").text().contains("STALE"));
            follower.expect(invalidation.split(" ", -1));
            raise(follower, AHEAD_MS);

            assertThat(read.get(60, SECONDS)).isEqualTo("new");
        }
    }

    @Test
    void itSaysWhyItCannotPromise() throws IOException {
        try (LocalServer server = new LocalServer();
                RespConnection follower = new RespConnection("127.0.0.1", server.port);
                Torc torc = connect(server.port)) {
            raise(follower, 0);

            assertThatThrownBy(() -> torc.awaitDatabase("shop", Duration.ofMillis(1)))
                    .isInstanceOf(UnavailableException.class)
                    .hasMessageContaining("STALE changes of database:shop");
            assertThatThrownBy(() -> torc.awaitDatabase("My Shop", PATIENCE)).isInstanceOf(ServerException.class);
            assertThatThrownBy(() -> torc.awaitDatabase("shop", Duration.ZERO))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    /** The node's message about a change is slow: it comes ahead of the next heartbeat's reply, or not at all. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLateMessageLeavesNoOldValueInTheNearCache(boolean isProxy) throws IOException {
        String message = ">2\r\n$10\r\ninvalidate\r\n*1\r\n$3\r\nc:1\r\n";
        Function<String, String> replies = command -> switch (command) {
            case "INFO" -> ALONE;
            case "PTTL c:1" -> ":-1\r\n";
            case "GET c:1" -> "$3\r\n" + row.get() + "\r\n";
            case "CLIENT POSITION" ->
                isProxy ? "-ERR unknown subcommand\r\n" : (row.get().equals("new") ? message : "") + "+position\r\n";
            default -> OK;
        };
        try (FakeNode node = new FakeNode(replies);
                Torc torc = connect(node.port())) {
            Cache<String, String> cache =
                    torc.cache("c", String.class).nearCache(10).build();
            readUntilNear(cache);
            row.set("new");

            torc.awaitDatabase("shop", PATIENCE);

            assertThat(cache.get("1")).isEqualTo("new");
        }
    }

    @Test
    void aReadDoesNotJoinALoadFromBeforeTheCommit() throws Exception {
        CountDownLatch hasRead = new CountDownLatch(1);
        CountDownLatch mayEnd = new CountDownLatch(1);
        Function<String, String> replies = command -> switch (command) {
            case "INFO" -> ALONE;
            case "PTTL c:1" -> ":-2\r\n";
            case "GET c:1" -> "_\r\n";
            default -> OK;
        };
        try (FakeNode withoutLeases = new FakeNode(replies);
                Torc torc = connect(withoutLeases.port())) {
            Cache<String, String> cache = torc.cache("c", String.class).build();
            CompletableFuture<?> slow = cache.async().get("1", (String key) -> {
                hasRead.countDown();
                mayEnd.await();
                return "old";
            });
            try {
                assertThat(hasRead.await(60, SECONDS)).isTrue();

                torc.awaitDatabase("shop", PATIENCE);

                assertThat(cache.get("1", key -> "new")).isEqualTo("new");
            } finally {
                mayEnd.countDown();
            }
            assertThat(slow.get(60, SECONDS)).isEqualTo("old");
        }
    }

    @Test
    void allNodesThatAnswerReadsMustConfirm() throws IOException {
        AtomicReference<String> slots = new AtomicReference<>("");
        AtomicBoolean isShardBehind = new AtomicBoolean(true);
        Function<String, String> current = command -> switch (command) {
            case "INFO" -> "+cluster_enabled:1\r\n";
            case "CLUSTER SLOTS" -> slots.get();
            default -> OK;
        };
        Function<String, String> behind =
                command -> command.startsWith("REGION") ? "-STALE\r\n" : current.apply(command);
        try (FakeNode one = new FakeNode(current);
                FakeNode other = new FakeNode(command -> (isShardBehind.get() ? behind : current).apply(command));
                FakeNode replica = new FakeNode(behind)) {
            String node = "*2\r\n$9\r\n127.0.0.1\r\n:%d\r\n";
            String first = ("*4\r\n:0\r\n:8191\r\n" + node + node).formatted(one.port(), replica.port());
            slots.set("*2\r\n" + first + ("*3\r\n:8192\r\n:16383\r\n" + node).formatted(other.port()));
            try (Torc torc = connect(one.port())) {
                assertNoPromise(torc, "STALE");
                isShardBehind.set(false);
                torc.awaitDatabase("shop", PATIENCE);

                torc.cache("c", String.class).readFromReplicas().build();
                assertNoPromise(torc, "STALE");
            }
            slots.set("*1\r\n" + first);
            try (Torc torc = connect(one.port())) {
                assertNoPromise(torc, "no primary");
            }
        }
    }

    private static void assertNoPromise(Torc torc, String reason) {
        assertThatThrownBy(() -> torc.awaitDatabase("shop", Duration.ofMillis(1)))
                .isInstanceOf(UnavailableException.class)
                .hasMessageContaining(reason);
    }
}
