package dev.torc.follow.mysql;

import static java.util.stream.Collectors.joining;

import dev.torc.follow.apply.MissingSetup;
import dev.torc.follow.mysql.WatchedTable.Name;
import dev.torc.follow.rules.Rule;
import dev.torc.follow.schema.ForeignKey;
import dev.torc.follow.schema.ForeignKey.Action;
import dev.torc.follow.schema.Tables;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rules' tables and the parents whose changes cascade to them, as the server has them now.
 *
 * <p>Events may be older than the catalog, so that it misreads them. That is safe: the statement that made the
 * difference follows in the log and invalidates the table, and the watermark cannot pass before it is read.
 */
final class Catalog implements Tables {
    private static final String TABLE = """
            SELECT TABLE_TYPE FROM information_schema.TABLES WHERE TABLE_SCHEMA = %s AND TABLE_NAME = %s""";
    private static final String COLUMNS = """
            SELECT COLUMN_NAME, DATA_TYPE, COLUMN_TYPE, CHARACTER_SET_NAME, COLLATION_NAME, COLUMN_KEY = 'PRI',
                PRIVILEGES
            FROM information_schema.COLUMNS WHERE TABLE_SCHEMA = %s AND TABLE_NAME = %s""";
    private static final String ACTIONS = """
            SELECT CONSTRAINT_NAME, DELETE_RULE, UPDATE_RULE FROM information_schema.REFERENTIAL_CONSTRAINTS
            WHERE CONSTRAINT_SCHEMA = %s AND TABLE_NAME = %s""";
    private static final String KEYS = """
            SELECT CONSTRAINT_NAME, REFERENCED_TABLE_SCHEMA, REFERENCED_TABLE_NAME, COLUMN_NAME, REFERENCED_COLUMN_NAME
            FROM information_schema.KEY_COLUMN_USAGE
            WHERE TABLE_SCHEMA = %s AND TABLE_NAME = %s AND REFERENCED_TABLE_NAME IS NOT NULL
            ORDER BY ORDINAL_POSITION""";

    private final Session session;
    private final ServerCheck server;
    private final List<Rule> rules;
    private final Map<String, WatchedTable> tables = new LinkedHashMap<>();
    private final Deque<WatchedTable> unread = new ArrayDeque<>();
    private final MissingSetup needs = new MissingSetup();
    private final Set<WatchedTable> unseen = new HashSet<>();
    private final Set<Rule> troubled = new HashSet<>();

    /** @param schema that of the rules which name none */
    Catalog(Session session, ServerCheck server, String schema, List<Rule> rules) throws IOException {
        this.session = session;
        this.server = server;
        this.rules = rules;
        for (Rule rule : rules) {
            int dot = rule.table().indexOf('.');
            watch(
                            dot < 0 ? schema : rule.table().substring(0, dot),
                            rule.table().substring(dot + 1))
                    .rules
                    .add(rule);
        }
        while (!unread.isEmpty()) {
            read(unread.remove());
        }
        unseen.forEach(table -> troubled.addAll(reachedRules(table.name.toString())));
    }

    private Name name(String schema, String table) {
        return server.ignoresCaseOfTables()
                ? new Name(schema.toLowerCase(Locale.ROOT), table.toLowerCase(Locale.ROOT))
                : new Name(schema, table);
    }

    private WatchedTable watch(String schema, String table) {
        Name name = name(schema, table);
        return tables.computeIfAbsent(name.toString(), _ -> {
            unread.add(new WatchedTable(name));
            return unread.getLast();
        });
    }

    private List<Session.Values> about(WatchedTable table, String query) throws IOException {
        return session.rows(query.formatted(Session.literal(table.name.schema()), Session.literal(table.name.table())));
    }

    private void read(WatchedTable table) throws IOException {
        String type = about(table, TABLE).stream().map(row -> row.text(0)).collect(joining());
        table.keepsHistory = type.equals("SYSTEM VERSIONED");
        List<Session.Values> columns = about(table, COLUMNS);
        for (Session.Values row : columns) {
            table.columns.put(
                    WatchedTable.folded(row.text(0)),
                    new Column(row.text(1), row.text(2), row.text(3), row.text(4), row.is(5)));
        }
        // With SELECT alone, MariaDB shows a table but hides the actions of its foreign keys.
        if (columns.isEmpty() || !columns.stream().allMatch(row -> row.text(6).contains("references"))) {
            unseen.add(table);
            needs.add(
                    "there is no table " + table.name
                            + ", or the user lacks the REFERENCES privilege to see its definition",
                    "GRANT REFERENCES ON " + Session.quoted(table.name.schema()) + ".* TO "
                            + ServerCheck.account(session) + ";");
        } else if (type.contains("VIEW")) {
            unseen.add(table);
            needs.add(table.name + " is a view (expected: a rule for each of its tables)");
        } else if (!server.logs(table.name.schema())) {
            unseen.add(table);
            needs.add("binlog_do_db or binlog_ignore_db keeps " + table.name + " out of the log");
        } else {
            checkColumns(table);
        }
        if (!server.logsCascades()) {
            readForeignKeys(table);
        }
    }

    private void checkColumns(WatchedTable table) {
        for (Rule rule : table.rules) {
            for (String name : rule.columns()) {
                Column column = table.columns.get(WatchedTable.folded(name));
                if (column == null) {
                    troubled.add(rule);
                    needs.add(table.name + " has no column " + name);
                } else if (!column.hasText()) {
                    troubled.add(rule);
                    needs.add(table.name + "." + name + " has the type " + column.type() + ", which makes no key");
                }
            }
        }
    }

    private void readForeignKeys(WatchedTable child) throws IOException {
        List<Session.Values> allParts = about(child, KEYS);
        for (Session.Values key : allParts.isEmpty() ? allParts : about(child, ACTIONS)) {
            List<Session.Values> parts = allParts.stream()
                    .filter(part -> part.text(0).equals(key.text(0)))
                    .toList();
            Action onDelete = action(key.text(1));
            Action onUpdate = action(key.text(2));
            if (!parts.isEmpty() && (onDelete != Action.NONE || onUpdate != Action.NONE)) {
                WatchedTable parent =
                        watch(parts.getFirst().text(1), parts.getFirst().text(2));
                parent.referrers.add(new ForeignKey(
                        key.text(0),
                        child.name.toString(),
                        names(parts, 3),
                        parent.name.toString(),
                        names(parts, 4),
                        onDelete,
                        onUpdate));
            }
        }
    }

    private static List<String> names(List<Session.Values> rows, int column) {
        return rows.stream().map(row -> WatchedTable.folded(row.text(column))).toList();
    }

    private static Action action(String rule) {
        return rule.equals("CASCADE") ? Action.CASCADE : rule.startsWith("SET") ? Action.SET : Action.NONE;
    }

    @Nullable WatchedTable table(String schema, String table) {
        return tables.get(name(schema, table).toString());
    }

    private WatchedTable watched(String table) {
        return Objects.requireNonNull(tables.get(table));
    }

    @Override
    public List<Rule> rulesOf(String table) {
        return watched(table).rules;
    }

    @Override
    public List<ForeignKey> keysTo(String parent) {
        return watched(parent).referrers;
    }

    @Override
    public String otherSpelling(String table, String column, String text) {
        return watched(table).columns.get(column) instanceof Column known ? known.otherSpelling(text) : text;
    }

    @Override
    public boolean isMatchedExactly(String table, String column, String text) {
        return watched(table).columns.get(column) instanceof Column known && known.hasOneSpelling();
    }

    @Override
    public boolean keepsHistory(String table) {
        return watched(table).keepsHistory;
    }

    Collection<WatchedTable> tables() {
        return tables.values();
    }

    List<Rule> rules() {
        return rules;
    }

    /** Returns the rules for which the follower cannot vouch. */
    Set<Rule> troubled() {
        return troubled;
    }

    /** Returns what is wrong with the tables. */
    MissingSetup needs() {
        return needs;
    }

    /** Whether a rule has a column outside the primary key. A minimal row image lacks that. */
    boolean needsWholeRows() {
        return tables.values().stream()
                .anyMatch(table -> table.rules.stream()
                        .flatMap(rule -> rule.columns().stream())
                        .map(name -> table.columns.get(WatchedTable.folded(name)))
                        .anyMatch(column -> column != null && !column.isInPrimaryKey()));
    }

    /** Returns the columns that ignore case, and that a rule's keys or tags do not put into one case. */
    List<String> caseTraps() {
        List<String> traps = new ArrayList<>();
        for (WatchedTable table : tables.values()) {
            for (Rule rule : table.rules) {
                for (String name : rule.columns()) {
                    Column column = table.columns.get(WatchedTable.folded(name));
                    if (column != null && column.ignoresCase() && keepsCase(rule, name)) {
                        traps.add(table.name + "." + name);
                    }
                }
            }
        }
        return traps;
    }

    private static boolean keepsCase(Rule rule, String column) {
        return Stream.concat(rule.keys().stream(), rule.tags().stream())
                .anyMatch(template ->
                        !Objects.equals(template.of(_ -> "a"), template.of(name -> name.equals(column) ? "A" : "a")));
    }
}
