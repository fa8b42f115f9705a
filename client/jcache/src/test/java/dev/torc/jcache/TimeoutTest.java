package dev.torc.jcache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.Properties;
import javax.cache.Cache;
import javax.cache.CacheException;
import javax.cache.configuration.MutableConfiguration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The manager's time-out, in front of a server that never answers. */
class TimeoutTest {
    @AutoClose
    private final TorcCachingProvider provider = new TorcCachingProvider();

    @AutoClose
    private final ServerSocket silent;

    TimeoutTest() throws IOException {
        silent = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
    }

    private Cache<String, String> cache(String timeoutMs) {
        Properties properties = new Properties();
        properties.setProperty("torc.jcache.timeout-ms", timeoutMs);
        properties.setProperty("torc.jcache.connect-timeout-ms", "60000");
        return provider.getCacheManager(URI.create("redis://127.0.0.1:" + silent.getLocalPort()), null, properties)
                .createCache("c", new MutableConfiguration<String, String>().setTypes(String.class, String.class));
    }

    @Test
    void aCallWaitsAsLongAsThePropertySays() {
        Cache<String, String> cache = cache("2500");
        long start = System.nanoTime();

        assertThatThrownBy(cache::clear).isInstanceOf(CacheException.class);

        assertThat(Duration.ofNanos(System.nanoTime() - start))
                .isBetween(Duration.ofSeconds(2), Duration.ofSeconds(50));
    }

    @Test
    void aWrongValueIsNamed() {
        assertThatThrownBy(() -> cache("2s"))
                .hasMessage("torc.jcache.timeout-ms, 2s (expected: milliseconds, at least 1)");
    }
}
