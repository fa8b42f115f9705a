package dev.torc.ai;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.stream.IntStream;
import org.springframework.ai.document.Document;
import org.springframework.ai.embedding.Embedding;
import org.springframework.ai.embedding.EmbeddingModel;
import org.springframework.ai.embedding.EmbeddingRequest;
import org.springframework.ai.embedding.EmbeddingResponse;
import org.springframework.ai.vectorstore.SearchRequest;
import org.springframework.ai.vectorstore.redis.RedisVectorStore;
import org.springframework.ai.vectorstore.redis.RedisVectorStore.Algorithm;
import org.springframework.ai.vectorstore.redis.RedisVectorStore.MetadataField;
import redis.clients.jedis.JedisPooled;

/** Uses Spring AI's {@code RedisVectorStore}. */
@SuppressWarnings("deprecation") // the store demands a JedisPooled
final class SpringAi {
    private final RedisVectorStore store;

    private SpringAi(JedisPooled jedis, Algorithm algorithm) {
        store = RedisVectorStore.builder(jedis, new Model())
                .indexName("spring-" + algorithm)
                .prefix(algorithm + ":")
                .vectorAlgorithm(algorithm)
                .metadataFields(MetadataField.tag("brand"), MetadataField.numeric("price"), MetadataField.text("note"))
                .initializeSchema(true)
                .build();
        store.afterPropertiesSet();
    }

    public static void main(String[] args) {
        try (JedisPooled jedis = PatientJedis.connect(args[0])) {
            for (Algorithm algorithm : Algorithm.values()) {
                new SpringAi(jedis, algorithm).fill();
                SpringAi restarted = new SpringAi(jedis, algorithm);
                restarted.findsTheNearest();
                restarted.filters();
                restarted.findsByRangeAndText();
                restarted.deletes();
            }
        }
        System.out.println("done");
    }

    private void fill() {
        store.add(Product.ALL.stream()
                .map(product -> new Document(product.id(), product.text(), product.metadata()))
                .toList());
    }

    private void findsTheNearest() {
        List<Document> found = store.similaritySearch(question().topK(2).build());

        assertThat(ids(found)).containsExactly("kettle", "tea");
        assertThat(found.get(0).getText()).isEqualTo("a kettle for tea");
        assertThat(found.get(0).getMetadata()).containsEntry("brand", "acme").containsEntry("price", "20");
        assertThat(found.get(0).getScore()).isCloseTo(1, within(1e-5));
        assertThat(found.get(1).getScore()).isCloseTo(0.872678, within(1e-5));
    }

    private void filters() {
        assertThat(where("brand == 'acme'")).containsExactly("kettle", "bicycle");
        assertThat(where("brand in ['bloom', 'leaf house']")).containsExactly("tea", "rose");
        assertThat(where("brand != 'acme' && price > 5")).containsExactly("rose");
        assertThat(where("(price < 8 || price >= 300) && brand nin ['bloom']")).containsExactly("tea", "bicycle");
        assertThat(where("note == 'quickly'")).containsExactly("kettle", "bicycle");
    }

    private void findsByRangeAndText() {
        assertThat(ids(store.searchByRange(Product.QUESTION, 0.85))).containsExactlyInAnyOrder("kettle", "tea");
        assertThat(ids(store.searchByRange(Product.QUESTION, 0.7, "@brand:{acme}")))
                .containsExactlyInAnyOrder("kettle", "bicycle");
        assertThat(ids(store.searchByText("gardens", "content"))).containsExactly("rose");
        assertThat(ids(store.searchByText("hot water", "note", 10, "brand == 'acme'")))
                .containsExactly("kettle");
    }

    private void deletes() {
        assertThat(store.count()).isEqualTo(4);
        store.delete(List.of("kettle"));
        store.delete("price <= 5");
        assertThat(store.count("@brand:{acme}")).isEqualTo(1);
        assertThat(ids(store.similaritySearch(question().topK(2).build()))).containsExactly("bicycle", "rose");
    }

    private static SearchRequest.Builder question() {
        return SearchRequest.builder().query(Product.QUESTION);
    }

    private List<String> where(String filter) {
        return ids(store.similaritySearch(question().filterExpression(filter).build()));
    }

    private static List<String> ids(List<Document> documents) {
        return documents.stream().map(Document::getId).toList();
    }

    private static final class Model implements EmbeddingModel {
        @Override
        public EmbeddingResponse call(EmbeddingRequest request) {
            List<String> texts = request.getInstructions();
            return new EmbeddingResponse(IntStream.range(0, texts.size())
                    .mapToObj(i -> new Embedding(Embedder.embed(texts.get(i)), i))
                    .toList());
        }

        @Override
        public float[] embed(Document document) {
            return Embedder.embed(document.getText());
        }
    }
}
