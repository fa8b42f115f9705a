package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.torc.spring.CacheTags;
import dev.torc.spring.InvalidateTags;
import dev.torc.testing.TorcExtension;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;

class ShopTest {
    @RegisterExtension
    static final TorcExtension TORC = new TorcExtension();

    public record Page(int id, int edition, ZonedDateTime made) {}

    @SpringBootApplication
    @EnableCaching
    static class Shop {
        private int editions;

        @Cacheable(cacheNames = "pages", sync = true)
        @CacheTags("'product:' + #result.id")
        public Page page(int id) {
            return new Page(id, ++editions, ZonedDateTime.now(ZoneId.of("Europe/Berlin")));
        }

        @InvalidateTags("'product:' + #id")
        public void save(int id) {}
    }

    @Test
    void pageIsCachedUntilItsProductIsSaved() {
        try (var application = SpringApplication.run(Shop.class, "--torc.uris=" + TORC.uri(), "--torc.timeout=10s")) {
            Shop shop = application.getBean(Shop.class);
            Page first = shop.page(7);
            assertEquals(first, shop.page(7));

            shop.save(7);

            assertEquals(2, shop.page(7).edition());
        }
    }
}
