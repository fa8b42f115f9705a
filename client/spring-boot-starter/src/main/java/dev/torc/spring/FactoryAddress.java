package dev.torc.spring;

import io.lettuce.core.RedisURI;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.data.redis.connection.RedisClusterConfiguration;
import org.springframework.data.redis.connection.RedisConfiguration.WithAuthentication;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisNode;
import org.springframework.data.redis.connection.RedisSentinelConfiguration;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

/** Reads the address of an application's connection factory, which may not come from any property. */
final class FactoryAddress {
    private FactoryAddress() {}

    /** Returns null unless there is one factory, for Lettuce or Jedis. */
    static RedisURI @Nullable [] of(ApplicationContext context) {
        RedisConnectionFactory factory =
                context.getBeanProvider(RedisConnectionFactory.class).getIfUnique();
        if (factory instanceof LettuceConnectionFactory it) {
            return uris(
                    it.getSentinelConfiguration(),
                    it.getClusterConfiguration(),
                    it.getStandaloneConfiguration(),
                    it.isUseSsl());
        }
        if (factory instanceof JedisConnectionFactory it) {
            return uris(
                    it.getSentinelConfiguration(),
                    it.getClusterConfiguration(),
                    Objects.requireNonNull(it.getStandaloneConfiguration()),
                    it.isUseSsl());
        }
        return null;
    }

    private static RedisURI[] uris(
            @Nullable RedisSentinelConfiguration sentinels,
            @Nullable RedisClusterConfiguration cluster,
            RedisStandaloneConfiguration server,
            boolean hasTls) {
        if (sentinels != null) {
            RedisURI.Builder uri = RedisURI.builder()
                    .withSentinelMasterId(
                            Objects.requireNonNull(sentinels.getMaster()).getName())
                    .withDatabase(sentinels.getDatabase())
                    .withSsl(hasTls);
            String password = sentinels.getSentinelPassword().map(String::new).orElse(null);
            for (RedisNode node : sentinels.getSentinels()) {
                uri.withSentinel(RedisAddress.withLogin(at(node, hasTls), sentinels.getSentinelUsername(), password)
                        .build());
            }
            return new RedisURI[] {withLogin(uri, sentinels)};
        }
        if (cluster != null) {
            return cluster.getClusterNodes().stream()
                    .map(node -> withLogin(at(node, hasTls), cluster))
                    .toArray(RedisURI[]::new);
        }
        RedisURI.Builder uri = at(new RedisNode(server.getHostName(), server.getPort()), hasTls);
        return new RedisURI[] {withLogin(uri.withDatabase(server.getDatabase()), server)};
    }

    private static RedisURI.Builder at(RedisNode node, boolean hasTls) {
        return RedisURI.Builder.redis(node.getHost(), Objects.requireNonNull(node.getPort()))
                .withSsl(hasTls);
    }

    private static RedisURI withLogin(RedisURI.Builder uri, WithAuthentication login) {
        return RedisAddress.withLogin(
                        uri,
                        login.getUsername(),
                        login.getPassword().map(String::new).orElse(null))
                .build();
    }
}
