package dev.torc.spring;

import io.lettuce.core.RedisURI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/** Reads the connection of Spring Data Redis from {@code spring.data.redis}, with Spring Boot's order of precedence. */
record RedisAddress(Binder binder) {
    private static final String PREFIX = "spring.data.redis.";

    private static final String FACTORY = "org.springframework.data.redis.connection.RedisConnectionFactory";

    boolean isGiven() {
        return text("url") != null
                || text("host") != null
                || text("port") != null
                || text("sentinel.master") != null
                || !list("cluster.nodes").isEmpty();
    }

    /** A connection factory takes precedence, because it may ignore the properties. */
    RedisURI[] uris(ApplicationContext context) {
        if (text("ssl.bundle") != null && !"false".equalsIgnoreCase(text("ssl.enabled"))) {
            throw new IllegalStateException(
                    PREFIX + "ssl.bundle is not supported. Put its CA into the JVM's trust store,"
                            + " and set torc.uris to a rediss:// address");
        }
        RedisURI[] ofFactory =
                ClassUtils.isPresent(FACTORY, RedisAddress.class.getClassLoader()) ? FactoryAddress.of(context) : null;
        if (ofFactory != null) {
            return ofFactory;
        }
        RedisURI server = server();
        String master = text("sentinel.master");
        if (master != null) {
            RedisURI.Builder uri = like(server, RedisURI.builder()).withSentinelMasterId(master);
            for (String node : list("sentinel.nodes")) {
                uri.withSentinel(
                        withLogin(at(node).withSsl(server), "sentinel.").build());
            }
            return new RedisURI[] {uri.build()};
        }
        List<String> nodes = list("cluster.nodes");
        return nodes.isEmpty()
                ? new RedisURI[] {server}
                : nodes.stream().map(node -> like(server, at(node)).build()).toArray(RedisURI[]::new);
    }

    Optional<Duration> duration(String name) {
        return Optional.ofNullable(binder.bind(PREFIX + name, Duration.class).orElse(null));
    }

    private RedisURI server() {
        boolean hasTls = binder.bind(PREFIX + "ssl.enabled", Boolean.class).orElseGet(() -> false);
        String url = text("url");
        if (url != null) {
            RedisURI uri = RedisURI.create(url);
            uri.setSsl(uri.isSsl() || hasTls);
            return uri;
        }
        RedisURI.Builder uri = RedisURI.Builder.redis(
                        binder.bind(PREFIX + "host", String.class).orElseGet(() -> "localhost"),
                        binder.bind(PREFIX + "port", Integer.class).orElseGet(() -> RedisURI.DEFAULT_REDIS_PORT))
                .withDatabase(binder.bind(PREFIX + "database", Integer.class).orElseGet(() -> 0))
                .withSsl(hasTls);
        return withLogin(uri, "").build();
    }

    private RedisURI.Builder withLogin(RedisURI.Builder uri, String section) {
        return withLogin(uri, text(section + "username"), text(section + "password"));
    }

    static RedisURI.Builder withLogin(RedisURI.Builder uri, @Nullable String user, @Nullable String password) {
        if (password == null) {
            return uri;
        }
        return user != null ? uri.withAuthentication(user, password) : uri.withPassword(password.toCharArray());
    }

    private static RedisURI.Builder like(RedisURI server, RedisURI.Builder uri) {
        return uri.withSsl(server).withAuthentication(server).withDatabase(server.getDatabase());
    }

    private static RedisURI.Builder at(String hostAndPort) {
        RedisURI parsed = RedisURI.create("redis://" + hostAndPort.strip());
        return RedisURI.Builder.redis(parsed.getHost(), parsed.getPort());
    }

    private @Nullable String text(String name) {
        String text = binder.bind(PREFIX + name, String.class).orElse(null);
        return text == null || text.isEmpty() ? null : text;
    }

    private List<String> list(String name) {
        return binder.bind(PREFIX + name, Bindable.listOf(String.class)).orElseGet(List::of);
    }
}
