package dev.torc.messaging.shards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.ClusterView.Node;
import dev.torc.commands.call.environment.ClusterView.Shard;
import dev.torc.store.hashing.Slots;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShardLinksTest {
    private static final int LOOPS = 64;

    /** Each shard has two nodes. */
    @ParameterizedTest
    @CsvSource({"2, 64", "8, 16", "128, 1", "250, 1"})
    void theLargerAClusterTheFewerLoopsHaveLinks(int shardCount, int carriers) {
        List<Shard> shards = IntStream.range(0, shardCount)
                .mapToObj(i -> new Shard("shard" + i, 1, node(2 * i), List.of(node(2 * i + 1)), true))
                .toList();
        ClusterView view = new ClusterView(1, node(0), shards, List.of(), new short[Slots.COUNT]);

        assertThat(IntStream.range(0, LOOPS)
                        .map(loop -> ShardLinks.carrierOf(loop, view))
                        .distinct())
                .containsExactlyElementsOf(IntStream.range(0, carriers).boxed().toList());
    }

    private static Node node(int i) {
        return new Node("%040d".formatted(i), "127.0.0.1", "", 7000 + i, 0, "", false);
    }
}
