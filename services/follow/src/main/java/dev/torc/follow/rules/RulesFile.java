package dev.torc.follow.rules;

import dev.torc.text.TextFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.reader.ReaderException;

/** Reads rules from YAML. It makes no objects of the YAML's types, so {@code no} and {@code 010} stay text. */
public final class RulesFile {
    public static final int TABLES_MAX = 1_000;

    /** The longest pattern that INVALIDATE MATCH takes. */
    private static final int PATTERN_BYTES_MAX = 494;

    /** Aliases can repeat a long text many times, so the size of the file is no bound. */
    private static final int CHARACTERS_MAX = 4 << 20;

    private static final Pattern SPECIAL_EDGE = Pattern.compile("^[\\p{Pi}\\p{Pf}„‚\\p{Z}\\p{Cf}]|[\\p{Z}\\p{Cf}]\\z");

    private static final Pattern SEPARATOR = Pattern.compile("[\\s,;]");
    private static final List<String> FIELDS =
            List.of("keys", "tags", "caches", "spring", "patterns", "query", "database");

    private final String file;
    private long characters;

    private RulesFile(String file) {
        this.file = file;
    }

    /** @throws IOException with the file's name and the line, if the rules are wrong */
    public static List<Rule> read(Path file) throws IOException {
        return parse(file.toString(), TextFile.read(file).utf8());
    }

    /** @param file names the text in errors */
    public static List<Rule> parse(String file, String text) throws IOException {
        Node root;
        try {
            root = new Yaml().compose(new StringReader(text));
        } catch (MarkedYAMLException e) {
            throw new IOException(
                    file + ", line " + (e.getProblemMark().getLine() + 1) + ": " + problem(e)
                            + " (expected: one document of YAML, indented by spaces, with keys and tags in \"quotes\")",
                    e);
        } catch (ReaderException e) {
            String character = Character.toString(e.getCodePoint());
            long line = text.substring(0, text.indexOf(character) + 1).lines().count();
            throw new IOException(
                    file + ", line " + line + ": the character "
                            + String.format(Locale.ROOT, "U+%04X", e.getCodePoint()) + " (expected: printable text)",
                    e);
        } catch (YAMLException | IllegalArgumentException e) {
            throw new IOException(file + ": " + e.getMessage() + " (expected: YAML)", e);
        }
        if (root == null) {
            throw new IOException(file + " has no rules (expected: tables, as `torc follow init` proposes them)");
        }
        return new RulesFile(file).rules(root);
    }

    /** An open quote or bracket is noticed lines later, so the text says where it began. */
    private static String problem(MarkedYAMLException e) {
        Mark begin = e.getContextMark();
        return begin == null || e.getContext() == null
                ? e.getProblem()
                : e.getProblem() + ", " + e.getContext() + " from line " + (begin.getLine() + 1);
    }

    private List<Rule> rules(Node root) throws IOException {
        Map<String, NodeTuple> tables = entries(root, "tables, each with its rule");
        if (tables.isEmpty() || tables.size() > TABLES_MAX) {
            throw wrong(root, tables.size() + " tables (expected: 1 to " + TABLES_MAX + ")");
        }
        List<Rule> rules = new ArrayList<>();
        for (Map.Entry<String, NodeTuple> table : tables.entrySet()) {
            rules.add(rule(table.getKey(), table.getValue().getValueNode()));
        }
        return List.copyOf(rules);
    }

    private Rule rule(String table, Node node) throws IOException {
        Map<String, NodeTuple> fields = entries(node, "keys, tags, caches or spring, indented below " + table);
        for (Map.Entry<String, NodeTuple> field : fields.entrySet()) {
            if (!FIELDS.contains(field.getKey())) {
                throw wrong(
                        field.getValue().getKeyNode(),
                        "'" + field.getKey() + "' (expected: one of " + String.join(", ", FIELDS) + ")");
            }
        }
        List<Template> plain = names(fields.get("keys"), Template::parse);
        List<Template> cached = names(fields.get("caches"), RulesFile::cacheKey);
        cached.addAll(list(fields.get("spring"), SpringKey::parse));
        List<Template> tags = names(fields.get("tags"), Template::parse);
        List<Template> keys = new ArrayList<>(plain);
        keys.addAll(cached);
        if (keys.isEmpty() && tags.isEmpty()) {
            throw wrong(node, table + " invalidates nothing (expected: keys, tags, caches or spring)");
        }
        Set<String> tableTags = new LinkedHashSet<>(List.of("table:" + table));
        cached.forEach(
                key -> tableTags.add("cache:" + String.valueOf(key.of(_ -> "")).split(":", 2)[0]));
        tags.stream().filter(tag -> tag.columns().isEmpty()).forEach(tag -> tableTags.add(tag.of(_ -> null)));
        List<String> patterns = fields.containsKey("patterns")
                ? names(fields.get("patterns"), RulesFile::pattern)
                : patternsOf(plain, node);
        List<Template> query = list(fields.get("query"), RulesFile::query);
        if (query.size() > 1) {
            throw wrong(node, table + " has " + query.size() + " queries (expected: one)");
        }
        return new Rule(
                table,
                List.copyOf(keys),
                List.copyOf(tags),
                List.copyOf(tableTags),
                List.copyOf(patterns),
                query.isEmpty() ? null : query.getFirst(),
                database(fields.get("database")));
    }

    private int database(@Nullable NodeTuple field) throws IOException {
        if (field == null) {
            return Rule.DEFAULT_DATABASE;
        }
        if (field.getValueNode() instanceof ScalarNode number
                && number.getValue().matches("[0-9]{1,9}")) {
            return Integer.parseInt(number.getValue());
        }
        throw wrong(field.getValueNode(), "not a number (expected: the cache's database, as in database: 1)");
    }

    private List<String> patternsOf(List<Template> keys, Node rule) throws IOException {
        Set<String> patterns = new LinkedHashSet<>();
        for (Template key : keys) {
            if (key.pattern().matches("[*\\p{Punct}]*")) {
                throw wrong(
                        rule,
                        "'" + key + "' has no fixed word, so a TRUNCATE would delete other keys too (expected: a"
                                + " prefix, or the field patterns)");
            }
            try {
                patterns.add(pattern(key.pattern()));
            } catch (IllegalArgumentException e) {
                throw wrong(rule, String.valueOf(e.getMessage()));
            }
        }
        return List.copyOf(patterns);
    }

    private static String pattern(String text) {
        if (text.getBytes(StandardCharsets.UTF_8).length > PATTERN_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "pattern '" + text + "' (expected: at most " + PATTERN_BYTES_MAX + " bytes)");
        }
        return text;
    }

    private static Template query(String text) {
        if (text.matches("(?s)[^'\"\\u00A0]*+\\u00A0.*")) {
            throw new IllegalArgumentException("the query has a no-break space (expected: plain spaces)");
        }
        return Template.parse(text).withFilteredAsColumns();
    }

    private static Template cacheKey(String text) {
        if (!text.matches("(?s)[^\\s:{}]+:.+")) {
            throw new IllegalArgumentException(
                    "'" + text + "' (expected: a cache's name, a colon and the key, as in \"products:{id}\")");
        }
        return Template.parse(text);
    }

    /** Reads a list of keys, tags or patterns. YAML makes one text of several names that lack their dashes. */
    private <T> List<T> names(@Nullable NodeTuple field, Function<String, T> parser) throws IOException {
        List<T> names = list(field, parser); // comes first, since it bounds the text
        for (Node item : items(field)) {
            if (item instanceof ScalarNode scalar
                    && !isQuoted(scalar)
                    && SEPARATOR.matcher(scalar.getValue()).find()) {
                throw wrong(
                        item,
                        "'" + scalar.getValue().strip() + "' has a space, a comma or a line break (expected: each name"
                                + " in \"quotes\", and several as [\"a\", \"b\"])");
            }
        }
        return names;
    }

    private static boolean isQuoted(ScalarNode scalar) {
        return scalar.getScalarStyle() == ScalarStyle.DOUBLE_QUOTED
                || scalar.getScalarStyle() == ScalarStyle.SINGLE_QUOTED;
    }

    /** Reads a list of texts, or a single text. A missing field is an empty list. */
    private <T> List<T> list(@Nullable NodeTuple field, Function<String, T> parser) throws IOException {
        List<T> parsed = new ArrayList<>();
        for (Node item : items(field)) {
            try {
                parsed.add(parser.apply(text(item)));
            } catch (IllegalArgumentException e) {
                throw wrong(item, String.valueOf(e.getMessage()));
            }
        }
        return parsed;
    }

    private static List<Node> items(@Nullable NodeTuple field) {
        if (field == null) {
            return List.of();
        }
        return field.getValueNode() instanceof SequenceNode sequence
                ? sequence.getValue()
                : List.of(field.getValueNode());
    }

    private Map<String, NodeTuple> entries(Node node, String expected) throws IOException {
        if (!(node instanceof MappingNode mapping)) {
            throw wrong(node, "something else (expected: " + expected + ")");
        }
        Map<String, NodeTuple> entries = new LinkedHashMap<>();
        for (NodeTuple entry : mapping.getValue()) {
            String name = text(entry.getKeyNode());
            if (entries.put(name, entry) != null) {
                throw wrong(entry.getKeyNode(), "'" + name + "' appears twice (expected: once)");
            }
        }
        return entries;
    }

    /** A word processor's quotes and spaces are no syntax to YAML. They would become a part of each key. */
    private String text(Node node) throws IOException {
        if (!(node instanceof ScalarNode scalar) || scalar.getValue().isEmpty() || Tag.NULL.equals(node.getTag())) {
            throw wrong(node, "not a string (expected: text in \"quotes\")");
        }
        String text = scalar.getValue();
        characters += text.length();
        if (characters > CHARACTERS_MAX) {
            throw wrong(node, "too much text (expected: at most " + CHARACTERS_MAX + " characters, with all aliases)");
        }
        if (scalar.isPlain() && SPECIAL_EDGE.matcher(text).find()) {
            throw wrong(node, "'" + text + "' has a curly quote or a special space (expected: \" and plain spaces)");
        }
        return text;
    }

    private IOException wrong(Node node, String problem) {
        return new IOException(file + ", line " + (node.getStartMark().getLine() + 1) + ": " + problem);
    }
}
