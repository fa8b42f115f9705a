package dev.torc.spring;

import dev.torc.client.CacheBuilder;
import dev.torc.client.KeyCodec;
import dev.torc.client.Torc;
import dev.torc.client.value.ValueCodec;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.support.NullValue;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;
import org.springframework.data.domain.Slice;
import org.springframework.data.redis.cache.RedisCache;
import org.springframework.data.redis.serializer.SerializationException;

/**
 * The keys, values and TTLs of one of Spring's Redis caches. Instances with and without the starter therefore share
 * their entries, and see each other's evictions during a rolling deployment.
 */
final class RedisLayout extends RedisCache implements Layout, ValueCodec<Object> {
    /** Precedes a value that Spring's serializer refuses, and that no instance without the starter can have cached. */
    private static final byte[] JSON_MARK = "torc-json:".getBytes(StandardCharsets.US_ASCII);

    private final ValueCodec<Object> json;
    private final Cache model;

    private record Key(Object given, String name) {}

    private RedisLayout(Cache model, RedisCache like, ValueCodec<Object> json) {
        super(like.getName(), like.getNativeCache(), like.getCacheConfiguration());
        this.json = json;
        this.model = model;
    }

    static @Nullable Layout of(@Nullable Cache model, ValueCodec<Object> json) {
        Cache plain = model instanceof TransactionAwareCacheDecorator decorator ? decorator.getTargetCache() : model;
        return model == null ? null : new RedisLayout(model, (RedisCache) Objects.requireNonNull(plain), json);
    }

    @Override
    public Object resolve(Object key) {
        return key instanceof Key ? key : new Key(key, createCacheKey(key));
    }

    @Override
    public CacheBuilder<Object, Object> begin(Torc torc) {
        String name = URLEncoder.encode(getName(), StandardCharsets.UTF_8).replace("*", "%2A");
        return torc.cache(name, this)
                .keys(KeyCodec.<Object>of(key -> ((Key) resolve(key)).name, text -> new Key(text, text)))
                .keyPrefix("")
                .expireEach(this::ttl)
                .compressAbove(Integer.MAX_VALUE);
    }

    private @Nullable Duration ttl(Object key, Object value) {
        Duration ttl = getCacheConfiguration()
                .getTtlFunction()
                .getTimeToLive(((Key) resolve(key)).given, fromStoreValue(Tagged.unwrap(value)));
        return ttl.toMillis() < 1 ? null : ttl;
    }

    @Override
    public byte[] encode(Object value) {
        Object plain = Objects.requireNonNull(Tagged.unwrap(value));
        try {
            byte[] bytes = serializeCacheValue(plain);
            if (plain instanceof Slice<?>) {
                deserializeCacheValue(bytes); // Spring's JSON serializers write pages that they cannot read
            }
            return bytes;
        } catch (SerializationException e) {
            byte[] text = json.encode(plain);
            return ByteBuffer.allocate(JSON_MARK.length + text.length)
                    .put(JSON_MARK)
                    .put(text)
                    .array();
        }
    }

    @Override
    public Object decode(byte[] bytes) {
        if (Arrays.mismatch(bytes, JSON_MARK) == JSON_MARK.length) {
            return json.decode(Arrays.copyOfRange(bytes, JSON_MARK.length, bytes.length));
        }
        return Objects.requireNonNullElse(deserializeCacheValue(bytes), NullValue.INSTANCE);
    }

    @Override
    public boolean storesNull() {
        return isAllowNullValues();
    }

    /** Scans like Spring, because the entries of instances without the starter lack the cache's tag. */
    @Override
    public void clear(dev.torc.client.Cache<Object, Object> cache) {
        invalidate();
    }

    /** Leaves a cache to Spring if it has time-to-idle, or keys that are not plain text. */
    @Override
    public Cache decorate(Cache cache) {
        if (getCacheConfiguration().isTimeToIdleEnabled()
                || !Arrays.equals(serializeCacheKey("\u00e9"), "\u00e9".getBytes(StandardCharsets.UTF_8))) {
            return model;
        }
        return model instanceof TransactionAwareCacheDecorator ? new TransactionAwareCacheDecorator(cache) : cache;
    }
}
