package dev.torc.store.notes;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a search index as it is stored and carried: the arguments of FT.CREATE, from the index's name on.
 *
 * @param words in Latin-1; at least one
 */
public record IndexDefinition(List<String> words) {
    public IndexDefinition {
        words = List.copyOf(words);
    }

    public String name() {
        return words.getFirst();
    }

    /** Returns the words in one text. Each has its length and a colon before it, and a space behind it. */
    public String text() {
        StringBuilder text = new StringBuilder();
        words.forEach(
                word -> text.append(word.length()).append(':').append(word).append(' '));
        return text.toString();
    }

    /** Reads a {@link #text}. Returns null if it is malformed. */
    public static @Nullable IndexDefinition of(String text) {
        List<String> words = new ArrayList<>();
        for (int at = 0; at < text.length(); ) {
            int colon = text.indexOf(':', at);
            if (colon < 0 || !text.substring(at, colon).matches("0|[1-9][0-9]{0,6}")) {
                return null;
            }
            int end = colon + 1 + Integer.parseInt(text, at, colon, 10);
            if (!text.startsWith(" ", end)) {
                return null;
            }
            words.add(text.substring(colon + 1, end));
            at = end + 1;
        }
        return words.isEmpty() ? null : new IndexDefinition(words);
    }

    /** Returns the index's name in a {@link #text}. A malformed text is its own name, so that it can be listed. */
    public static String nameIn(String text) {
        IndexDefinition definition = of(text);
        return definition == null ? text : definition.name();
    }
}
