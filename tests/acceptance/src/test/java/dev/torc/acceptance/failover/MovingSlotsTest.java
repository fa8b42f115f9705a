package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.clients.PatientJedis;
import dev.torc.peers.Large;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SetArgs;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.sync.RedisAdvancedClusterCommands;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.params.SetParams;

/**
 * Shards come and go, and their processes are killed, while Jedis and Lettuce write. Every value has to be found
 * afterwards. {@code -Dtorc.moves=50} plays as many rounds.
 */
@Large
class MovingSlotsTest {
    private final ReadWriteLock flushes = new ReentrantReadWriteLock();
    private final long seed = Long.getLong("torc.seed", 1);
    private final Random random = new Random(seed);

    @Test
    void clientsFindEveryValueWhileShardsComeAndGo(@TempDir Path home) throws Exception {
        System.out.println("Moving slots with seed " + seed);
        int rounds = Integer.getInteger("torc.moves", 1);
        try (GrowingCluster cluster = new GrowingCluster(home, 2, 1);
                redis.clients.jedis.RedisClusterClient jedis = redis.clients.jedis.RedisClusterClient.builder()
                        .nodes(Set.of(new HostAndPort(TestCluster.HOST, cluster.port(0))))
                        .clientConfig(PatientJedis.config().build())
                        .maxTotalRetriesDuration(Duration.ofSeconds(10)) // its pauses after a kill are shares of this
                        .build();
                RedisClusterClient lettuce = RedisClusterClient.create(RedisURI.builder()
                        .withHost(TestCluster.HOST)
                        .withPort(cluster.port(0))
                        .withTimeout(Duration.ofSeconds(60))
                        .build())) {
            ClusterWriter.Commands first = of(jedis);
            ClusterWriter.Commands second = of(lettuce.connect().sync());

            // Without a fault clients see redirects, which they follow, and no error.
            List<String> errors = whileWriting(cluster, first, second, () -> {
                cluster.addShard();
                cluster.awaitMove();
                flush(cluster);
                cluster.awaitBalance();
                assertThat(cluster.topology().shards()).hasSize(3);
                cluster.removeShard("shard-1");
                cluster.awaitBalance();
                assertThat(cluster.topology().shards()).hasSize(2);
            });
            assertThat(errors).isEmpty();

            for (int round = 0; round < rounds; round++) {
                whileWriting(cluster, first, second, () -> {
                    cluster.addShard();
                    cluster.awaitMove();
                    TimeUnit.MILLISECONDS.sleep(random.nextInt(300)); // any moment of the move
                    var shards = cluster.topology().shards();
                    cluster.killPrimary(
                            shards.get(random.nextInt(shards.size())).id());
                    cluster.awaitBalance();
                    cluster.removeShard(
                            shards.get(random.nextInt(shards.size())).id());
                    cluster.awaitBalance();
                });
            }
        }
    }

    private interface Events {
        void happen() throws Exception;
    }

    private List<String> whileWriting(
            GrowingCluster cluster, ClusterWriter.Commands first, ClusterWriter.Commands second, Events events)
            throws Exception {
        flush(cluster);
        writers = List.of(
                new ClusterWriter("jedis", first, flushes, seed), new ClusterWriter("lettuce", second, flushes, ~seed));
        try {
            TestCluster.await("writes").until(() -> writers.stream().allMatch(writer -> writer.writes() > 500));
            events.happen();
        } finally {
            for (ClusterWriter writer : writers) {
                writer.stop();
            }
        }
        long size = 0;
        List<String> errors = new ArrayList<>();
        for (ClusterWriter writer : writers) {
            assertThat(writer.findWrong()).isEmpty();
            size += writer.size();
            errors.addAll(writer.errors());
        }
        System.out.println(writers.stream().mapToInt(ClusterWriter::writes).sum() + " writes, " + size + " keys, "
                + errors.size() + " errors");
        long least = size;
        long most = size + errors.size();
        // Shards delete what has left them in the background.
        TestCluster.await(least + " to " + most + " keys, and nothing that came back")
                .until(cluster::size, count -> count >= least && count <= most);
        writers = List.of();
        return errors;
    }

    private List<ClusterWriter> writers = List.of();

    private void flush(GrowingCluster cluster) throws Exception {
        flushes.writeLock().lock();
        try {
            cluster.flushAll();
            writers.forEach(ClusterWriter::flushed);
        } finally {
            flushes.writeLock().unlock();
        }
    }

    private static ClusterWriter.Commands of(redis.clients.jedis.RedisClusterClient redis) {
        return new ClusterWriter.Commands() {
            @Override
            public @Nullable String get(String key) {
                return redis.get(key);
            }

            @Override
            public long ttl(String key) {
                return redis.ttl(key);
            }

            @Override
            public void set(String key, String value) {
                redis.set(key, value);
            }

            @Override
            public void setFor(String key, String value, long seconds) {
                redis.set(key, value, SetParams.setParams().ex(seconds));
            }

            @Override
            public void delete(String key) {
                redis.del(key);
            }
        };
    }

    private static ClusterWriter.Commands of(RedisAdvancedClusterCommands<String, String> redis) {
        return new ClusterWriter.Commands() {
            @Override
            public @Nullable String get(String key) {
                return redis.get(key);
            }

            @Override
            public long ttl(String key) {
                return redis.ttl(key);
            }

            @Override
            public void set(String key, String value) {
                redis.set(key, value);
            }

            @Override
            public void setFor(String key, String value, long seconds) {
                redis.set(key, value, SetArgs.Builder.ex(Duration.ofSeconds(seconds)));
            }

            @Override
            public void delete(String key) {
                redis.del(key);
            }
        };
    }
}
