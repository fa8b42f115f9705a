package dev.torc.follow.init;

import dev.torc.follow.mysql.Session;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the tables of a session's default database in MySQL or MariaDB. */
public final class MysqlTables {
    private static final String TABLES = """
            SELECT TABLE_SCHEMA, TABLE_NAME FROM information_schema.TABLES
            WHERE TABLE_SCHEMA = DATABASE() AND TABLE_TYPE IN ('BASE TABLE', 'SYSTEM VERSIONED') ORDER BY 2""";
    private static final String COLUMNS = """
            SELECT TABLE_NAME, COLUMN_NAME, DATA_TYPE, COLUMN_TYPE FROM information_schema.COLUMNS
            WHERE TABLE_SCHEMA = DATABASE() ORDER BY ORDINAL_POSITION""";
    private static final String KEYS = """
            SELECT TABLE_NAME, CONSTRAINT_NAME, COLUMN_NAME, REFERENCED_TABLE_NAME
            FROM information_schema.KEY_COLUMN_USAGE WHERE TABLE_SCHEMA = DATABASE()
                AND (CONSTRAINT_NAME = 'PRIMARY' OR REFERENCED_TABLE_NAME IS NOT NULL)
            ORDER BY CONSTRAINT_NAME, ORDINAL_POSITION""";
    private static final Pattern COMPARABLE =
            Pattern.compile(".*int|decimal|double|.*char|.*text|enum|date|datetime|timestamp|json|uuid");

    private MysqlTables() {}

    public static List<Table> readAll(Session session) throws IOException {
        Map<String, List<Session.Values>> columns = byText(session.rows(COLUMNS), 0);
        Map<String, List<Session.Values>> keys = byText(session.rows(KEYS), 0);
        List<Table> tables = new ArrayList<>();
        for (Session.Values row : session.rows(TABLES)) {
            String name = row.text(1);
            Map<String, List<Session.Values>> constraints = byText(keys.getOrDefault(name, List.of()), 1);
            List<String> primaryKey = columnsOf(Objects.requireNonNullElse(constraints.remove("PRIMARY"), List.of()));
            tables.add(new Table(
                    row.text(0),
                    name,
                    Session.quoted(name),
                    true,
                    true,
                    columns.getOrDefault(name, List.of()).stream()
                            .map(column -> column(column, primaryKey))
                            .toList(),
                    constraints.values().stream()
                            .map(parts -> new Table.Reference(parts.getFirst().text(3), columnsOf(parts)))
                            .toList()));
        }
        return tables;
    }

    private static Map<String, List<Session.Values>> byText(List<Session.Values> rows, int column) {
        return rows.stream()
                .collect(Collectors.groupingBy(row -> row.text(column), LinkedHashMap::new, Collectors.toList()));
    }

    private static List<String> columnsOf(List<Session.Values> parts) {
        return parts.stream().map(part -> part.text(2)).toList();
    }

    /** The log has generated columns too, so none counts as generated. */
    private static Table.Column column(Session.Values row, List<String> primaryKey) {
        String name = row.text(1);
        return new Table.Column(
                name,
                Session.quoted(name),
                commonType(row.text(2), row.text(3)),
                COMPARABLE.matcher(row.text(2)).matches(),
                false,
                primaryKey.indexOf(name) + 1,
                null);
    }

    /** Returns a type under PostgreSQL's name, by which a proposal finds its Java type. */
    private static String commonType(String type, String fullType) {
        boolean isUnsigned = fullType.contains("unsigned");
        return switch (type) {
            case "tinyint" -> fullType.startsWith("tinyint(1)") ? "bool" : "int4";
            case "smallint", "mediumint" -> "int4";
            case "int" -> isUnsigned ? "int8" : "int4";
            case "bigint" -> "int8";
            case "char" -> "varchar";
            default -> type;
        };
    }
}
