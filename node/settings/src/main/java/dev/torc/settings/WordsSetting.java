package dev.torc.settings;

import java.util.List;

/** A setting whose value is several words, which may need quotes. A rewritten file usually omits its default. */
abstract class WordsSetting<V> extends Setting<V> {
    WordsSetting(Spec spec, V defaultValue) {
        super(spec, defaultValue);
    }

    /** Returns the words that {@link #parse} turns into this value. */
    abstract List<String> words(V shown);

    /** Returns no words for a single empty one, which is how a file says that there are none. */
    static List<String> listed(List<String> words) {
        return words.equals(List.of("")) ? List.of() : List.copyOf(words);
    }

    @Override
    final boolean takesManyWords() {
        return true;
    }

    @Override
    final String text(V shown) {
        return String.join(" ", words(shown));
    }

    @Override
    void rewrite(Rewriter rewriter) {
        if (!isDefault()) {
            rewriter.line(name(), ConfigText.joinValue(words(value())), true);
        }
    }
}
