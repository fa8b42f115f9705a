package dev.torc.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShardLimitTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a smaller node that can hold the data lowers it, 1000, 100, 1000, 400, 400",
        "a node that cannot hold the data does not, 1000, 900, 1000, 400, 1000",
        "a full cache stays at the smaller node's capacity, 400, 401, 1000, 400, 400",
        "a nearly equal node neither evicts nor is outgrown, 400, 400, 1000, 395, 400",
        "it rises once all nodes have grown, 400, 400, 1000, 800, 800",
        "it falls once all nodes have shrunk, 1000, 900, 400, 300, 400"
    })
    void theLimitSettlesInOneStep(String scenario, long limit, long used, long first, long second, long expected) {
        List<Long> capacities = List.of(first, second);
        assertThat(ShardLimit.next(limit, used, capacities)).as(scenario).isEqualTo(expected);
        assertThat(ShardLimit.next(expected, used, capacities)).as(scenario).isEqualTo(expected);
    }
}
