package dev.torc.ai;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.redis.vl.extensions.cache.CacheHit;
import com.redis.vl.extensions.cache.SemanticCache;
import com.redis.vl.index.SearchIndex;
import com.redis.vl.query.CountQuery;
import com.redis.vl.query.Filter;
import com.redis.vl.schema.VectorField;
import com.redis.vl.utils.vectorize.BaseVectorizer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.commands.ProtocolCommand;

/** Uses RedisVL's {@code SemanticCache}. */
final class RedisVl {
    private final UnifiedJedis jedis;
    private final SemanticCache cache;

    /** The library drops its index and creates it again, so that the server has to index what is there. */
    private RedisVl(UnifiedJedis jedis) {
        this.jedis = jedis;
        cache = new SemanticCache.Builder()
                .name("answers")
                .redisClient(jedis)
                .vectorizer(new Vectorizer())
                .distanceThreshold(0.3f)
                .ttl(3600)
                .build();
    }

    public static void main(String[] args) {
        try (UnifiedJedis jedis = PatientJedis.connect(args[0])) {
            new RedisVl(jedis).fill();
            RedisVl restarted = new RedisVl(jedis);
            restarted.hitsLikeQuestions();
            restarted.readsTheSchemaBack();
            restarted.forgets();
        }
        System.out.println("done");
    }

    private void fill() {
        cache.store("Which kettle is best for tea?", "The blue one.", Map.of("user", "ann@example.org"));
        cache.store("Which tea is best?", "The green one.", Map.of("user", "bob"));
        cache.store("When does a rose bloom?", "In June.", Map.of("user", "bob"));
    }

    private void hitsLikeQuestions() {
        assertThat(answer("Name a good tea kettle")).isEqualTo("The blue one.");
        assertThat(cache.check("Where is my bicycle?")).isEmpty();

        CacheHit forBob =
                cache.check("Name a good tea kettle", Filter.tag("user", "bob")).orElseThrow();
        assertThat(forBob.getResponse()).isEqualTo("The green one.");
        assertThat(forBob.getDistance()).isCloseTo(0.254644f, within(1e-5f));
        assertThat(cache.checkTopK("tea", 2))
                .map(CacheHit::getResponse)
                .containsExactly("The green one.", "The blue one.");
    }

    private void readsTheSchemaBack() {
        SearchIndex index = SearchIndex.fromExisting("answers", jedis);

        assertThat(index.getPrefix()).isEqualTo("answers:");
        VectorField vector = (VectorField) index.getSchema().getField("prompt_vector");
        assertThat(vector.getDimensions()).isEqualTo(Embedder.DIMENSIONS);
        assertThat(index.count(new CountQuery(Filter.tag("user", "bob")))).isEqualTo(2);
    }

    private void forgets() {
        cache.update("When does a rose bloom?", "In May.");
        assertThat(answer("Tell me about the rose")).isEqualTo("In May.");

        Object id = cache.check("rose").orElseThrow().getMetadata().get("id");
        jedis.sendCommand(command("TAG"), "answers:" + id, "plant:7");
        jedis.sendCommand(command("INVALIDATE"), "TAG", "plant:7");
        assertThat(cache.check("Tell me about the rose")).isEmpty();

        cache.clear(Filter.tag("user", "ann@example.org"));
        assertThat(answer("Name a good tea kettle")).isEqualTo("The green one.");
        cache.clear();
        assertThat(cache.checkTopK("tea", 2)).isEmpty();
    }

    private String answer(String question) {
        return cache.check(question).orElseThrow().getResponse();
    }

    private static ProtocolCommand command(String name) {
        return () -> name.getBytes(StandardCharsets.US_ASCII);
    }

    private static final class Vectorizer extends BaseVectorizer {
        Vectorizer() {
            super("words", Embedder.DIMENSIONS);
        }

        @Override
        protected float[] generateEmbedding(String text) {
            return Embedder.embed(text);
        }

        @Override
        protected List<float[]> generateEmbeddingsBatch(List<String> texts, int batchSize) {
            return texts.stream().map(Embedder::embed).toList();
        }
    }
}
