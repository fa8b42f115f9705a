package dev.torc.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.follow.rules.RulesFile;
import dev.torc.nodes.Cluster;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnshieldedKeysTest {
    private static final String RULES = """
            products:
              keys: ["product:{id}", "ann's:{id}:price", "{id}"]
              caches: ["prices:{id}"]
              spring: ["offers(Long id)"]
              patterns: []
            pages:
              keys: ["page:{id}", "product:{product}"]
            """;

    private static Optional<String> advice(String address) throws IOException {
        return UnshieldedKeys.advice(RulesFile.parse("rules.yml", RULES), Cluster.at(address));
    }

    @Test
    void theCommandHasThePlainKeysThatNoRuleCovers() throws IOException {
        try (TestCache cache = new TestCache()) {
            String server = " --server " + cache.address();
            assertThat(advice(cache.address()).orElseThrow())
                    .endsWith("\n  torc shield 'product:*' 'ann'\\''s:*:price' 'page:*'" + server);

            cache.call("SHIELD", "ADD", "product:[0-9]*", "ann*", "page:1");
            assertThat(advice(cache.address()).orElseThrow()).endsWith("\n  torc shield 'page:*'" + server);

            cache.call("CONFIG", "SET", "shield", "page:*");
            assertThat(advice(cache.address())).isEmpty();

            cache.call("ACL", "SETUSER", "default", "-shield");
            assertThat(advice(cache.address()).orElseThrow())
                    .startsWith("This user may not run SHIELD LIST.")
                    .contains("torc shield 'product:*' ");
        }
    }

    @Test
    @Large
    void aServerWithoutAShieldOrWithoutAnAnswerGetsNoAdvice(@TempDir Path directory) throws IOException {
        try (RedisServer redis = RedisServer.start(directory)) {
            assertThat(advice("127.0.0.1:" + redis.port())).isEmpty();
        }
        assertThat(advice("127.0.0.1:" + FreePort.find())).isEmpty();
    }
}
