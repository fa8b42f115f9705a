package example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.testing.TestCluster;
import dev.torc.testing.WithTorc;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.data.redis.core.StringRedisTemplate;

@SpringBootTest
@WithTorc
class SpringDataTest {
    @SpringBootApplication
    static class Shop {}

    @Test
    void countsVisits(@Autowired StringRedisTemplate redis) {
        assertThat(redis.opsForValue().increment("visits")).isOne();
    }

    @Nested
    @WithTorc(shards = 2)
    class InACluster {
        private static final Set<TestCluster> CLUSTERS = new HashSet<>();

        @RepeatedTest(2)
        void spreadsKeysOverShards(@Autowired StringRedisTemplate redis, @Autowired TestCluster cluster) {
            CLUSTERS.add(cluster);
            assertThat(CLUSTERS).as("the cluster is emptied, not replaced").hasSize(1);
            assertThat(redis.keys("*")).isEmpty();
            redis.opsForValue().multiSet(Map.of("a", "1", "b", "2"));
            assertThat(redis.opsForValue().multiGet(List.of("a", "b"))).containsExactly("1", "2");
            assertThat(redis.getRequiredConnectionFactory().getClusterConnection().clusterGetNodes()).hasSize(2);
        }
    }
}
