package dev.torc.console;

import static dev.torc.console.RunningConsole.map;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import dev.torc.topology.Node;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console shows servers of Redis too, with what they know. */
@Large
class RedisTest {
    @Test
    void aPrimaryOfRedisIsShownWithItsReplica(@TempDir Path directory) throws Exception {
        Path first = Files.createDirectories(directory.resolve("first"));
        Path second = Files.createDirectories(directory.resolve("second"));
        try (RedisServer primary = RedisServer.start(first, "--save", "");
                RedisServer replica =
                        RedisServer.start(second, "--save", "", "--replicaof", "127.0.0.1 " + primary.port());
                RunningConsole console =
                        new RunningConsole(directory, new Node("redis", 1, "127.0.0.1", primary.port(), 0, "", ""))) {
            await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
                Map<?, ?> shard =
                        (Map<?, ?>) ((List<?>) console.get("/v1/cluster").get("shards")).getFirst();
                assertThat(shard.get("nodes").toString())
                        .contains("address=127.0.0.1:" + primary.port() + ", role=primary")
                        .contains("address=127.0.0.1:" + replica.port() + ", role=replica")
                        .doesNotContain("failed");
            });
            map(console.json("PUT", "/v1/keys/h", "{\"value\": {\"f\": \"v\"}, \"ttl\": 100}"));
            assertThat(console.get("/v1/keys/h").get("value")).isEqualTo(Map.of("f", "v"));
            assertThat(console.get("/v1/prefixes").toString()).contains("database=0, keys=1,", "estimated=false");
            console.ask(
                    "EVAL", "redis.call('SELECT', 5) for i = 1, 8000 do redis.call('SET', 'job:' .. i, 'v') end", "0");
            assertThat(console.get("/v1/prefixes").toString())
                    .contains("prefix=job:*, database=5, keys=8000,", "estimated=true");
            assertThat(console.get("/v1/activity").get("problems")).isEqualTo(List.of());
        }
    }
}
