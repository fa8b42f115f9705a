package dev.torc.ai;

import static dev.langchain4j.store.embedding.filter.MetadataFilterBuilder.metadataKey;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.langchain4j.community.store.embedding.redis.RedisEmbeddingStore;
import dev.langchain4j.data.document.Metadata;
import dev.langchain4j.data.embedding.Embedding;
import dev.langchain4j.data.segment.TextSegment;
import dev.langchain4j.store.embedding.EmbeddingMatch;
import dev.langchain4j.store.embedding.EmbeddingSearchRequest;
import dev.langchain4j.store.embedding.filter.Filter;
import java.util.List;
import java.util.Map;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.search.schemafields.NumericField;
import redis.clients.jedis.search.schemafields.TagField;
import redis.clients.jedis.search.schemafields.TextField;

/** Uses langchain4j's {@code RedisEmbeddingStore}. */
final class Langchain4j {
    private final RedisEmbeddingStore store;

    private Langchain4j(UnifiedJedis jedis) {
        store = RedisEmbeddingStore.builder()
                .unifiedJedis(jedis)
                .dimension(Embedder.DIMENSIONS)
                .metadataConfig(Map.of(
                        "brand", TagField.of("$.brand").as("brand"),
                        "price", NumericField.of("$.price").as("price"),
                        "note", TextField.of("$.note").as("note")))
                .build();
    }

    public static void main(String[] args) {
        try (UnifiedJedis jedis = PatientJedis.connect(args[0])) {
            new Langchain4j(jedis).fill();
            Langchain4j restarted = new Langchain4j(jedis);
            restarted.findsTheNearest();
            restarted.filters();
            restarted.removes();
        }
        System.out.println("done");
    }

    private void fill() {
        store.addAll(
                Product.ALL.stream().map(Product::id).toList(),
                Product.ALL.stream().map(product -> embed(product.text())).toList(),
                Product.ALL.stream()
                        .map(product -> TextSegment.from(product.text(), Metadata.from(product.metadata())))
                        .toList());
    }

    private void findsTheNearest() {
        List<EmbeddingMatch<TextSegment>> found = search(null);

        assertThat(found).map(EmbeddingMatch::embeddingId).containsExactly("kettle", "tea", "bicycle");
        assertThat(found.get(0).embedding()).isEqualTo(embed("a kettle for tea"));
        assertThat(found.get(0).embedded().text()).isEqualTo("a kettle for tea");
        assertThat(found.get(0).embedded().metadata().getInteger("price")).isEqualTo(20);
        assertThat(found.get(1).score()).isCloseTo(0.872678, within(1e-5));
    }

    private void filters() {
        assertThat(where(metadataKey("brand").isEqualTo("acme"))).containsExactly("kettle", "bicycle");
        assertThat(where(metadataKey("brand").isIn("bloom", "leaf house"))).containsExactly("tea", "rose");
        assertThat(where(metadataKey("price").isEqualTo(8))).containsExactly("rose");
        assertThat(where(metadataKey("price").isNotEqualTo(20))).containsExactly("tea", "bicycle", "rose");
        assertThat(where(metadataKey("note").isEqualTo("needs water"))).containsExactly("rose");
        assertThat(where(metadataKey("note").isNotIn("hot water", "rides"))).containsExactly("kettle", "rose");

        Filter extreme =
                metadataKey("price").isLessThan(7.5).or(metadataKey("price").isGreaterThan(20));
        assertThat(where(extreme)).containsExactly("tea", "bicycle");
        assertThat(where(Filter.not(extreme).and(metadataKey("brand").isNotEqualTo("acme"))))
                .containsExactly("rose");
    }

    private void removes() {
        store.remove("tea");
        store.removeAll(metadataKey("brand").isEqualTo("acme"));
        assertThat(where(null)).containsExactly("rose");
        store.removeAll();
        assertThat(where(null)).isEmpty();
    }

    private List<EmbeddingMatch<TextSegment>> search(Filter filter) {
        return store.search(EmbeddingSearchRequest.builder()
                        .queryEmbedding(embed(Product.QUESTION))
                        .maxResults(3)
                        .filter(filter)
                        .build())
                .matches();
    }

    private List<String> where(Filter filter) {
        return search(filter).stream().map(EmbeddingMatch::embeddingId).toList();
    }

    private static Embedding embed(String text) {
        return Embedding.from(Embedder.embed(text));
    }
}
