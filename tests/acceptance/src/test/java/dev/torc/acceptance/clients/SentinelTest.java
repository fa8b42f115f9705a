package dev.torc.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.acceptance.TestedTorc;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.Programs;
import dev.torc.server.RunningServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisSentinelClient;
import redis.clients.jedis.exceptions.JedisException;

/** Debian's Redis Sentinel watches a primary with two replicas. */
@Large
@Timeout(300)
class SentinelTest {
    private static final String NAME = "torc";

    /** Sentinel does nothing for 30 s after it stood still, and repeats an election without a winner after 40 s. */
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private static Process sentinel(Path directory, int port, int primary) throws IOException {
        Path home = Files.createDirectories(directory.resolve("sentinel" + port));
        Path configuration = home.resolve("sentinel.conf");
        Files.writeString(configuration, """
                port %d
                bind 127.0.0.1
                dir %s
                sentinel monitor %s 127.0.0.1 %d 2
                sentinel down-after-milliseconds %s 3000
                sentinel failover-timeout %s 20000
                """.formatted(port, home, NAME, primary, NAME, NAME));
        return new ProcessBuilder("redis-sentinel", configuration.toString())
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("log").toFile())
                .start();
    }

    @Test
    void sentinelReplacesAPrimaryThatHasGone(@TempDir Path directory) throws Exception {
        Programs.require("redis-sentinel", "redis-sentinel");
        List<Process> processes = new ArrayList<>();
        Set<HostAndPort> sentinels = new HashSet<>();
        try (RunningServer primary = TestedTorc.inThisJvm(directory);
                RunningServer first = TestedTorc.inThisJvm(directory, "replicaof 127.0.0.1 " + primary.port());
                RunningServer second = TestedTorc.inThisJvm(directory, "replicaof 127.0.0.1 " + primary.port())) {
            for (int i = 0; i < 3; i++) {
                int port = FreePort.find();
                processes.add(sentinel(directory, port, primary.port()));
                sentinels.add(new HostAndPort("127.0.0.1", port));
            }
            for (HostAndPort sentinel : sentinels) {
                await().atMost(PATIENCE).ignoreExceptions().until(() -> knowsAll(sentinel));
            }
            try (RedisSentinelClient client = RedisSentinelClient.builder()
                    .masterName(NAME)
                    .sentinels(sentinels)
                    .clientConfig(PatientJedis.config().build())
                    .sentinelClientConfig(PatientJedis.config().build())
                    .build()) {
                client.set("key", "before");
                await().until(() -> hasKey(first) && hasKey(second));

                primary.stop();
                await().atMost(PATIENCE)
                        .until(() -> info(first).contains("role:master")
                                || info(second).contains("role:master"));
                await().atMost(PATIENCE)
                        .pollInterval(Duration.ofSeconds(1)) // Jedis logs each failure
                        .ignoreExceptionsInstanceOf(JedisException.class)
                        .until(() -> "OK".equals(client.set("other", "after")));
                assertThat(client.get("key")).isEqualTo("before");

                RunningServer next = client.getCurrentMaster().getPort() == first.port() ? first : second;
                RunningServer follower = next == first ? second : first;
                assertThat(Files.readString(
                                Path.of(next.server().state().process().configFile())))
                        .doesNotContain("replicaof 127");
                await().atMost(PATIENCE)
                        .until(() ->
                                info(follower).contains("master_port:" + next.port() + "\r\nmaster_link_status:up"));
            }
        } finally {
            processes.forEach(process -> process.destroyForcibly().onExit().join());
        }
    }

    private static boolean knowsAll(HostAndPort sentinel) {
        try (Jedis jedis = new Jedis(sentinel)) {
            return jedis.sentinelReplicas(NAME).size() == 2
                    && jedis.sentinelSentinels(NAME).size() == 2;
        }
    }

    private static boolean hasKey(RunningServer server) {
        try (Jedis jedis = PatientJedis.connect(server.port())) {
            return jedis.exists("key");
        }
    }

    private static String info(RunningServer server) {
        try (Jedis jedis = PatientJedis.connect(server.port())) {
            return jedis.info("replication");
        }
    }
}
