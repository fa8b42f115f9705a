package dev.torc.follow.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The form of a key or tag, such as {@code product:{id}}: fixed text, and places for the values of columns. */
public record Template(List<Part> parts) {
    /** A piece of a template. */
    public sealed interface Part {}

    /** Text that all names of a template have. */
    public record Fixed(String text) implements Part {}

    /** @param isJson whether the value stands within the quotes of a JSON string */
    public record Column(String name, boolean isJson) implements Part {}

    public Template {
        parts = List.copyOf(parts);
    }

    /**
     * Parses text with columns in braces. A doubled brace stands for a brace.
     *
     * @throws IllegalArgumentException if a brace has no partner
     */
    public static Template parse(String text) {
        List<Part> parts = new ArrayList<>();
        StringBuilder fixed = new StringBuilder();
        int at = 0;
        while (at < text.length()) {
            char c = text.charAt(at);
            if (text.startsWith("{{", at) || text.startsWith("}}", at)) {
                fixed.append(c);
                at += 2;
            } else if (c != '{' && c != '}') {
                fixed.append(c);
                at++;
            } else {
                int end = text.indexOf('}', at);
                if (end <= at + 1 || text.lastIndexOf('{', end) != at) {
                    throw new IllegalArgumentException(
                            "'" + text + "' (expected: {column} for a value, and {{ or }} for a brace)");
                }
                endFixed(fixed, parts);
                parts.add(new Column(text.substring(at + 1, end), false));
                at = end + 1;
            }
        }
        endFixed(fixed, parts);
        return new Template(parts);
    }

    private static void endFixed(StringBuilder fixed, List<Part> parts) {
        if (!fixed.isEmpty()) {
            parts.add(new Fixed(fixed.toString()));
            fixed.setLength(0);
        }
    }

    public List<String> columns() {
        List<String> names = new ArrayList<>();
        for (Part part : parts) {
            if (part instanceof Column column) {
                names.add(column.name);
            }
        }
        return names;
    }

    /** Returns a row's key or tag, or null if one of the values is NULL. */
    public @Nullable String of(Row row) {
        StringBuilder name = new StringBuilder();
        for (Part part : parts) {
            switch (part) {
                case Fixed fixed -> name.append(fixed.text);
                case Column column -> {
                    String value = row.text(column.name);
                    if (value == null) {
                        return null;
                    }
                    name.append(column.isJson ? SpringKey.escaped(value) : value);
                }
            }
        }
        return name.toString();
    }

    /**
     * Returns the values from which {@link #of} makes a name. The list is empty if there are none, and has two rows if
     * the name can be cut in several ways.
     */
    public List<Map<String, String>> rowsOf(String name) {
        return NameParser.rows(this, name);
    }

    /** Returns the pattern, as for SCAN, that matches the names of all rows. */
    public String pattern() {
        return written(text -> text.replaceAll("[*?\\[\\]\\\\]", "\\\\$0"), _ -> "*");
    }

    /** Writes the template in another syntax, by a function for its fixed texts and one for its columns' names. */
    public String written(UnaryOperator<String> ofText, UnaryOperator<String> ofColumn) {
        return parts.stream()
                .map(part -> switch (part) {
                    case Fixed fixed -> ofText.apply(fixed.text);
                    case Column column -> ofColumn.apply(column.name);
                })
                .collect(Collectors.joining());
    }

    /**
     * Returns the family of all rows' tags: their text up to the first colon. It is null if a value is a part of it.
     */
    public @Nullable String family() {
        return parts.getFirst() instanceof Fixed first && first.text.contains(":")
                ? first.text.substring(0, first.text.indexOf(':'))
                : null;
    }

    @Override
    public String toString() {
        return written(text -> text.replace("{", "{{").replace("}", "}}"), column -> "{" + column + "}");
    }
}
