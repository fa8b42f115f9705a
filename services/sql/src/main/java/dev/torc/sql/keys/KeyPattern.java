package dev.torc.sql.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.torc.store.hashing.Slots;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A pattern of keys: literal parts, with any text between them.
 *
 * @param parts {@code user:*} has the parts "user:" and ""; a single part matches only itself
 */
public record KeyPattern(List<String> parts) implements Serializable {
    /** Reads a pattern whose only special character is {@code *}. */
    public static KeyPattern of(String text) {
        return new KeyPattern(List.of(text.split("\\*", -1)));
    }

    /**
     * Returns a pattern that matches at least the keys that SQL's LIKE matches.
     *
     * @param escape the character after ESCAPE, or empty
     */
    public static KeyPattern ofLike(String like, String escape) {
        List<String> parts = new ArrayList<>();
        StringBuilder part = new StringBuilder();
        boolean isEscaped = false;
        for (int i = 0; i < like.length(); i++) {
            char c = like.charAt(i);
            if (!isEscaped && escape.indexOf(c) >= 0) {
                isEscaped = true;
            } else if (!isEscaped && (c == '%' || c == '_')) { // SCAN's ? is one byte, but _ is one character
                parts.add(part.toString());
                part.setLength(0);
            } else {
                part.append(c);
                isEscaped = false;
            }
        }
        parts.add(part.toString());
        return new KeyPattern(parts);
    }

    String prefix() {
        return parts.getFirst();
    }

    boolean matches(String key) {
        if (parts.size() == 1) {
            return key.equals(prefix());
        }
        int from = prefix().length();
        for (String part : parts.subList(1, parts.size() - 1)) {
            int found = key.indexOf(part, from);
            if (found < 0) {
                return false;
            }
            from = found + part.length();
        }
        return key.startsWith(prefix())
                && key.endsWith(parts.getLast())
                && from + parts.getLast().length() <= key.length();
    }

    /** Returns the slot of all matching keys if the prefix has a whole hash tag, else -1. */
    int slot() {
        int open = prefix().indexOf('{');
        return open >= 0 && prefix().indexOf('}', open) > open + 1 ? Slots.of(prefix().getBytes(UTF_8)) : -1;
    }

    /** Returns the argument for SCAN's MATCH. */
    String glob() {
        return parts.stream()
                .map(part -> part.replaceAll("[\\\\*?\\[\\]]", "\\\\$0"))
                .collect(Collectors.joining("*"));
    }
}
