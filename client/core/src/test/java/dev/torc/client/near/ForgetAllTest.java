package dev.torc.client.near;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Weigher;
import java.lang.reflect.Field;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ForgetAllTest {
    private static final long LIFE_NANOS = TimeUnit.DAYS.toNanos(1);

    @Test
    void aValueThatIsJustBeingKeptIsForgottenToo() throws ReflectiveOperationException {
        NearCache<String> cache = new NearCache<>(null, "c:", 10, false);
        // Caffeine weighs a value after the check of its counter, and before others can see it.
        Weigher<String, NearCache.Value<String>> forgetting = (key, value) -> {
            if ("old".equals(value.value())) {
                cache.forgetAll();
            }
            return 1;
        };
        Field values = NearCache.class.getDeclaredField("values");
        values.setAccessible(true);
        values.set(
                cache,
                Caffeine.newBuilder().maximumWeight(10).weigher(forgetting).build());
        Confirmation confirmation = new Confirmation(System.nanoTime() + LIFE_NANOS);

        cache.keep("k", new NearCache.Read(null, confirmation, 0), "old", LIFE_NANOS);
        assertThat(cache.get("k")).isNull();

        cache.keep("k", new NearCache.Read(null, confirmation, 1), "new", LIFE_NANOS);
        assertThat(cache.get("k").value()).isEqualTo("new");
    }
}
