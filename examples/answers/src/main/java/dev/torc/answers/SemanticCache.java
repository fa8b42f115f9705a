package dev.torc.answers;

import dev.torc.answers.Model.Answer;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.json.JSONArray;
import org.json.JSONObject;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.search.Document;
import redis.clients.jedis.search.FTSearchParams;
import redis.clients.jedis.search.RediSearchUtil;

/** Keeps a model's answers as JSON documents, and finds them by the meaning of their questions. */
final class SemanticCache {
    /** Questions up to this cosine distance count as the same. The right value depends on the embedding model. */
    private static final double SAME_WITHIN = 0.15;

    private static final int KEEP_SECONDS = 24 * 3600;

    /** How long the model may take before another client may try. */
    private static final int LEASE_MS = 120_000;

    /** @param distance from the question that the answer was written for; null if the model has just written it */
    record Reply(String text, @Nullable Double distance) {}

    private final UnifiedJedis torc;
    private final Embedder embedder;
    private final Model model;

    SemanticCache(UnifiedJedis torc, Embedder embedder, Model model) {
        this.torc = torc;
        this.embedder = embedder;
        this.model = model;
        if (!torc.ftList().contains("answers")) {
            String create = "FT.CREATE answers ON JSON PREFIX 1 answer: SCHEMA $.vector AS vector"
                    + " VECTOR HNSW 6 TYPE FLOAT32 DIM " + Embedder.DIMENSIONS + " DISTANCE_METRIC COSINE";
            Commands.send(torc, List.of(create.split(" ", -1)));
        }
    }

    Reply ask(String question) throws SQLException {
        float[] vector = embedder.embed(question);
        Reply cached = find(vector);
        return cached != null ? cached : load(question, vector);
    }

    private @Nullable Reply find(float[] vector) {
        FTSearchParams options = FTSearchParams.searchParams()
                .addParam("question", RediSearchUtil.toByteArray(vector))
                .returnFields("$.text", "distance");
        String query = "*=>[KNN 1 @vector $question AS distance]";
        for (Document nearest : torc.ftSearch("answers", query, options).getDocuments()) {
            double distance = Double.parseDouble(nearest.getString("distance"));
            if (distance <= SAME_WITHIN) {
                return new Reply(nearest.getString("$.text"), distance);
            }
        }
        return null;
    }

    /**
     * Asks the model under a load lease. A row may change while the model writes. The server then refuses the answer,
     * because one of its tags was invalidated after the lease began.
     */
    private Reply load(String question, float[] vector) throws SQLException {
        String key = "answer:" + question;
        List<?> fetched = (List<?>) Commands.send(torc, List.of("FETCH", key, "LEASE", Integer.toString(LEASE_MS)));
        if (fetched.get(0) instanceof byte[] document) { // another client has asked the same meanwhile
            return new Reply(new JSONObject(text(document)).getString("text"), 0.0);
        }
        if (!(fetched.get(1) instanceof byte[] lease)) { // another client asks the same, and takes too long
            return new Reply(model.answer(question).text(), null);
        }
        try {
            Answer answer = model.answer(question);
            store(key, vector, answer, text(lease));
            return new Reply(answer.text(), null);
        } catch (SQLException | RuntimeException e) {
            Commands.send(torc, List.of("RELEASE", key, text(lease)));
            throw e;
        }
    }

    private void store(String key, float[] vector, Answer answer, String lease) {
        JSONObject document = new JSONObject().put("text", answer.text()).put("vector", new JSONArray(vector));
        List<String> set = new ArrayList<>(List.of("JSON.SET", key, "$", document.toString()));
        set.addAll(List.of("EX", Integer.toString(KEEP_SECONDS), "LEASE", lease));
        set.addAll(List.of("TAGS", Integer.toString(answer.sources().size())));
        set.addAll(answer.sources());
        Commands.send(torc, set);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
