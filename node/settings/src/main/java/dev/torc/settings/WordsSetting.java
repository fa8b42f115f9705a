package dev.torc.settings;

import java.util.List;

/** A setting whose value is several words, which may need quotes. A rewritten file leaves its default out. */
abstract class WordsSetting<V> extends Setting<V> {
    WordsSetting(Spec spec, V defaultValue) {
        super(spec, defaultValue);
    }

    /** Returns the words that {@link #parse} turns into this value. */
    abstract List<String> words(V shown);

    @Override
    final boolean takesManyWords() {
        return true;
    }

    @Override
    final String text(V shown) {
        return String.join(" ", words(shown));
    }

    @Override
    final void rewrite(Rewriter rewriter) {
        if (isDefault()) {
            rewriter.without(name());
        } else {
            rewriter.line(name(), ConfigText.joinValue(words(value())), true);
        }
    }
}
