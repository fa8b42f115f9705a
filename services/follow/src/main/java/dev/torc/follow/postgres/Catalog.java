package dev.torc.follow.postgres;

import dev.torc.follow.rules.Rule;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What PostgreSQL's catalog says of the publication and of the rules' tables, at one moment. The log tells nothing of a
 * dropped table, a detached partition or a rewritten column. Each of them makes another catalog.
 *
 * <p>The queries lock no table, so they never wait for a migration or deadlock with one.
 *
 * @param publication null if there is none of this name
 * @param relations by a rule's table: the table itself, its partitions and its children
 */
record Catalog(@Nullable Publication publication, Map<String, List<Relation>> relations) {
    /**
     * Asks for a publication's version, and whether it has all changes. With {@code publish_via_partition_root} it does
     * not, because that option hides the TRUNCATE of a partition.
     */
    private static final String PUBLICATION = """
            SELECT oid || '/' || xmin, pubinsert AND pubupdate AND pubdelete AND pubtruncate AND NOT pubviaroot
            FROM pg_publication WHERE pubname = ?""";

    /** Since PostgreSQL 15, a publication can name a schema. */
    private static final String BY_SCHEMA = """
            (SELECT min(n.oid::int8) FROM pg_class a JOIN pg_publication_namespace n ON pnnspid = a.relnamespace
                WHERE a.oid = ANY (path) AND pnpubid = p.oid),""";

    /** A relation's path has those whose entry in a publication counts for it too. */
    private static final String RELATIONS = """
            WITH RECURSIVE tree (rule, oid, path, attached) AS (
                SELECT n, c.oid, ARRAY[c.oid], '' FROM unnest(?::text[]) WITH ORDINALITY AS named (name, n)
                JOIN pg_class c ON relname = substr(name, strpos(name, '.') + 1)::name
                JOIN pg_namespace s ON s.oid = relnamespace
                WHERE CASE strpos(name, '.')
                    WHEN 0 THEN pg_table_is_visible(c.oid) ELSE nspname = split_part(name, '.', 1) END
                UNION ALL
                SELECT rule, c.oid, CASE WHEN relispartition THEN path || c.oid ELSE ARRAY[c.oid] END, i.xmin::text
                FROM tree JOIN pg_inherits i ON inhparent = tree.oid JOIN pg_class c ON c.oid = inhrelid)
            SELECT rule, c.oid, c.oid::regclass::text, relkind, relpersistence = 'p',
                concat_ws('/', relfilenode, attached,
                    (SELECT count(*) FROM pg_attribute WHERE attrelid = c.oid AND attisdropped)),
                coalesce(
                    (SELECT min(e.oid::int8) FROM pg_publication_rel e WHERE prrelid = ANY (path) AND prpubid = p.oid),
                    :bySchema CASE WHEN puballtables THEN p.oid::int8 ELSE 0 END),
                coalesce(to_jsonb(r) ->> 'prqual', to_jsonb(r) ->> 'prattrs') IS NOT NULL,
                relreplident = 'f' OR indrelid IS NOT NULL,
                attname, format_type(atttypid, NULL), attnum, attgenerated <> '',
                relreplident = 'f' OR attnum = ANY ((indkey::int2[])[0:indnkeyatts - 1])
            FROM tree JOIN pg_class c USING (oid)
            LEFT JOIN pg_publication p ON pubname = ?
            LEFT JOIN pg_publication_rel r ON r.prrelid = c.oid AND r.prpubid = p.oid
            LEFT JOIN pg_index ON indrelid = c.oid AND indisvalid AND indimmediate
                AND (relreplident = 'd' AND indisprimary OR relreplident = 'i' AND indisreplident)
            LEFT JOIN pg_attribute ON attrelid = c.oid AND attnum > 0 AND attname = ANY (?::name[])
            ORDER BY rule, cardinality(path), c.oid""";

    /** @param version changes when the publication is made anew, or gets other options */
    record Publication(String version, boolean hasAllChanges) {}

    /**
     * A table or partition.
     *
     * @param name as SQL needs it
     * @param kind as in {@code pg_class.relkind}
     * @param generation changes when it is rewritten, loses a column, or becomes a partition again
     * @param entry identifies the entry by which the publication has it; 0 if there is none
     * @param columns those of the rule
     */
    record Relation(
            long oid,
            String name,
            char kind,
            boolean isLogged,
            String generation,
            long entry,
            boolean isFiltered,
            boolean hasIdentity,
            Map<String, Column> columns) {}

    /** @param isInIdentity whether the log has this column's old values */
    record Column(String type, int number, boolean isGenerated, boolean isInIdentity) {}

    static Catalog read(Connection connection, String publication, List<Rule> rules) throws SQLException {
        Map<String, List<Relation>> relations = new HashMap<>();
        rules.forEach(rule -> relations.put(rule.table(), new ArrayList<>()));
        boolean hasSchemas = connection.getMetaData().getDatabaseMajorVersion() >= 15;
        try (PreparedStatement query =
                connection.prepareStatement(RELATIONS.replace(":bySchema", hasSchemas ? BY_SCHEMA : ""))) {
            query.setString(2, publication);
            query.setObject(1, rules.stream().map(Rule::table).toArray(String[]::new));
            query.setObject(
                    3,
                    rules.stream()
                            .flatMap(rule -> rule.columns().stream())
                            .distinct()
                            .toArray(String[]::new));
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    Rule rule = rules.get(rows.getInt(1) - 1);
                    add(rows, rule, relations.computeIfAbsent(rule.table(), _ -> new ArrayList<>()));
                }
            }
        }
        return new Catalog(publication(connection, publication), relations);
    }

    /** The query has a row for each column of a relation. */
    private static void add(ResultSet row, Rule rule, List<Relation> relations) throws SQLException {
        if (relations.isEmpty() || relations.getLast().oid != row.getLong(2)) {
            relations.add(new Relation(
                    row.getLong(2),
                    row.getString(3),
                    row.getString(4).charAt(0),
                    row.getBoolean(5),
                    row.getString(6),
                    row.getLong(7),
                    row.getBoolean(8),
                    row.getBoolean(9),
                    new TreeMap<>()));
        }
        String name = row.getString(10);
        if (name != null && rule.columns().contains(name)) {
            Column column = new Column(row.getString(11), row.getInt(12), row.getBoolean(13), row.getBoolean(14));
            relations.getLast().columns.put(name, column);
        }
    }

    private static @Nullable Publication publication(Connection connection, String name) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(PUBLICATION)) {
            query.setString(1, name);
            try (ResultSet row = query.executeQuery()) {
                return row.next() ? new Publication(row.getString(1), row.getBoolean(2)) : null;
            }
        }
    }

    List<Relation> of(Rule rule) {
        return relations.getOrDefault(rule.table(), List.of());
    }
}
