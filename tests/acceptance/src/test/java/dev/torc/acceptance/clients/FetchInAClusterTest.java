package dev.torc.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.Large;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.commands.ProtocolCommand;
import redis.clients.jedis.exceptions.JedisDataException;

/** FETCH while the key's shard changes its primary: who waits is sent on, and tokens of the old primary are void. */
@Large
@Timeout(300)
class FetchInAClusterTest {
    /** A name in a slot of the second shard, whose nodes are servers 1 and 2. */
    private static final String KEY = "a";

    private static final ProtocolCommand FETCH = () -> "FETCH".getBytes(StandardCharsets.US_ASCII);

    /** The token, the value, or the error that came instead. */
    private static String fetch(int port, String... options) {
        try (Jedis jedis = PatientJedis.connect(port)) {
            return fetch(jedis, options);
        }
    }

    private static String fetch(Jedis jedis, String... options) {
        String[] arguments = new String[options.length + 1];
        arguments[0] = KEY;
        System.arraycopy(options, 0, arguments, 1, options.length);
        try {
            List<?> reply = (List<?>) jedis.sendCommand(FETCH, arguments);
            return reply.get(0) != null
                    ? "value " + text(reply.get(0))
                    : reply.get(1) != null ? "token " + text(reply.get(1)) : "nothing";
        } catch (JedisDataException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private static String text(@Nullable Object bulk) {
        return bulk == null ? "nil" : new String((byte[]) bulk, StandardCharsets.US_ASCII);
    }

    private static String store(int port, String value, String token) {
        try (Jedis jedis = PatientJedis.connect(port)) {
            return text(jedis.sendCommand(Command.SET, KEY, value, "LEASE", token.replace("token ", "")));
        }
    }

    private static boolean isBlocked(int port) {
        try (Jedis jedis = PatientJedis.connect(port)) {
            return jedis.info("clients").contains("blocked_clients:1");
        }
    }

    @Test
    void whoWaitsGoesToTheNextPrimaryWithoutWaitingLonger() throws Exception {
        try (ThreeNodes nodes = new ThreeNodes();
                Jedis loader = PatientJedis.connect(nodes.port(1)); // without it others need not wait
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            await().until(() -> nodes.follows(2));
            String old = fetch(loader, "LEASE", "600000");
            assertThat(old).startsWith("token ");
            CompletableFuture<String> waiting =
                    CompletableFuture.supplyAsync(() -> fetch(nodes.port(1), "WAIT", "600000"), threads);
            await().until(() -> isBlocked(nodes.port(1)));

            nodes.changePlaces();
            nodes.primaries(0, 2);
            assertThat(waiting.get(60, TimeUnit.SECONDS)).isEqualTo("MOVED 15495 127.0.0.1:" + nodes.port(2));
            String next = fetch(nodes.port(2), "LEASE", "600000");
            assertThat(next).startsWith("token ");
            assertThat(store(nodes.port(2), "stale", old)).isEqualTo("nil");

            nodes.changePlacesBack();
            nodes.primaries(0, 1);
            assertThat(store(nodes.port(1), "stale", old))
                    .as("the same server leads again, and has missed a reign")
                    .isEqualTo("nil");
            assertThat(store(nodes.port(1), "stale", next)).isEqualTo("nil");
            assertThat(store(nodes.port(1), "new", fetch(nodes.port(1)))).isEqualTo("OK");
            assertThat(fetch(nodes.port(1))).isEqualTo("value new");
        }
    }

    @Test
    void whoWaitsWhileNobodyKnowsThePrimaryGetsAnAnswerInTime() throws Exception {
        try (ThreeNodes nodes = new ThreeNodes()) {
            await().until(() -> nodes.follows(2));
            fetch(nodes.port(1), "LEASE", "600000");
            nodes.changePlaces(); // and no manager says so
            long start = System.nanoTime();
            assertThat(fetch(nodes.port(1), "WAIT", "500")).startsWith("READONLY");
            assertThat(System.nanoTime() - start).isLessThan(TimeUnit.SECONDS.toNanos(10));
        }
    }

    @Test
    void aTokenIsGoodInsideATransaction() throws Exception {
        try (ThreeNodes nodes = new ThreeNodes();
                Jedis jedis = PatientJedis.connect(nodes.port(1))) {
            String token = fetch(nodes.port(1)).replace("token ", "");
            var transaction = jedis.multi();
            transaction.sendCommand(Command.SET, KEY, "1", "LEASE", token);
            transaction.sendCommand(FETCH, KEY);
            transaction.sendCommand(Command.SET, KEY, "2", "LEASE", token);
            List<Object> replies = transaction.exec();
            assertThat(text(replies.get(0))).isEqualTo("OK");
            assertThat(text(((List<?>) replies.get(1)).getFirst())).isEqualTo("1");
            assertThat(replies.get(2)).isNull();
        }
    }
}
