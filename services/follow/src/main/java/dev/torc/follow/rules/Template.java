package dev.torc.follow.rules;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The form of a key or tag, such as {@code product:{id}}: fixed text, and places for the values of columns. */
public record Template(List<Part> parts) {
    /** A name that can be cut into values in more ways than these is not read. */
    public static final int READINGS_MAX = 100;

    /** A piece of a template. */
    public sealed interface Part {}

    /** Text that all names of a template have. */
    public record Fixed(String text) implements Part {}

    /** @param isJson whether the value stands within the quotes of a JSON string */
    public record Column(String name, boolean isJson) implements Part {}

    /** A column or a group, whose text goes through filters from the first to the last. */
    public record Filtered(Template inner, List<Filter> filters) implements Part {
        public Filtered {
            filters = List.copyOf(filters);
        }

        /** Returns what stands between the part's braces. */
        String name() {
            String text = inner.parts.size() == 1 && inner.parts.getFirst() instanceof Column column
                    ? TemplateParser.escaped(column.name)
                    : "(" + inner + ")";
            return text + filters.stream().map(filter -> "|" + filter).collect(Collectors.joining());
        }

        /** Returns the length of the result if it is a digest, and otherwise 0. */
        int digits() {
            return filters.stream().mapToInt(Filter::digits).reduce(0, (before, own) -> own == 0 ? before : own);
        }

        /** Whether the filters can have made a text, as far as its case and its digits tell. */
        boolean canBe(String text) {
            Filter letters = filters.getLast() == Filter.UPPER ? Filter.UPPER : Filter.LOWER;
            return (digits() == 0 || (text.length() == digits() && text.chars().allMatch(HexFormat::isHexDigit)))
                    && letters.apply(text).equals(text);
        }

        private @Nullable String of(Row row) {
            String text = inner.of(row);
            for (int i = 0; text != null && i < filters.size(); i++) {
                text = filters.get(i).apply(text);
            }
            return text;
        }
    }

    public Template {
        parts = List.copyOf(parts);
    }

    /**
     * Parses text with columns in braces. A doubled brace stands for a brace.
     *
     * @throws IllegalArgumentException if a brace has no partner
     */
    public static Template parse(String text) {
        return TemplateParser.parse(text);
    }

    public List<String> columns() {
        List<String> names = new ArrayList<>();
        for (Part part : parts) {
            if (part instanceof Column column) {
                names.add(column.name);
            } else if (part instanceof Filtered filtered) {
                names.addAll(filtered.inner.columns());
            }
        }
        return names;
    }

    /** Returns a row's key or tag, or null if one of the values is NULL. */
    public @Nullable String of(Row row) {
        StringBuilder name = new StringBuilder();
        for (Part part : parts) {
            String text = switch (part) {
                case Fixed fixed -> fixed.text;
                case Column column -> row.text(column.name);
                case Filtered filtered -> filtered.of(row);
            };
            if (text == null) {
                return null;
            }
            name.append(part instanceof Column column && column.isJson ? SpringKey.escaped(text) : text);
        }
        return name.toString();
    }

    /**
     * Returns each way to cut a name into values, but one more than {@link #READINGS_MAX} at most. Filters cannot be
     * undone, so the values are those of {@link #withFilteredAsColumns}.
     */
    public List<Map<String, String>> rowsOf(String name) {
        return NameParser.rows(this, name);
    }

    /** Returns the template in which each filtered part is a column with a name such as {@code email|lower}. */
    Template withFilteredAsColumns() {
        return new Template(parts.stream()
                .map(part -> part instanceof Filtered filtered ? new Column(filtered.name(), false) : part)
                .toList());
    }

    /** Returns the pattern, as for SCAN, that matches the names of all rows. */
    public String pattern() {
        return written(
                text -> text.replaceAll("[*?\\[\\]\\\\]", "\\\\$0"),
                _ -> "*",
                filtered -> filtered.digits() == 0 ? "*" : "?".repeat(filtered.digits()));
    }

    /** Writes the template in another syntax, by a function for its fixed texts and one for its values' names. */
    public String written(UnaryOperator<String> ofText, UnaryOperator<String> ofColumn) {
        return written(ofText, ofColumn, filtered -> ofColumn.apply(filtered.name()));
    }

    private String written(
            UnaryOperator<String> ofText, UnaryOperator<String> ofColumn, Function<Filtered, String> ofFiltered) {
        return parts.stream()
                .map(part -> switch (part) {
                    case Fixed fixed -> ofText.apply(fixed.text);
                    case Column column -> ofColumn.apply(column.name);
                    case Filtered filtered -> ofFiltered.apply(filtered);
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
        return written(
                text -> text.replace("{", "{{").replace("}", "}}"),
                column -> "{" + TemplateParser.escaped(column) + "}",
                filtered -> "{" + filtered.name() + "}");
    }
}
