package dev.torc.follow.postgres;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Reads what decides a query's result beside the rows: a table's columns, the labels of its enums, the fields of its
 * composite types, and its policies. A table's shape is a set with a hash of each. A migration that only adds to the
 * set leaves all cached values right, such as a new label or a column of NULLs.
 */
final class Shapes {
    /** The types of a table are those of its columns, and all that these are made of. Built-in ones never change. */
    private static final String PARTS = """
            WITH RECURSIVE tables (root) AS (SELECT unnest(?::int8[]::oid[])),
            types (root, type) AS (
                SELECT root, atttypid FROM tables JOIN pg_attribute ON attrelid = root WHERE atttypid >= 16384
                UNION
                SELECT root, part FROM types JOIN pg_type t ON t.oid = type, LATERAL (
                    VALUES (typbasetype), (typelem)
                    UNION ALL SELECT atttypid FROM pg_attribute WHERE attrelid = typrelid
                    UNION ALL SELECT rngsubtype FROM pg_range WHERE t.oid IN (rngtypid, rngmultitypid)) AS parts (part)
                WHERE part >= 16384)
            SELECT root, hashtextextended(part COLLATE "C", 0) FROM (
                SELECT root, concat_ws('/', 'column', attnum, atttypid, attcollation, attname)
                FROM tables JOIN pg_attribute ON attrelid = root AND attnum > 0 AND NOT attisdropped
                UNION ALL
                SELECT root, concat_ws('/', 'label', e.oid, enumlabel) FROM types JOIN pg_enum e ON enumtypid = type
                UNION ALL
                SELECT root, concat_ws('/', 'fields', type, (SELECT array_agg(attname ORDER BY attnum) FROM pg_attribute
                    WHERE attrelid = typrelid AND attnum > 0))
                FROM types JOIN pg_type t ON t.oid = type AND typtype = 'c'
                UNION ALL
                SELECT root, concat_ws('/', 'policies', relrowsecurity, relforcerowsecurity,
                    (SELECT array_agg(concat(polpermissive, polroles, polqual) ORDER BY p.oid) FROM pg_policy p
                        WHERE polrelid = root AND relrowsecurity AND polcmd IN ('r', '*')))
                FROM tables JOIN pg_class c ON c.oid = root) AS parts (root, part)""";

    private Shapes() {}

    /** Returns the shape of each table, by its OID. */
    static Map<Long, SortedSet<Long>> read(Connection connection, Collection<Long> tables) throws SQLException {
        Map<Long, SortedSet<Long>> shapes = new HashMap<>();
        try (PreparedStatement query = connection.prepareStatement(PARTS)) {
            query.setObject(1, tables.stream().mapToLong(Long::longValue).toArray());
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    shapes.computeIfAbsent(rows.getLong(1), _ -> new TreeSet<>())
                            .add(rows.getLong(2));
                }
            }
        }
        return shapes;
    }
}
