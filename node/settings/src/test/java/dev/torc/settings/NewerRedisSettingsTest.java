package dev.torc.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Large
@Timeout(60)
class NewerRedisSettingsTest {
    @Test
    void everySettingOfANewerRedisIsKnown(@TempDir Path directory) {
        Settings settings = new Settings("/");
        try (RedisServer redis = RedisServer.startNewer(directory, "--save", "")) {
            List<String> pairs = redis.list("CONFIG", "GET", "*");
            assertThat(IntStream.range(0, pairs.size() / 2).mapToObj(i -> pairs.get(2 * i)))
                    .contains("locale-collate")
                    .filteredOn(name -> settings.find(name) == null)
                    .as("names to add to NewerServersSettings")
                    .isEmpty();
        }
    }
}
