package dev.torc.follow.init;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import dev.torc.follow.rules.RulesFile;
import dev.torc.follow.rules.Template;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Rules for some tables, as YAML with comments. The text is ASCII, so that it survives any terminal and locale. */
public final class Proposal {
    private static final int QUERY_COLUMNS_MAX = 20;
    private static final String HEAD = """
            # Rules for `torc follow`, proposed from the primary keys. docs/database-rules.md explains them.
            # The names of keys and caches are only guesses: change them to those that your application uses.
            # `torc follow inspect` compares each column of a query with the value's field of the same name.
            """;
    private static final String FOREIGN_TAGS =
            "# Tags from foreign keys. In PostgreSQL, columns outside the primary key need REPLICA IDENTITY FULL.\n";
    private static final Map<String, String> JAVA_TYPES = Map.of(
            "int2", "Short",
            "int4", "Integer",
            "int8", "Long",
            "bool", "Boolean",
            "text", "String",
            "varchar", "String",
            "uuid", "UUID",
            "date", "LocalDate");

    /** The field of a rule that names its keys. */
    public enum Form {
        KEYS,
        CACHES,
        SPRING
    }

    private final Form form;
    private final StringBuilder yaml = new StringBuilder(HEAD);
    private final Set<String> prefixes = new HashSet<>();
    private final Map<String, List<Table.Reference>> referencesTo;
    private int rules;

    public Proposal(List<Table> tables, Form form) {
        this.form = form;
        this.referencesTo = tables.stream()
                .flatMap(table -> table.references().stream())
                .collect(groupingBy(Table.Reference::table));
        tables.forEach(this::add);
    }

    public String yaml() {
        return yaml.toString();
    }

    public boolean hasRules() {
        return rules > 0;
    }

    private void add(Table table) {
        String name = table.ruleName();
        String obstacle = obstacle(table);
        if (name == null || obstacle != null) {
            yaml.append("\n# " + word(name == null ? table.sqlName() : name) + " is left out: "
                    + (name == null ? "a rule cannot name a schema with a dot" : obstacle) + ".\n");
            return;
        }
        rules++;
        yaml.append("\n" + word(name) + ":\n");
        yaml.append("  " + field() + ": [" + quoted(key(prefix(table), table.primaryKey())) + "]\n");
        addQuery(table);
        addTags(table);
    }

    private @Nullable String obstacle(Table table) {
        List<Table.Column> key = table.primaryKey();
        if (key.isEmpty()) {
            return "it has no primary key";
        }
        if (!table.isLogged()) {
            return "it is unlogged";
        }
        for (Table.Column column : key) {
            if (column.isGenerated()) {
                return "the log lacks its generated column " + word(column.name());
            }
            if (form == Form.SPRING && !JAVA_TYPES.containsKey(column.type())) {
                return "a Spring key cannot have the type " + word(column.type());
            }
            if (hasBrace(column.name()) || !canName(column)) {
                return "a rule cannot name its column " + word(column.name());
            }
        }
        return rules == RulesFile.TABLES_MAX ? "a file has at most " + RulesFile.TABLES_MAX + " tables" : null;
    }

    private static boolean hasBrace(String column) {
        return column.contains("{") || column.contains("}");
    }

    private static String place(String column) {
        return new Template(List.of(new Template.Column(column, false))).toString();
    }

    private boolean canName(Table.Column column) {
        try {
            String rule = "t: {" + field() + ": " + quoted(key("t", List.of(column))) + "}";
            return RulesFile.parse("", rule).getFirst().columns().equals(Set.of(column.name()));
        } catch (IOException _) {
            return false;
        }
    }

    private String field() {
        return form.name().toLowerCase(Locale.ROOT);
    }

    private String key(String prefix, List<Table.Column> columns) {
        if (form == Form.SPRING) {
            return columns.stream()
                    .map(column -> JAVA_TYPES.get(column.type()) + " " + column.name())
                    .collect(joining(", ", prefix + "(", ")"));
        }
        return template(prefix, columns.stream().map(Table.Column::name).toList());
    }

    private static String template(String prefix, List<String> columns) {
        return prefix + columns.stream().map(column -> ":" + place(column)).collect(joining());
    }

    /** Returns a beginning for a table's keys that no other table has. */
    private String prefix(Table table) {
        String plain = plain(table.isVisible() ? table.name() : table.schema() + "_" + table.name());
        String guess = form == Form.KEYS ? singular(plain) : plain;
        String prefix = guess;
        for (int number = 2; !prefixes.add(prefix); number++) {
            prefix = guess + number;
        }
        return prefix;
    }

    private static String plain(String name) {
        String plain = name.toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N}]+", "_")
                .replaceAll("^_|_$", "");
        return plain.isEmpty() ? "row" : plain;
    }

    private static String singular(String word) {
        if (word.matches(".{2,}ies")) {
            return word.replaceFirst("ies$", "y");
        }
        return word.replaceFirst("(?<=ss|x|ch|sh)es$|(?<=.[^isu_])s$", "");
    }

    private void addQuery(Table table) {
        List<Table.Column> others = table.columns().stream()
                .filter(column -> column.keyPlace() == 0 && column.isComparable())
                .toList();
        if (others.size() > QUERY_COLUMNS_MAX) {
            yaml.append("  # The query has only the first " + QUERY_COLUMNS_MAX + " columns.\n");
        }
        String columns = (others.isEmpty() ? table.primaryKey() : others)
                .stream().limit(QUERY_COLUMNS_MAX).map(Table.Column::sqlName).collect(joining(", "));
        String condition = table.primaryKey().stream().map(Proposal::comparison).collect(joining(" AND "));
        String fixed = "SELECT " + columns + " FROM " + table.sqlName() + " WHERE ";
        yaml.append("  query: " + quoted(literal(fixed) + condition) + "\n");
    }

    private static String comparison(Table.Column column) {
        String cast = column.cast() == null ? "" : "::" + literal(column.cast());
        String value = place(column.name());
        return column.sqlName() + cast + " = " + (column.isHexadecimal() ? "UNHEX(" + value + ")" : value) + cast;
    }

    private static String literal(String text) {
        return text.replace("{", "{{").replace("}", "}}");
    }

    /** A row and the rows that refer to it have one tag, so that a change of any of them ends a page about the row. */
    private void addTags(Table table) {
        List<String> key = table.primaryKey().stream().map(Table.Column::name).toList();
        List<String> all = table.columns().stream().map(Table.Column::name).toList();
        Set<String> own = new LinkedHashSet<>();
        Set<String> optional = new LinkedHashSet<>();
        for (Table.Reference reference : referencesTo.getOrDefault(table.name(), List.of())) {
            List<String> targets = reference.targets().isEmpty() ? key : reference.targets();
            // A table of the same name in another schema may have other columns.
            if (all.containsAll(targets) && targets.stream().noneMatch(Proposal::hasBrace)) {
                (key.containsAll(targets) ? own : optional).add(tag(table.name(), targets));
            }
        }
        table.references().stream()
                .filter(reference -> reference.columns().stream().noneMatch(Proposal::hasBrace))
                .forEach(reference -> optional.add(tag(reference.table(), reference.columns())));
        if (!own.isEmpty()) {
            yaml.append("  tags:\n");
            own.forEach(tag -> yaml.append("    - " + tag + "\n"));
            yaml.append(optional.isEmpty() ? "" : "    " + FOREIGN_TAGS);
            optional.forEach(tag -> yaml.append("    # - " + tag + "\n"));
        } else if (!optional.isEmpty()) {
            yaml.append("  " + FOREIGN_TAGS + "  # tags: [" + String.join(", ", optional) + "]\n");
        }
    }

    private static String tag(String table, List<String> columns) {
        return quoted(template(singular(plain(table)), columns));
    }

    private static String word(String text) {
        return text.matches("[A-Za-z_][A-Za-z0-9_.]*") && !text.equalsIgnoreCase("null") ? text : quoted(text);
    }

    private static String quoted(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        text.codePoints().forEach(c -> {
            if (c < ' ' || c > '~') {
                quoted.append(String.format(Locale.ROOT, Character.isBmpCodePoint(c) ? "\\u%04X" : "\\U%08X", c));
            } else {
                quoted.append(c == '"' || c == '\\' ? "\\" : "").append((char) c);
            }
        });
        return quoted.append('"').toString();
    }
}
