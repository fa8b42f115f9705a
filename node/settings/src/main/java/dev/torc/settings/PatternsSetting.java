package dev.torc.settings;

import java.util.List;

/** Glob patterns, as KEYS has them, with blanks between. */
public final class PatternsSetting extends Setting<List<String>> {
    private static final int MOST_PATTERNS = 100;

    PatternsSetting(Spec spec) {
        super(spec, List.of());
    }

    @Override
    boolean takesManyWords() {
        return true;
    }

    @Override
    List<String> parse(List<String> words) throws InvalidValueException {
        if (words.size() > MOST_PATTERNS) {
            throw new InvalidValueException(words.size() + " patterns (expected: at most " + MOST_PATTERNS + ")");
        }
        return words.stream().filter(word -> !word.isEmpty()).toList();
    }

    @Override
    String text(List<String> shown) {
        return String.join(" ", shown);
    }

    @Override
    String typeName() {
        return "patterns";
    }

    @Override
    void rewrite(Rewriter rewriter) {
        if (isDefault()) {
            rewriter.without(name());
        } else {
            rewriter.line(name(), ConfigText.joinValue(value()), true);
        }
    }
}
