package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.torc.client.Torc;
import dev.torc.testing.TorcExtension;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class OutageTest {
    @RegisterExtension
    static final TorcExtension TORC = new TorcExtension();

    @Test
    void usersComeFromTheDatabaseWhileTheCacheIsGone() {
        var builder = Torc.builder(TORC.uri()).timeout(Duration.ofSeconds(10));
        try (Torc torc = builder.connect()) {
            var users = torc.cache("users", String.class).build(id -> "from the database");
            users.put("42", "from the cache");
            assertEquals("from the cache", users.get("42"));

            TORC.server().kill();

            assertEquals("from the database", users.get("42"));
        }
    }
}
