package dev.torc.shop;

import io.lettuce.core.RedisException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SetArgs;
import io.lettuce.core.TimeoutOptions;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import java.time.Duration;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A shop with plain cache-aside, as most applications have it: GET, and on a miss ask the database and SET. */
final class CacheAside implements Products {
    private final Products database;
    private final Duration expireAfter;
    private final RedisClusterClient client;
    private final StatefulRedisClusterConnection<String, String> connection;

    CacheAside(Products database, Duration expireAfter, String... uris) {
        this.database = database;
        this.expireAfter = expireAfter;
        client = RedisClusterClient.create(
                Arrays.stream(uris).map(RedisURI::create).toList());
        client.setOptions(ClusterClientOptions.builder()
                .topologyRefreshOptions(ClusterTopologyRefreshOptions.builder()
                        .adaptiveRefreshTriggersTimeout(Duration.ofSeconds(1))
                        .refreshTriggersReconnectAttempts(1)
                        .enablePeriodicRefresh(Duration.ofSeconds(5))
                        .build())
                .timeoutOptions(TimeoutOptions.enabled())
                .build());
        connection = client.connect();
        // Only customers have this limit. A new JVM may need longer for its first look at the cluster.
        connection.setTimeout(Duration.ofSeconds(1));
    }

    @Override
    public Product get(int id) throws Exception {
        String key = "product:" + id;
        String cached = read(key);
        if (cached != null) {
            String[] fields = cached.split("\\|", -1);
            return new Product(id, fields[0], Integer.parseInt(fields[1]));
        }
        Product product = database.get(id);
        try {
            connection.sync().set(key, product.name() + "|" + product.cents(), SetArgs.Builder.px(expireAfter));
        } catch (RedisException e) {
            // Without its cache the shop is slow, but it stays open.
        }
        return product;
    }

    private @Nullable String read(String key) {
        try {
            return connection.sync().get(key);
        } catch (RedisException e) {
            return null;
        }
    }

    @Override
    public void close() {
        connection.close();
        client.shutdown(Duration.ZERO, Duration.ofSeconds(1));
    }
}
