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
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What PostgreSQL's catalog says of the publication and of the rules' tables, at one moment. The log tells nothing of a
 * dropped table, a detached partition, a renamed label or a new column with a default. Each of them makes another
 * catalog.
 *
 * <p>The queries lock no table, so they never wait for a migration or deadlock with one.
 *
 * @param publication null if there is none of this name
 * @param relations by a rule's table: the table itself, its partitions and its children
 * @param shapes of the rules' own tables, by OID: see {@link Shapes}
 */
record Catalog(
        @Nullable Publication publication, Map<String, List<Relation>> relations, Map<Long, SortedSet<Long>> shapes) {
    /** The {@linkplain Relation#entry entry} of a table that a publication of all tables names as an exception. */
    static final long EXCEPTED = -1;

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

    /**
     * A relation's path has those whose entry in a publication counts for it too. Columns that older versions lack are
     * read through {@code to_jsonb}. A column has a "missing" value if it was added with a default.
     */
    private static final String RELATIONS = """
            WITH RECURSIVE tree (rule, oid, path, attached) AS (
                SELECT n, c.oid, c.oid || ARRAY(SELECT relid::oid FROM pg_partition_ancestors(c.oid)), ''
                FROM unnest(?::text[]) WITH ORDINALITY AS named (name, n)
                JOIN pg_class c ON relname = substr(name, strpos(name, '.') + 1)::name
                JOIN pg_namespace s ON s.oid = relnamespace
                WHERE CASE strpos(name, '.')
                    WHEN 0 THEN pg_table_is_visible(c.oid) ELSE nspname = split_part(name, '.', 1) END
                UNION ALL
                SELECT rule, c.oid, CASE WHEN relispartition THEN path || c.oid ELSE ARRAY[c.oid] END, i.xmin::text
                FROM tree JOIN pg_inherits i ON inhparent = tree.oid JOIN pg_class c ON c.oid = inhrelid)
            SELECT rule, c.oid, c.oid::regclass::text, relkind, relpersistence = 'p',
                concat_ws('/', relfilenode, attached,
                    (SELECT array_agg(concat(attnum, attisdropped, d.oid) ORDER BY attnum) FROM pg_attribute
                        LEFT JOIN pg_attrdef d ON attgenerated = 'v' AND adrelid = attrelid AND adnum = attnum
                        WHERE attrelid = c.oid AND (attisdropped OR atthasmissing OR attgenerated = 'v'))),
                coalesce(
                    (SELECT min(CASE to_jsonb(e) ->> 'prexcept' WHEN 'true' THEN -1 ELSE e.oid::int8 END)
                        FROM pg_publication_rel e WHERE prrelid = ANY (path) AND prpubid = p.oid),
                    :bySchema CASE WHEN puballtables THEN p.oid::int8 ELSE 0 END),
                coalesce(to_jsonb(r) ->> 'prqual', to_jsonb(r) ->> 'prattrs') IS NOT NULL,
                relreplident = 'f' OR indrelid IS NOT NULL,
                attname, format_type(atttypid, NULL), attgenerated <> '',
                relreplident = 'f' OR attnum = ANY ((indkey::int2[])[0:indnkeyatts - 1]),
                (SELECT typoutput::text LIKE '%citextout' FROM pg_type WHERE oid = atttypid) OR NOT collisdeterministic,
                CASE WHEN NOT collisdeterministic THEN to_jsonb(o) - 'collname' END::text
                    ~* 'level1|primary|shifted|-kn|colNumeric'
            FROM tree JOIN pg_class c USING (oid)
            LEFT JOIN pg_publication p ON pubname = ?
            LEFT JOIN pg_publication_rel r ON r.prrelid = c.oid AND r.prpubid = p.oid
            LEFT JOIN pg_index ON indrelid = c.oid AND indisvalid AND indimmediate
                AND (relreplident = 'd' AND indisprimary OR relreplident = 'i' AND indisreplident)
            LEFT JOIN pg_attribute ON attrelid = c.oid AND attnum > 0 AND attname = ANY (?::name[])
            LEFT JOIN pg_collation o ON o.oid = attcollation
            ORDER BY rule, attached <> '', cardinality(path), c.oid""";

    /** @param version changes when the publication is made anew, or gets other options */
    record Publication(String version, boolean hasAllChanges) {}

    /**
     * A table or partition.
     *
     * @param name as SQL needs it
     * @param kind as in {@code pg_class.relkind}
     * @param generation changes when it is rewritten, becomes a partition again, loses a column, or gets one with
     *     values
     * @param entry identifies the entry by which the publication has it; 0 if there is none, or {@link #EXCEPTED}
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
            Map<String, Column> columns) {
        boolean isPublished() {
            return entry > 0;
        }

        /** Returns a text that changes whenever rows may have changed without an event in the log. */
        String storage() {
            return List.of(oid, kind, isLogged, generation, entry, isFiltered).toString();
        }
    }

    /**
     * @param isInIdentity whether the log has this column's old values
     * @param ignoresCase whether a query finds a row by a value in another letter case
     * @param ignoresMore whether it also does so with other accents, punctuation or digits
     */
    record Column(String type, boolean isGenerated, boolean isInIdentity, boolean ignoresCase, boolean ignoresMore) {}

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
        List<Long> roots = relations.values().stream()
                .filter(tree -> !tree.isEmpty())
                .map(tree -> tree.getFirst().oid)
                .toList();
        return new Catalog(publication(connection, publication), relations, Shapes.read(connection, roots));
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
            Column column = new Column(
                    row.getString(11), row.getBoolean(12), row.getBoolean(13), row.getBoolean(14), row.getBoolean(15));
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

    SortedSet<Long> shapeOf(Rule rule) {
        return shapes.getOrDefault(of(rule).isEmpty() ? 0 : of(rule).getFirst().oid, new TreeSet<>());
    }

    /** Whether the log has the changes of any rule's table. */
    boolean publishesAny() {
        return relations.values().stream().flatMap(List::stream).anyMatch(Relation::isPublished);
    }
}
