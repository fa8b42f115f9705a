package dev.torc.settings;

import java.util.List;

/** Glob patterns, as KEYS has them, with blanks between. */
public final class PatternsSetting extends WordsSetting<List<String>> {
    private static final int MOST_PATTERNS = 100;

    PatternsSetting(Spec spec) {
        super(spec, List.of());
    }

    @Override
    List<String> parse(List<String> words) throws InvalidValueException {
        if (words.size() > MOST_PATTERNS) {
            throw new InvalidValueException(words.size() + " patterns (expected: at most " + MOST_PATTERNS + ")");
        }
        return words.stream().filter(word -> !word.isEmpty()).toList();
    }

    @Override
    List<String> words(List<String> shown) {
        return shown;
    }
}
