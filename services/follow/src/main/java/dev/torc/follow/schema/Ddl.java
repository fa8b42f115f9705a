package dev.torc.follow.schema;

import dev.torc.follow.schema.ForeignKey.Action;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds what a statement of MySQL does to tables and foreign keys. The database has accepted the statement, so this
 * only looks for keywords. Names are in lower case, and tables are {@code DATABASE.TABLE}.
 */
public final class Ddl {
    /** One effect of a statement. */
    public sealed interface Step {
        /** Returns the table that it changes, or an empty text. */
        String table();
    }

    /** Queries of the table may return something else. */
    public record Altered(String table) implements Step {}

    /** @param isNew false if the table may have existed, with other foreign keys */
    public record Created(String table, boolean isNew) implements Step {}

    public record Dropped(String table) implements Step {}

    public record Renamed(String from, String table) implements Step {}

    public record ColumnRenamed(String table, String from, String to) implements Step {}

    public record KeyAdded(String table, ForeignKey key) implements Step {}

    public record KeyDropped(String table, String name) implements Step {}

    public record DatabaseDropped(String database) implements Step {
        @Override
        public String table() {
            return "";
        }
    }

    private final SqlTokens tokens;
    private final String database;
    private final List<Step> steps = new ArrayList<>();

    private boolean hidesRows;

    /** The first table of an INSERT, UPDATE, DELETE or REPLACE, or null. */
    private @Nullable String written;

    /** @param database has the tables whose names say no other */
    public Ddl(String sql, String database) {
        this.tokens = new SqlTokens(sql);
        this.database = database.toLowerCase(Locale.ROOT);
        statement();
    }

    public List<Step> steps() {
        return steps;
    }

    /**
     * Whether the statement is unknown or writes rows. Through triggers, views and functions, these may be any table's.
     */
    public boolean hidesRows() {
        return hidesRows;
    }

    /** Returns every name that may be a table, if the statement writes rows. Can be called once. */
    public Set<String> writtenTables() {
        Set<String> names = new HashSet<>();
        if (written != null && hidesRows) {
            names.add(written);
            while (tokens.hasMore()) {
                names.add(tokens.table(database));
            }
        }
        return names;
    }

    private void statement() {
        if (tokens.take("set", "statement")) {
            while (tokens.hasMore() && !tokens.take("for")) {
                tokens.next();
            }
        }
        switch (tokens.next()) {
            case "create" -> create();
            case "alter" -> alter();
            case "drop" -> drop();
            case "rename" -> rename();
            case "truncate" -> {
                tokens.take("table");
                steps.add(new Altered(tokens.table(database)));
            }
            case "repair" -> {
                tokens.skipAll("no_write_to_binlog", "local", "table", "tables");
                do {
                    steps.add(new Altered(tokens.table(database)));
                } while (tokens.take(","));
            }
            case "insert", "replace" -> write(true);
            case "update", "delete" -> write(false);
            case "set" -> hidesRows = !tokens.take("password") && !tokens.take("default", "role");
            case "", "analyze", "optimize", "flush", "grant", "revoke", "savepoint", "release", "rollback" -> {}
            default -> hidesRows = true;
        }
    }

    /** Amazon RDS writes to system tables of its own every few minutes, and these cannot have triggers. */
    private void write(boolean isInsert) {
        tokens.skipAll("low_priority", "high_priority", "delayed", "quick", "ignore", "into", "from");
        written = tokens.table(database);
        boolean isOnlyTable = isInsert || !tokens.hasMore() || tokens.takeAny("set", "where", "order", "limit");
        hidesRows = !isOnlyTable || !written.startsWith("mysql.rds_");
    }

    private void create() {
        boolean replaces = tokens.take("or", "replace");
        if (tokens.take("table")) {
            boolean isNew = !takeCondition();
            String table = tokens.table(database);
            steps.add(new Created(table, isNew));
            clauses(table);
        } else if (tokens.take("temporary", "table")) {
            clauses(tokens.table(database));
            steps.clear(); // only its SELECT can affect other sessions
        } else if (replaces && tokens.takeAny("database", "schema")) {
            steps.add(new DatabaseDropped(tokens.next()));
        }
    }

    private void alter() {
        tokens.take("online");
        boolean mayDeleteRows = tokens.take("ignore");
        tokens.take("online");
        if (tokens.take("table")) {
            takeCondition();
            String table = tokens.table(database);
            if (!tokens.take("nowait") && tokens.take("wait")) {
                tokens.next();
            }
            if (clauses(table) || mayDeleteRows) {
                steps.add(new Altered(table));
            }
        }
    }

    private void drop() {
        if (tokens.takeAny("database", "schema")) {
            takeCondition();
            steps.add(new DatabaseDropped(tokens.next()));
        } else if (tokens.takeAny("table", "tables")) {
            takeCondition();
            do {
                steps.add(new Dropped(tokens.table(database)));
            } while (tokens.take(","));
        }
    }

    private void rename() {
        if (tokens.takeAny("table", "tables")) {
            takeCondition();
            do {
                String from = tokens.table(database);
                while (tokens.hasMore() && !tokens.take("to")) {
                    tokens.next();
                }
                renamed(from);
            } while (tokens.take(","));
        }
    }

    private String renamed(String from) {
        String to = tokens.table(database);
        steps.add(new Altered(from));
        steps.add(new Renamed(from, to));
        return to;
    }

    private boolean takeCondition() {
        return tokens.take("if", "exists") || tokens.take("if", "not", "exists");
    }

    /** Reads the rest of CREATE or ALTER TABLE, and returns whether it concerns more than indexes. */
    private boolean clauses(String firstName) {
        String table = firstName;
        boolean changesMore = false;
        while (tokens.hasMore()) {
            if (isAboutIndex()) {
                clause(table);
            } else if (tokens.take("rename", "column")) {
                takeCondition();
                String from = tokens.next();
                tokens.take("to");
                steps.add(new ColumnRenamed(table, from, tokens.next()));
            } else if (tokens.take("rename")) {
                tokens.takeAny("to", "as", "=");
                table = renamed(table);
            } else {
                changesMore = true;
                beginning(table);
                clause(table);
            }
        }
        return changesMore;
    }

    private boolean isAboutIndex() {
        return List.of("add", "drop", "rename").stream()
                        .anyMatch(verb -> tokens.isAt(verb, "index") || tokens.isAt(verb, "key"))
                || List.of("unique", "fulltext", "spatial").stream().anyMatch(kind -> tokens.isAt("add", kind))
                || List.of("algorithm", "lock", ",", ";").stream().anyMatch(tokens::isAt);
    }

    private void beginning(String table) {
        if (tokens.take("drop", "foreign", "key") || tokens.take("drop", "constraint")) {
            takeCondition();
            steps.addFirst(new KeyDropped(table, tokens.next())); // the database drops before it adds
        } else if (tokens.take("change")) {
            tokens.take("column");
            takeCondition();
            steps.add(new ColumnRenamed(table, tokens.next(), tokens.next()));
        }
    }

    /** Reads up to and including the next comma outside parentheses. */
    private void clause(String table) {
        String name = "";
        List<String> columns = List.of();
        int depth = 0;
        while (tokens.hasMore()) {
            if (tokens.take(",")) {
                if (depth == 0) {
                    return;
                }
                name = "";
                columns = List.of();
            } else if (tokens.take("(")) {
                depth++;
            } else if (tokens.take(")")) {
                depth--;
            } else if (tokens.take("constraint")) {
                takeCondition();
                name = tokens.isAt("foreign") ? "" : tokens.next();
            } else if (tokens.take("foreign", "key")) {
                takeCondition();
                if (!tokens.isAt("(")) {
                    tokens.next();
                }
                columns = tokens.names();
            } else if (tokens.take("references")) {
                steps.add(new KeyAdded(table, reference(name, table, columns)));
            } else if (tokens.take("select")) {
                hidesRows = true;
            } else if (tokens.take("table")) {
                steps.add(new Altered(tokens.table(database))); // a partition is exchanged with it
            } else {
                tokens.next();
            }
        }
    }

    private ForeignKey reference(String name, String child, List<String> columns) {
        String parent = tokens.table(child.substring(0, child.indexOf('.')));
        List<String> parentColumns = tokens.names();
        if (tokens.take("match")) {
            tokens.next();
        }
        Action onDelete = action("delete");
        Action onUpdate = action("update");
        onDelete = onDelete == Action.NONE ? action("delete") : onDelete;
        return new ForeignKey(name, child, columns, parent, parentColumns, onDelete, onUpdate);
    }

    private Action action(String change) {
        if (!tokens.take("on", change) || tokens.take("restrict") || tokens.take("no", "action")) {
            return Action.NONE;
        }
        return tokens.take("set", "null") || tokens.take("set", "default")
                ? Action.SET
                : tokens.take("cascade") ? Action.CASCADE : Action.NONE;
    }
}
