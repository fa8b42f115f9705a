package dev.torc.follow.inspect;

import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A column of a query's row.
 *
 * @param text null for SQL's NULL; times are in ISO 8601
 */
record Cell(String column, Kind kind, @Nullable String text) {
    /** Drivers report enums as text too, under names of their own. */
    private static final String TEXT_TYPES =
            "(n|long|tiny|medium|ci|var)*(char(acter)?|text|clob|string)( varying|2)?|name";

    /** How the values of a type are compared. */
    enum Kind {
        TEXT,
        /** CHAR(n), whose spaces at the end mean nothing. */
        PADDED,
        /** A UUID or an enum, which programs write in small or capital letters. */
        WORD,
        DECIMAL,
        FLOAT,
        DOUBLE,
        BOOLEAN,
        DATE,
        LOCAL_TIME,
        INSTANT,
        JSON,
        /** A type with many spellings. Equal text is right, but other text proves nothing. */
        OTHER
    }

    static Cell read(ResultSet row, int index) throws SQLException {
        ResultSetMetaData columns = row.getMetaData();
        Kind kind = kind(
                columns.getColumnType(index), columns.getColumnTypeName(index).toLowerCase(Locale.ROOT));
        Object value = switch (kind) {
            case BOOLEAN -> row.getBoolean(index);
            case DATE -> row.getObject(index, LocalDate.class);
            case LOCAL_TIME -> row.getObject(index, LocalDateTime.class);
            case INSTANT -> row.getObject(index, OffsetDateTime.class);
            default -> row.getString(index);
        };
        return new Cell(columns.getColumnLabel(index), kind, row.wasNull() ? null : Objects.toString(value, null));
    }

    private static Kind kind(int type, String name) {
        return switch (name) {
            case "json", "jsonb" -> Kind.JSON;
            case "uuid", "uniqueidentifier", "enum" -> Kind.WORD;
            case "timestamptz" -> Kind.INSTANT;
            case "bool", "boolean" -> Kind.BOOLEAN;
            case "money", "bit", "year" -> Kind.OTHER;
            default ->
                switch (type) {
                    case Types.TINYINT, Types.SMALLINT, Types.INTEGER, Types.BIGINT, Types.NUMERIC, Types.DECIMAL ->
                        Kind.DECIMAL;
                    case Types.REAL -> Kind.FLOAT;
                    case Types.FLOAT, Types.DOUBLE -> Kind.DOUBLE;
                    case Types.BIT, Types.BOOLEAN -> Kind.BOOLEAN;
                    case Types.DATE -> Kind.DATE;
                    case Types.TIMESTAMP -> Kind.LOCAL_TIME;
                    case Types.TIMESTAMP_WITH_TIMEZONE -> Kind.INSTANT;
                    case Types.CHAR, Types.NCHAR -> Kind.PADDED;
                    case Types.VARCHAR, Types.NVARCHAR, Types.LONGVARCHAR, Types.LONGNVARCHAR, Types.CLOB ->
                        name.matches(TEXT_TYPES) ? Kind.TEXT : Kind.WORD;
                    default -> Kind.OTHER;
                };
        };
    }
}
