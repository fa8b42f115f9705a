package dev.torc.ai;

import java.util.Collections;
import java.util.List;
import java.util.Locale;

/** Stands for an embedding model: a text's vector counts a few words. The last component keeps it from being zero. */
final class Embedder {
    private static final List<String> WORDS = List.of("kettle", "tea", "bicycle", "wheel", "garden", "rose");

    static final int DIMENSIONS = WORDS.size() + 1;

    private Embedder() {}

    static float[] embed(String text) {
        List<String> words = List.of(text.toLowerCase(Locale.ROOT).split("\\W+"));
        float[] vector = new float[DIMENSIONS];
        for (int i = 0; i < WORDS.size(); i++) {
            vector[i] = Collections.frequency(words, WORDS.get(i));
        }
        vector[WORDS.size()] = 0.5f;
        return vector;
    }
}
