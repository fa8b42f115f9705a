package dev.torc.search.text;

import dev.torc.search.schema.Latin1;
import org.jspecify.annotations.Nullable;
import org.tartarus.snowball.SnowballStemmer;

/** Finds the stems of one language's words, with Snowball. It loads that code for its first word. One thread. */
public final class Stemmer {
    /** Shorter words have no stem, as by Redis's default {@code MINSTEMLEN}. */
    private static final int WORD_MIN = 4;

    private static final int WORD_MAX = 128;

    private final String language;
    private @Nullable SnowballStemmer snowball;

    /** @param language one of {@link Languages#ALL} */
    public Stemmer(String language) {
        this.language = language;
    }

    /** Returns the stem of a word in lower case, or the word itself if it has none. */
    public String stem(String word) {
        String unicode = word.length() < WORD_MIN || word.length() > WORD_MAX ? null : Latin1.decode(word);
        if (unicode == null) {
            return word;
        }
        if (snowball == null) {
            snowball = load();
        }
        snowball.setCurrent(unicode);
        snowball.stem();
        String stem = snowball.getCurrent();
        return stem.isEmpty() || stem.equals(unicode) ? word : Latin1.encode(stem);
    }

    private SnowballStemmer load() {
        String name = Character.toUpperCase(language.charAt(0)) + language.substring(1);
        try {
            return Class.forName("org.tartarus.snowball.ext." + name + "Stemmer")
                    .asSubclass(SnowballStemmer.class)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("no stemmer for " + language, e);
        }
    }
}
