package dev.torc.client;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.Large;
import io.lettuce.core.KillArgs;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.sync.RedisCommands;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Looks for reads that are older than the bound, while connections break and the server hangs or restarts.
 * {@code -Dtorc.staleness.seconds=600} runs it for longer, {@code -Dtorc.seed=…} with the same faults.
 */
@Large
class StalenessTest {
    private static final int SECONDS = Integer.getInteger("torc.staleness.seconds", 6);
    private static final long SEED = Long.getLong("torc.seed", 1);
    private static final Duration BOUND = ofMillis(900);

    @Test
    void noReadIsOlderThanTheBound() throws Exception {
        System.out.println("StalenessTest: -Dtorc.seed=" + SEED);
        Random random = new Random(SEED);
        try (LocalServer server = new LocalServer();
                Torc writing = Torc.builder(server.uri()).timeout(ofMillis(500)).connect();
                Torc reading = Torc.builder(server.uri())
                        .timeout(ofMillis(500))
                        .nearStaleness(BOUND)
                        .connect()) {
            Cache<String, String> reader =
                    reading.cache("c", String.class).nearCache(100).build();
            StaleReads reads = new StaleReads(writing.cache("c", String.class).build(), reader, BOUND, SEED);
            // On a busy machine the first connections take their time.
            await().atMost(ofSeconds(60)).until(() -> reader.statistics().nearHits() > 0);
            long end = System.nanoTime() + SECONDS * 1_000_000_000L;
            while (System.nanoTime() < end) {
                Thread.sleep(random.nextInt(400));
                try {
                    breakSomething(server, random.nextInt(10));
                } catch (RedisException e) {
                    // The server hangs already.
                }
            }
            assertThat(reads.finish()).isEmpty();
        }
    }

    private void breakSomething(LocalServer server, int what) throws Exception {
        if (what == 0) {
            server.stop();
            server.start();
        } else if (what < 3) {
            server.pause(1_200);
            Thread.sleep(1_300);
        } else {
            try (RedisClient client = RedisClient.create(RedisURI.create(server.uri() + "?timeout=3s"))) {
                RedisCommands<String, String> commands = client.connect().sync();
                commands.clientKill(KillArgs.Builder.typeNormal().skipme());
            }
        }
    }
}
