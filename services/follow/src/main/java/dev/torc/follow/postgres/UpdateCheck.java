package dev.torc.follow.postgres;

import dev.torc.follow.apply.MissingSetup;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks that tables will still take updates after the printed SQL has run. PostgreSQL refuses UPDATE and DELETE on a
 * table if any publication leaves out a column of its replica identity. A list of columns can do that since version 15.
 * Since version 18, a generated column counts as left out unless the publication asks for it, and a virtual one always.
 */
final class UpdateCheck {
    private static final int COLUMN_LISTS_SINCE = 15;
    private static final int GENERATED_COLUMNS_SINCE = 18;

    /** For each table: whether its identity is full, a virtual column, and another publication that omits columns. */
    private static final String TABLES = """
            SELECT c.oid, c.oid::regclass::text, relreplident = 'f',
                (SELECT min(quote_ident(attname)) FROM pg_attribute
                    WHERE attrelid = c.oid AND NOT attisdropped AND attgenerated = 'v'),
                (SELECT min(quote_ident(pubname)) FROM pg_publication p
                    LEFT JOIN pg_publication_rel r ON prpubid = p.oid AND prrelid = ANY (path)
                    WHERE pubname <> ? AND (pubupdate OR pubdelete) AND (prattrs IS NOT NULL
                        OR to_jsonb(p) ->> 'pubgencols' = 'n'
                            AND EXISTS (SELECT FROM pg_attribute
                                WHERE attrelid = c.oid AND NOT attisdropped AND attgenerated = 's')
                            AND (puballtables OR r.oid IS NOT NULL OR EXISTS (
                                SELECT FROM pg_publication_namespace JOIN pg_class a ON a.relnamespace = pnnspid
                                WHERE pnpubid = p.oid AND a.oid = ANY (path)))))
            FROM pg_class c,
                LATERAL (SELECT c.oid || ARRAY(SELECT relid::oid FROM pg_partition_ancestors(c.oid))) AS up (path)
            WHERE c.oid = ANY (?::int8[]::oid[]) ORDER BY c.oid""";

    /** Each entry of a publication has a row in pg_depend, whether it names a table or a schema. */
    private static final String OTHER_TABLES_WITHOUT_UPDATES = """
            SELECT FROM pg_publication p WHERE pubname = ? AND NOT (pubupdate AND pubdelete) AND (puballtables
                OR (SELECT count(*) FROM pg_depend WHERE refclassid = 'pg_publication'::regclass AND refobjid = p.oid)
                > (SELECT count(*) FROM pg_publication_rel WHERE prpubid = p.oid AND prrelid = ANY (?::int8[]::oid[])))""";

    private static final String SENDS_GENERATED = "SELECT FROM pg_publication WHERE pubname = ? AND pubgencols = 's'";

    private final String publication;
    private final String sqlName;
    private final Set<Long> changed = new HashSet<>();
    private final Set<Long> becomingFull = new HashSet<>();

    /** @param sqlName the publication's name as SQL needs it */
    UpdateCheck(String publication, String sqlName) {
        this.publication = publication;
        this.sqlName = sqlName;
    }

    /** Notes that the SQL gives a table REPLICA IDENTITY FULL. */
    void becomesFull(Catalog.Relation table) {
        changed.add(table.oid());
        becomingFull.add(table.oid());
    }

    /** Notes that the SQL begins to publish a table's updates. */
    void becomesPublished(Catalog.Relation table) {
        changed.add(table.oid());
    }

    /** Adds the SQL that keeps the noted tables writable, or the reason why there is none. */
    void run(Connection connection, Catalog catalog, MissingSetup needs) throws SQLException {
        checkOtherTables(connection, catalog, needs);
        int version = connection.getMetaData().getDatabaseMajorVersion();
        if (changed.isEmpty() || version < COLUMN_LISTS_SINCE) {
            return;
        }
        // A table without generated columns needs the option too, because a migration may add one.
        if (version >= GENERATED_COLUMNS_SINCE && !sendsGeneratedColumns(connection)) {
            needs.advise(
                    "publication " + sqlName + " leaves generated columns out",
                    MissingSetup.Step.PREPARE,
                    "ALTER PUBLICATION " + sqlName + " SET (publish_generated_columns = stored);");
        }
        try (PreparedStatement query = connection.prepareStatement(TABLES)) {
            query.setString(1, publication);
            query.setObject(2, changed.stream().mapToLong(Long::longValue).toArray());
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    boolean becomesFull = becomingFull.contains(rows.getLong(1));
                    String table = rows.getString(2);
                    if (becomesFull || rows.getBoolean(3)) {
                        checkVirtualColumn(table, rows.getString(4), needs);
                    }
                    if (becomesFull) {
                        checkOtherPublication(table, rows.getString(5), needs);
                    }
                }
            }
        }
    }

    /** Tables without a rule may lack an identity, so the SQL must not begin to publish their updates. */
    private void checkOtherTables(Connection connection, Catalog catalog, MissingSetup needs) throws SQLException {
        long[] ofRules = catalog.relations().values().stream()
                .flatMap(List::stream)
                .mapToLong(Catalog.Relation::oid)
                .toArray();
        try (PreparedStatement query = connection.prepareStatement(OTHER_TABLES_WITHOUT_UPDATES)) {
            query.setString(1, publication);
            query.setObject(2, ofRules);
            try (ResultSet row = query.executeQuery()) {
                if (row.next()) {
                    needs.addDanger("publication " + sqlName + " also has tables without a rule, which may lack a"
                            + " replica identity. Name a new one with --publication");
                }
            }
        }
    }

    private boolean sendsGeneratedColumns(Connection connection) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(SENDS_GENERATED)) {
            query.setString(1, publication);
            try (ResultSet row = query.executeQuery()) {
                return row.next();
            }
        }
    }

    private static void checkVirtualColumn(String table, @Nullable String column, MissingSetup needs) {
        if (column != null) {
            needs.addDanger(danger(table, "its column " + column + " is virtual", "Replace it with a stored column"));
        }
    }

    private static void checkOtherPublication(String table, @Nullable String other, MissingSetup needs) {
        if (other != null) {
            needs.addDanger(danger(
                    table,
                    "publication " + other + " has only some of its columns",
                    "Let it publish all columns, generated ones too, without a list"));
        }
    }

    private static String danger(String table, String reason, String cure) {
        return table + " cannot be published with REPLICA IDENTITY FULL, because " + reason + ". " + cure
                + ", or let the table's identity be a unique index that has all columns of the rule";
    }
}
