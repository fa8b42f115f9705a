package dev.torc.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.cluster.api.sync.RedisClusterCommands;
import io.lettuce.core.search.arguments.AggregateArgs;
import io.lettuce.core.search.arguments.NumericFieldArgs;
import io.lettuce.core.search.arguments.SearchArgs;
import io.lettuce.core.search.arguments.SortByArgs;
import io.lettuce.core.search.arguments.TagFieldArgs;
import java.util.List;
import java.util.Map;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.search.Document;
import redis.clients.jedis.search.FTSearchParams;
import redis.clients.jedis.search.SearchResult;
import redis.clients.jedis.search.aggr.AggregationBuilder;
import redis.clients.jedis.search.aggr.Reducers;
import redis.clients.jedis.search.schemafields.NumericField;
import redis.clients.jedis.search.schemafields.TagField;
import redis.clients.jedis.search.schemafields.VectorField;

/** Calls the methods that Jedis and Lettuce have for search. */
final class JavaSearches {
    private static final Map<String, String> A = Map.of("n", "1", "c", "red", "v", "\3");
    private static final Map<String, String> B = Map.of("n", "2.5", "c", "red", "v", "\1");

    private JavaSearches() {}

    static void use(UnifiedJedis jedis) {
        Map<String, Object> vector = Map.of("TYPE", "INT8", "DIM", 1, "DISTANCE_METRIC", "L2");
        jedis.ftCreate(
                "i",
                NumericField.of("n"),
                TagField.of("c"),
                new VectorField("v", VectorField.VectorAlgorithm.HNSW, vector));
        jedis.hset("a", A);
        jedis.hset("b", B);

        SearchResult page = jedis.ftSearch(
                "i", "@c:{red}", new FTSearchParams().withScores().limit(1, 1));
        assertThat(page.getTotalResults()).isEqualTo(2);
        assertThat(page.getDocuments()).singleElement().satisfies(found -> {
            assertThat(found.getId()).isEqualTo("b");
            assertThat(found.getScore()).isEqualTo(1);
            assertThat(found.getString("n")).isEqualTo("2.5");
        });
        assertThat(jedis.ftSearch("i", "*", new FTSearchParams().noContent().filter("n", 0, 2))
                        .getDocuments())
                .extracting(Document::getId)
                .containsExactly("a");
        FTSearchParams nearest = new FTSearchParams().addParam("q", new byte[1]).returnFields("d");
        assertThat(jedis.ftSearch("i", "*=>[KNN 2 @v $q AS d]", nearest).getDocuments())
                .extracting(found -> found.getString("d"))
                .containsExactly("1", "9");

        AggregationBuilder sum =
                new AggregationBuilder().groupBy("@c", Reducers.sum("@n").as("s"));
        assertThat(jedis.ftAggregate("i", sum).getResults()).containsExactly(Map.of("c", "red", "s", "3.5"));
        assertThat(jedis.ftDropIndexDD("i")).isEqualTo("OK");
    }

    static void use(RedisClusterCommands<String, String> lettuce) {
        lettuce.ftCreate(
                "i",
                List.of(
                        NumericFieldArgs.builder().name("n").build(),
                        TagFieldArgs.builder().name("c").build()));
        lettuce.hset("a", A);
        lettuce.hset("b", B);

        SortByArgs descending = SortByArgs.builder().attribute("n").descending().build();
        var page = lettuce.ftSearch(
                "i",
                "@c:{red}",
                SearchArgs.<String>builder()
                        .withScores()
                        .sortBy(descending)
                        .limit(0, 1)
                        .build());
        assertThat(page.getCount()).isEqualTo(2);
        assertThat(page.getResults()).singleElement().satisfies(found -> {
            assertThat(found.getId()).isEqualTo("b");
            assertThat(found.getScore()).isEqualTo(1);
            assertThat(found.getFields().get("n").asString()).isEqualTo("2.5");
        });

        var sum = AggregateArgs.GroupBy.of("c")
                .reduce(AggregateArgs.Reducer.sum("@n").as("s"));
        var groups = lettuce.ftAggregate(
                "i", "*", AggregateArgs.builder().groupBy(sum).build());
        assertThat(groups.getReplies().getFirst().getResults())
                .extracting(group -> group.getFields().get("s").asString())
                .containsExactly("3.5");
        assertThat(lettuce.ftDropindex("i", true)).isEqualTo("OK");
    }
}
