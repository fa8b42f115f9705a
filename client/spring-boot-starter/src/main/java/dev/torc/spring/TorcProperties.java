package dev.torc.spring;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * The settings under {@code torc}.
 *
 * <pre>
 * torc.uris=redis://cache-1:6379,redis://cache-2:6379
 * torc.defaults.expire-after-write=10m
 * torc.caches.users.near-cache=10000
 * </pre>
 */
@ConfigurationProperties("torc")
public class TorcProperties {
    /** Whose keys and values the caches use. */
    public enum Format {
        TORC,
        SPRING_REDIS
    }

    /** By default, that of Spring's Redis cache if the application is set up for it. */
    private @Nullable Format layout;

    /** One server, or some nodes of a cluster. Without them, spring.data.redis applies. */
    private List<String> uris = new ArrayList<>(List.of("redis://localhost:6379"));

    /** The addresses of each region that gets the calls while all regions before it are lost. */
    private List<List<String>> nextRegions = new ArrayList<>();

    /** How long a call waits for the server. */
    private Duration timeout = Duration.ofSeconds(1);

    /** How long it may take to make a connection. */
    private Duration connectTimeout = Duration.ofSeconds(5);

    /**
     * Beginnings of the names of classes that values may have, beside the application's own packages and the JDK's
     * plain values.
     */
    private List<String> valueClasses = new ArrayList<>();

    /** What holds for a cache unless it has settings of its own. */
    private CacheSettings defaults = new CacheSettings();

    /** Settings by the caches' names. */
    private Map<String, CacheSettings> caches = new HashMap<>();

    public @Nullable Format getLayout() {
        return layout;
    }

    public void setLayout(@Nullable Format layout) {
        this.layout = layout;
    }

    public List<String> getUris() {
        return uris;
    }

    public void setUris(List<String> uris) {
        this.uris = uris;
    }

    public List<List<String>> getNextRegions() {
        return nextRegions;
    }

    public void setNextRegions(List<List<String>> nextRegions) {
        this.nextRegions = nextRegions;
    }

    public Duration getTimeout() {
        return timeout;
    }

    public void setTimeout(Duration timeout) {
        this.timeout = timeout;
    }

    public Duration getConnectTimeout() {
        return connectTimeout;
    }

    public void setConnectTimeout(Duration connectTimeout) {
        this.connectTimeout = connectTimeout;
    }

    public List<String> getValueClasses() {
        return valueClasses;
    }

    public void setValueClasses(List<String> valueClasses) {
        this.valueClasses = valueClasses;
    }

    public CacheSettings getDefaults() {
        return defaults;
    }

    public void setDefaults(CacheSettings defaults) {
        this.defaults = defaults;
    }

    public Map<String, CacheSettings> getCaches() {
        return caches;
    }

    public void setCaches(Map<String, CacheSettings> caches) {
        this.caches = caches;
    }

    /** The settings of one cache. What is not set comes from the defaults. */
    public static class CacheSettings {
        /** When a value is gone. Without it values stay until the server needs their memory. */
        private @Nullable Duration expireAfterWrite;

        /** From when on a value is loaded again in the background, for methods with {@code sync = true}. */
        private @Nullable Duration refreshAfterWrite;

        /**
         * For how long after its expiry a value is still returned if the method fails, for methods with {@code sync =
         * true}.
         */
        private @Nullable Duration staleWhileFailing;

        /** How many values each process keeps in its own memory at most. */
        private @Nullable Integer nearCache;

        /** Raise it when the classes of the values have changed so that old values cannot be read. */
        private @Nullable Integer version;

        public @Nullable Duration getExpireAfterWrite() {
            return expireAfterWrite;
        }

        public void setExpireAfterWrite(@Nullable Duration expireAfterWrite) {
            this.expireAfterWrite = expireAfterWrite;
        }

        public @Nullable Duration getRefreshAfterWrite() {
            return refreshAfterWrite;
        }

        public void setRefreshAfterWrite(@Nullable Duration refreshAfterWrite) {
            this.refreshAfterWrite = refreshAfterWrite;
        }

        public @Nullable Duration getStaleWhileFailing() {
            return staleWhileFailing;
        }

        public void setStaleWhileFailing(@Nullable Duration staleWhileFailing) {
            this.staleWhileFailing = staleWhileFailing;
        }

        public @Nullable Integer getNearCache() {
            return nearCache;
        }

        public void setNearCache(@Nullable Integer nearCache) {
            this.nearCache = nearCache;
        }

        public @Nullable Integer getVersion() {
            return version;
        }

        public void setVersion(@Nullable Integer version) {
            this.version = version;
        }
    }
}
