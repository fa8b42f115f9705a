package dev.torc.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

@Large
class NextRegionTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @Test
    void callsGoToTheFirstRegionThatAnswersAndComeBack() throws IOException {
        try (LocalServer home = new LocalServer();
                LocalServer far = new LocalServer();
                Torc atFar = Torc.builder(far.uri()).timeout(PATIENCE).connect();
                Torc torc = Torc.builder(home.uri())
                        .nextRegion("redis://127.0.0.1:" + FreePort.find())
                        .nextRegion(far.uri())
                        .regionTimeout(Duration.ofSeconds(1))
                        .nearStaleness(PATIENCE)
                        .timeout(PATIENCE)
                        .connect()) {
            Cache<String, String> farCache = atFar.cache("c", String.class).build();
            Cache<String, String> cache =
                    torc.cache("c", String.class).nearCache(10).build();
            await().atMost(PATIENCE).untilAsserted(() -> {
                cache.put("where", "home");
                farCache.put("where", "far");
                assertThat(cache.getIfPresent("where")).isEqualTo("home");
            });

            home.stop();
            await().atMost(PATIENCE).until(() -> "far".equals(cache.getIfPresent("where")));
            cache.put("new", "1");
            assertThat(farCache.getIfPresent("new")).isEqualTo("1");

            home.start();
            await().atMost(PATIENCE).until(() -> cache.getIfPresent("where") == null);
            cache.put("new", "2");
            assertThat(farCache.getIfPresent("new")).isEqualTo("1");
        }
    }

    @Test
    void aRegionNeedsAnAddress() {
        assertThatThrownBy(() -> Torc.builder("redis://127.0.0.1").nextRegion()).hasMessageContaining("at least one");
    }
}
