package dev.torc.answers;

import dev.langchain4j.model.embedding.EmbeddingModel;
import dev.langchain4j.model.embedding.onnx.allminilml6v2q.AllMiniLmL6V2QuantizedEmbeddingModel;

/** Turns a text into a vector, in this process. The model is all-MiniLM-L6-v2 by Sentence Transformers (Apache-2.0). */
final class Embedder {
    static final int DIMENSIONS = 384;

    private final EmbeddingModel model;

    Embedder() {
        // Without this, the tokenizer's library asks the cloud's metadata service, and reports its use to its makers.
        System.setProperty("ai.djl.offline", "true");
        model = new AllMiniLmL6V2QuantizedEmbeddingModel();
    }

    float[] embed(String text) {
        return model.embed(text).content().vector();
    }
}
