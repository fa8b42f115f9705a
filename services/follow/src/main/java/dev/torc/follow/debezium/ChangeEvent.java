package dev.torc.follow.debezium;

import static dev.torc.follow.debezium.ConnectJson.object;
import static dev.torc.follow.debezium.ConnectJson.text;

import dev.torc.follow.rules.Row;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A record in one of Debezium's topics. Any bytes make one. */
final class ChangeEvent {
    /** Stands for a large value that an update has not changed. */
    private static final String UNAVAILABLE = "__debezium_unavailable_value";

    private static final String DECIMAL = "org.apache.kafka.connect.data.Decimal";
    private static final Pattern TIME = Pattern.compile(".*(Date|Time|Timestamp)");
    private static final Set<String> BLANKS = Set.of("", "0", "0.0", "false");
    private static final Object MISSING = new Object();

    /** The fields of the source block that name a transaction: of PostgreSQL and Oracle, MySQL, and SQL Server. */
    private static final List<String> TRANSACTION_FIELDS = List.of("txId", "gtid", "commit_lsn");

    enum Kind {
        INSERT,
        UPDATE,
        DELETE,
        TRUNCATE,
        /** A row that a snapshot has read. */
        SNAPSHOT,
        /** A logical message in PostgreSQL's log. */
        MESSAGE,
        /** Follows a delete, and has only its key. */
        TOMBSTONE,
        /** One of Debezium's own heartbeats, or the beginning or end of a transaction. */
        NOTICE,
        SCHEMA_CHANGE,
        /** JSON without Debezium's envelope, such as a flattened row. */
        UNKNOWN,
        NOT_JSON
    }

    private final byte @Nullable [] keyBytes;
    private final ConnectJson value;
    private final Map<?, ?> source;
    private final Kind kind;
    private @Nullable Map<?, ?> key;

    ChangeEvent(byte @Nullable [] keyBytes, byte @Nullable [] valueBytes) {
        ConnectJson parsed = ConnectJson.parse(valueBytes);
        this.keyBytes = keyBytes;
        this.value = Objects.requireNonNullElse(parsed, ConnectJson.NULL);
        this.source = object(value.payload(), "source");
        this.kind = parsed == null ? Kind.NOT_JSON : kindOf(value.payload(), source);
    }

    private static Kind kindOf(Map<?, ?> payload, Map<?, ?> source) {
        if (payload.isEmpty()) {
            return Kind.TOMBSTONE;
        }
        if (source.isEmpty()) {
            boolean isHeartbeat = payload.size() == 1 && payload.containsKey("ts_ms");
            boolean isBoundary = payload.containsKey("status") && payload.containsKey("data_collections");
            return isHeartbeat || isBoundary ? Kind.NOTICE : Kind.UNKNOWN;
        }
        return switch (text(payload.get("op"))) {
            case "c" -> Kind.INSERT;
            case "u" -> Kind.UPDATE;
            case "d" -> Kind.DELETE;
            case "t" -> Kind.TRUNCATE;
            case "r" -> Kind.SNAPSHOT;
            case "m" -> Kind.MESSAGE;
            default ->
                payload.containsKey("ddl") || payload.containsKey("tableChanges") ? Kind.SCHEMA_CHANGE : Kind.UNKNOWN;
        };
    }

    Kind kind() {
        return kind;
    }

    Vendor vendor() {
        return Vendor.of(text(source.get("connector")));
    }

    /** Returns the statement of a schema change. */
    String ddl() {
        return text(value.payload().get("ddl"));
    }

    /** Returns the database of the tables that a schema change names without one. */
    String defaultDatabase() {
        return text(value.payload().get("databaseName"));
    }

    /** Whether the event is of the connector that writes the topics with a prefix. */
    boolean isOf(String prefix) {
        return (prefix + ".").startsWith(text(source.get("name")) + ".");
    }

    /** Returns the table with its database and its schema, as far as the database has these. */
    String table() {
        return Stream.of("db", "schema", "table")
                .map(field -> text(source.get(field)))
                .filter(name -> !name.isEmpty())
                .collect(Collectors.joining("."));
    }

    /** Returns the row's place in its snapshot, such as {@code first}, {@code true} or {@code incremental}. */
    String snapshot() {
        return text(source.get("snapshot"));
    }

    /** Returns an id of the event's transaction, or an empty text. */
    String transaction() {
        for (String field : TRANSACTION_FIELDS) {
            if (source.get(field) != null) {
                return text(source.get(field));
            }
        }
        return text(object(value.payload(), "transaction").get("id"));
    }

    /**
     * Returns when the database made this change, or 0 if the event has no place in the order of commits. A snapshot's
     * row has none, and a message outside a transaction has the time at which Debezium read it.
     */
    long timeMs() {
        boolean isCommitted = switch (kind) {
            case INSERT, UPDATE, DELETE, TRUNCATE ->
                snapshot().isEmpty() || snapshot().equals("false");
            case MESSAGE -> source.get("txId") != null;
            default -> false;
        };
        try {
            return isCommitted ? Math.max(0, Long.parseLong(text(source.get("ts_ms")))) : 0;
        } catch (NumberFormatException _) {
            return 0;
        }
    }

    boolean hasBefore() {
        return !before().isEmpty();
    }

    /** Whether the event's row has some columns, before or after the change. */
    boolean hasColumns(Collection<String> columns) {
        Map<?, ?> row = kind == Kind.DELETE ? before() : after();
        return columns.stream().noneMatch(column -> MISSING.equals(find(row, column)));
    }

    /** Whether an update may have changed one of some columns. No columns stand for any. */
    boolean mayChange(Collection<String> columns) {
        return columns.isEmpty()
                || columns.stream()
                        .anyMatch(column -> isMissing(oldValue(column))
                                || !Objects.equals(oldValue(column), find(after(), column)));
    }

    /** Returns the row before an update or a delete. The key serves too, since a change of it comes as a delete. */
    Row oldRow(Collection<String> columns) throws UnusableException {
        Map<String, @Nullable String> row = new HashMap<>();
        for (String column : columns) {
            Object found = oldValue(column);
            if (isMissing(found)) {
                throw new UnusableException(
                        "lacks the old value of " + column + " (expected: REPLICA IDENTITY FULL in PostgreSQL,"
                                + " binlog_row_image=FULL in MySQL, supplemental logging of all columns in Oracle)",
                        true);
            }
            row.put(column, textOf(column, found));
        }
        return row::get;
    }

    Row newRow(Collection<String> columns) throws UnusableException {
        Map<String, @Nullable String> row = new HashMap<>();
        for (String column : columns) {
            Object found = find(after(), column);
            found = UNAVAILABLE.equals(found) ? oldValue(column) : found;
            if (isMissing(found)) {
                throw new UnusableException("has no value for the column " + column
                        + " (expected: the rule's columns are in the table, and the connector includes them)");
            }
            row.put(column, textOf(column, found));
        }
        return row::get;
    }

    /**
     * Whether old values may be made up. Without REPLICA IDENTITY FULL, a delete in PostgreSQL still has all columns.
     * Those outside the key are null, zero, empty or the column's default then.
     */
    boolean mayHaveFillers(Collection<String> columns) {
        return vendor() == Vendor.POSTGRESQL
                && columns.stream().anyMatch(column -> looksLikeFiller(column) && isMissing(find(key(), column)));
    }

    private boolean looksLikeFiller(String column) {
        String old = text(find(before(), column));
        return BLANKS.contains(old) || old.equals(text(value.schemaOf(column).get("default")));
    }

    private @Nullable Object oldValue(String column) {
        Object found = find(before(), column);
        return isMissing(found) ? find(key(), column) : found;
    }

    private Map<?, ?> before() {
        return object(value.payload(), "before");
    }

    private Map<?, ?> after() {
        return object(value.payload(), "after");
    }

    private Map<?, ?> key() {
        if (key == null) {
            key = Objects.requireNonNullElse(ConnectJson.parse(keyBytes), ConnectJson.NULL)
                    .payload();
        }
        return key;
    }

    private static boolean isMissing(@Nullable Object found) {
        return MISSING.equals(found) || UNAVAILABLE.equals(found);
    }

    /** Oracle writes names in capitals, so the case counts only where it tells two columns apart. */
    private static @Nullable Object find(Map<?, ?> row, String column) {
        if (row.containsKey(column)) {
            return row.get(column);
        }
        for (Map.Entry<?, ?> entry : row.entrySet()) {
            if (column.equalsIgnoreCase(text(entry.getKey()))) {
                return entry.getValue();
            }
        }
        return MISSING;
    }

    /** Refuses encoded values, since no application has them in its keys. Most can be told only by the schema. */
    private @Nullable String textOf(String column, @Nullable Object found) throws UnusableException {
        String type = text(value.schemaOf(column).get("name"));
        boolean isBase64 =
                type.equals(DECIMAL) || "bytes".equals(value.schemaOf(column).get("type"));
        if (found instanceof Map || found instanceof List || (found instanceof String && isBase64)) {
            throw new UnusableException("has " + column + " in an encoded form (expected: text, a number or a boolean;"
                    + " set decimal.handling.mode=string and binary.handling.mode=hex)");
        }
        if (found instanceof ConnectJson.Numeral && TIME.matcher(type).matches()) {
            throw new UnusableException("has the date or time " + column
                    + " as a count (expected: a converter that writes it as text, or a rule without it)");
        }
        return found == null ? null : text(found);
    }
}
