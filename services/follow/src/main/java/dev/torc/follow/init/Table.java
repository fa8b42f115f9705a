package dev.torc.follow.init;

import java.sql.Array;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A table of an application, as the catalog describes it.
 *
 * @param sqlName as SQL needs it
 * @param isVisible whether the search path finds it without its schema
 */
public record Table(
        String schema,
        String name,
        String sqlName,
        boolean isVisible,
        boolean isLogged,
        List<Column> columns,
        List<Reference> references) {

    private static final String COLUMNS = """
            SELECT c.oid, nspname, relname, c.oid::regclass::text, pg_table_is_visible(c.oid), relpersistence = 'p',
                attname, quote_ident(attname), base.typname,
                base.typcategory IN ('B', 'E', 'N', 'S') AND base.typname <> 'money'
                    OR base.typname IN ('uuid', 'date', 'timestamp', 'timestamptz', 'json', 'jsonb'),
                attgenerated <> '', coalesce(array_position(conkey, attnum), 0),
                CASE WHEN base.typtype = 'c' OR base.typtype = 'e' AND t.typtype = 'd' THEN base.oid::regtype::text END
            FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
            LEFT JOIN pg_constraint ON conrelid = c.oid AND contype = 'p'
            LEFT JOIN pg_attribute ON attrelid = c.oid AND attnum > 0 AND NOT attisdropped
            LEFT JOIN pg_type t ON t.oid = atttypid
            LEFT JOIN pg_type base ON base.oid = coalesce(nullif(t.typbasetype, 0), t.oid)
            WHERE relkind IN ('r', 'p') AND NOT relispartition AND nspname !~ '^pg_' AND nspname <> 'information_schema'
                AND NOT EXISTS (SELECT FROM pg_depend
                    WHERE classid = 'pg_class'::regclass AND objid = c.oid AND deptype = 'e')
            ORDER BY NOT pg_table_is_visible(c.oid), nspname, relname, attnum""";

    private static final String REFERENCES = """
            SELECT conrelid, relname, ARRAY(
                SELECT attname::text FROM pg_attribute WHERE attrelid = conrelid AND attnum = ANY (conkey)
                ORDER BY array_position(conkey, attnum)), ARRAY(
                SELECT attname::text FROM pg_attribute WHERE attrelid = confrelid AND attnum = ANY (confkey)
                ORDER BY array_position(confkey, attnum))
            FROM pg_constraint JOIN pg_class c ON c.oid = confrelid
            WHERE contype = 'f' AND conparentid = 0 ORDER BY conkey, conname""";

    /**
     * @param isComparable whether the inspector knows the spellings of its type
     * @param keyPlace its place in the primary key, from 1 on; 0 if it is not in it
     * @param cast the type that a comparison with a parameter must name, if any
     */
    record Column(
            String name,
            String sqlName,
            String type,
            boolean isComparable,
            boolean isGenerated,
            int keyPlace,
            @Nullable String cast) {
        /** Returns whether a key has the value in hexadecimal digits, as for MySQL's binary strings. */
        boolean isHexadecimal() {
            return type.matches("(var)?binary");
        }
    }

    /**
     * A foreign key.
     *
     * @param targets the other table's columns; none stands for its primary key
     */
    record Reference(String table, List<String> columns, List<String> targets) {
        Reference(String table, List<String> columns) {
            this(table, columns, List.of());
        }
    }

    /** Returns PostgreSQL's tables except partitions and those of the system and of extensions. */
    public static List<Table> readAll(Connection connection) throws SQLException {
        Map<Long, Table> tables = new LinkedHashMap<>();
        try (Statement statement = connection.createStatement()) {
            try (ResultSet row = statement.executeQuery(COLUMNS)) {
                while (row.next()) {
                    Table table = tables.get(row.getLong(1));
                    if (table == null) {
                        table = table(row);
                        tables.put(row.getLong(1), table);
                    }
                    if (row.getString(7) != null) {
                        table.columns.add(column(row));
                    }
                }
            }
            try (ResultSet row = statement.executeQuery(REFERENCES)) {
                while (row.next()) {
                    Table table = tables.get(row.getLong(1));
                    if (table != null) {
                        table.references.add(
                                new Reference(row.getString(2), names(row.getArray(3)), names(row.getArray(4))));
                    }
                }
            }
        }
        return List.copyOf(tables.values());
    }

    private static List<String> names(Array array) throws SQLException {
        return List.of((String[]) array.getArray());
    }

    private static Table table(ResultSet row) throws SQLException {
        return new Table(
                row.getString(2),
                row.getString(3),
                row.getString(4),
                row.getBoolean(5),
                row.getBoolean(6),
                new ArrayList<>(),
                new ArrayList<>());
    }

    private static Column column(ResultSet row) throws SQLException {
        return new Column(
                row.getString(7),
                row.getString(8),
                row.getString(9),
                row.getBoolean(10),
                row.getBoolean(11),
                row.getInt(12),
                row.getString(13));
    }

    public boolean isCalled(String text) {
        return text.equals(schema + "." + name) || isVisible && text.equals(name) || text.equals(sqlName);
    }

    /** Returns the name for a rule, or null. There the first dot ends the schema. */
    @Nullable String ruleName() {
        if (isVisible && !name.contains(".")) {
            return name;
        }
        return schema.contains(".") ? null : schema + "." + name;
    }

    List<Column> primaryKey() {
        return columns.stream()
                .filter(column -> column.keyPlace > 0)
                .sorted(Comparator.comparingInt(Column::keyPlace))
                .toList();
    }
}
