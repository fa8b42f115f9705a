package dev.torc.acceptance.failover;

import io.lettuce.core.AbstractRedisClient;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.MaintNotificationsConfig;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.TimeoutOptions;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.async.RedisStringAsyncCommands;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import io.lettuce.core.protocol.CommandType;
import io.lettuce.core.protocol.RedisCommand;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** Counts with Lettuce. */
final class LettuceCounting extends Counting {
    private static final long GAP_NS = 5_000_000;

    private final AbstractRedisClient client;
    private final RedisStringAsyncCommands<String, String> commands;
    private final AtomicInteger unanswered = new AtomicInteger();
    private final Thread sender;
    private volatile boolean ends;

    /** @param ports of one server, or of a cluster's nodes */
    LettuceCounting(String key, boolean hearsNotices, List<Integer> ports) throws Exception {
        super(key);
        List<RedisURI> uris = ports.stream()
                .map(port -> RedisURI.create(TestCluster.HOST, port))
                .toList();
        ClientOptions options = options(hearsNotices);
        if (uris.size() == 1) {
            RedisClient lone = RedisClient.create(uris.getFirst());
            lone.setOptions(options);
            StatefulRedisConnection<String, String> connection = lone.connect();
            connection.addListener(message -> notices.add(message.getType()));
            client = lone;
            commands = connection.async();
        } else {
            RedisClusterClient cluster = RedisClusterClient.create(uris);
            cluster.setOptions(ClusterClientOptions.builder(options)
                    .topologyRefreshOptions(ClusterTopologyRefreshOptions.builder()
                            .adaptiveRefreshTriggersTimeout(Duration.ofMillis(100))
                            .build())
                    .build());
            StatefulRedisClusterConnection<String, String> connection = cluster.connect();
            connection.addListener((node, message) -> notices.add(message.getType()));
            client = cluster;
            commands = connection.async();
        }
        commands.set(key, "0").get();
        sender = Thread.ofPlatform().start(this::send);
    }

    /** Only INCR has the short time-out, so that a cold start does not count. */
    private static ClientOptions options(boolean hearsNotices) {
        TimeoutOptions.TimeoutSource timeouts = new TimeoutOptions.TimeoutSource() {
            @Override
            public long getTimeout(RedisCommand<?, ?, ?> command) {
                return command.getType() == CommandType.INCR ? TIMEOUT.toMillis() : 60_000;
            }
        };
        return ClientOptions.builder()
                .timeoutOptions(TimeoutOptions.builder().timeoutSource(timeouts).build())
                .maintNotificationsConfig(
                        hearsNotices ? MaintNotificationsConfig.enabled() : MaintNotificationsConfig.disabled())
                .build();
    }

    private void send() {
        while (!ends) {
            long beganNs = System.nanoTime();
            unanswered.incrementAndGet();
            var _ = commands.incr(key).whenComplete((value, failure) -> {
                if (failure == null) {
                    replied(value, (System.nanoTime() - beganNs) / 1_000_000);
                } else {
                    failures.add(failure.toString());
                }
                unanswered.decrementAndGet();
            });
            LockSupport.parkNanos(GAP_NS);
        }
    }

    @Override
    void finish() throws InterruptedException {
        ends = true;
        sender.join();
        TestCluster.await(key + " has all replies").until(() -> unanswered.get() == 0);
    }

    @Override
    public void close() {
        ends = true;
        client.shutdown();
    }
}
