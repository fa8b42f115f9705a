package dev.torc.acceptance.clients;

import java.util.Set;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;

/**
 * Jedis for a busy machine. By default it gives a reply up after two seconds, and its cluster client then sends the
 * command a second time.
 */
public final class PatientJedis {
    private static final String HOST = "127.0.0.1";
    private static final int TIMEOUT_MS = 60_000;

    private PatientJedis() {}

    public static DefaultJedisClientConfig.Builder config() {
        return DefaultJedisClientConfig.builder().timeoutMillis(TIMEOUT_MS);
    }

    public static Jedis connect(int port) {
        return new Jedis(HOST, port, TIMEOUT_MS);
    }

    public static RedisClusterClient cluster(int port) {
        return RedisClusterClient.builder()
                .nodes(Set.of(new HostAndPort(HOST, port)))
                .clientConfig(config().build())
                .build();
    }
}
