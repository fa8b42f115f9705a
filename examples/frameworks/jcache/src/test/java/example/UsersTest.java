package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.torc.jcache.TorcConfiguration;
import dev.torc.testing.TorcExtension;
import java.net.URI;
import java.util.Map;
import javax.cache.Cache;
import javax.cache.CacheManager;
import javax.cache.Caching;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class UsersTest {
    @RegisterExtension
    static final TorcExtension TORC = new TorcExtension();

    record User(String name, Map<Integer, String> orders) {}

    @Test
    void userComesBackEqual() {
        System.setProperty("torc.jcache.timeout-ms", "10000");
        try (CacheManager manager = Caching.getCachingProvider().getCacheManager(URI.create(TORC.uri()), null)) {
            var settings = new TorcConfiguration<String, User>().setNearCache(10_000);
            Cache<String, User> users = manager.createCache("users", settings.setTypes(String.class, User.class));
            User ann = new User("Ann", Map.of(1, "tea"));

            users.put("42", ann);

            assertEquals(ann, users.get("42"));
        }
    }
}
