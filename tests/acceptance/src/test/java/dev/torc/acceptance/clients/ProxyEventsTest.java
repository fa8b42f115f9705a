package dev.torc.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.Large;
import dev.torc.proxy.ProxyServer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.redisson.Redisson;
import org.redisson.api.DeletedObjectListener;
import org.redisson.api.RBucket;
import org.redisson.api.RMapCache;
import org.redisson.api.RedissonClient;
import org.redisson.api.map.event.EntryCreatedListener;
import org.redisson.config.Config;

/** Redisson's listeners work through a proxy in front of two shards. */
@Large
@Timeout(300)
class ProxyEventsTest {
    @Test
    void redissonHearsOfEntriesAndOfKeysOnAllShards() throws IOException {
        try (ThreeNodes nodes = new ThreeNodes("notify-keyspace-events Eg");
                ProxyServer proxy = nodes.proxy()) {
            Config config = new Config();
            config.useSingleServer()
                    .setAddress("redis://127.0.0.1:" + proxy.port())
                    .setTimeout(60_000)
                    .setConnectionMinimumIdleSize(1);
            RedissonClient redisson = Redisson.create(config);
            try {
                Queue<String> heard = new ConcurrentLinkedQueue<>();
                List<String> expected = new ArrayList<>(List.of("ann=paid"));
                // Redisson chooses the width of lengths in these events by INFO's "os".
                RMapCache<String, String> orders = redisson.getMapCache("orders");
                orders.addListener((EntryCreatedListener<String, String>)
                        event -> heard.add(event.getKey() + "=" + event.getValue()));
                orders.put("ann", "paid");
                for (String key : List.of("a", "b")) {
                    RBucket<String> bucket = redisson.getBucket(key);
                    bucket.addListener((DeletedObjectListener) heard::add);
                    bucket.set("value");
                    bucket.delete();
                    expected.add(key);
                }
                await().atMost(Duration.ofSeconds(60))
                        .untilAsserted(() -> assertThat(heard).containsExactlyInAnyOrderElementsOf(expected));
            } finally {
                redisson.shutdown();
            }
        }
    }
}
