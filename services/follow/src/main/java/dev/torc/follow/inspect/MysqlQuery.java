package dev.torc.follow.inspect;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.shyiko.mysql.binlog.network.ServerException;
import dev.torc.follow.mysql.Session;
import dev.torc.follow.rules.Template;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A rule's query at MySQL or MariaDB, as a prepared statement in a read-only session. */
final class MysqlQuery implements Query {
    private static final int SECONDS_MAX = 20;
    private static final int ENUM_FLAG = 256;
    private static final Pattern READING = Pattern.compile("(?i)[\\s(]*(SELECT|WITH)\\b");

    /** The server warns of a value that does not fit its type, and compares what it makes of it. */
    private static final Set<String> WRONG_VALUE = Set.of("1292", "1366", "1411", "1525");

    private final Session session;
    private final List<String> parameters;
    private final String sql;

    MysqlQuery(Session session, Template query) {
        this.session = session;
        this.parameters = query.columns();
        this.sql = query.written(text -> text, _ -> "?");
    }

    /** The server refuses to prepare several statements. */
    @Override
    public void check() throws SQLException {
        if (!READING.matcher(sql).lookingAt()) {
            throw new SQLException("it is not a query (expected: SELECT or WITH at its beginning)");
        }
        try {
            session.limitQueries(SECONDS_MAX);
            session.run("SET SESSION TRANSACTION READ ONLY");
            session.run("SET sql_select_limit = 2");
            session.run("PREPARE of_rule FROM " + Session.literal(sql));
        } catch (IOException e) {
            throw new SQLException(e.getMessage(), e);
        }
    }

    @Override
    public RowQuery.Answer run(Map<String, String> values) throws SQLException {
        StringJoiner settings = new StringJoiner(", ", "SET ", "").setEmptyValue("DO 0");
        StringJoiner variables = new StringJoiner(", ", " USING ", "").setEmptyValue("");
        for (int i = 0; i < parameters.size(); i++) {
            String value = values.get(parameters.get(i));
            if (value == null) {
                return RowQuery.Answer.useless("the query needs " + parameters.get(i) + ", which the key lacks");
            }
            settings.add("@p" + i + " = " + Session.literal(value));
            variables.add("@p" + i);
        }
        try {
            session.run(settings.toString());
            Session.Result result = session.query("EXECUTE of_rule" + variables);
            boolean fits = session.rows("SHOW WARNINGS").stream().noneMatch(row -> WRONG_VALUE.contains(row.text(1)));
            return fits ? answer(result) : misfit();
        } catch (IOException e) {
            if (e instanceof ServerException refusal && WRONG_VALUE.contains(String.valueOf(refusal.getErrorCode()))) {
                return misfit();
            }
            throw new SQLException(e.getMessage(), e);
        }
    }

    private static RowQuery.Answer misfit() {
        return RowQuery.Answer.useless("the key does not fit the query's types");
    }

    private static RowQuery.Answer answer(Session.Result result) {
        if (result.fields().isEmpty() || result.rows().size() > 1) {
            return RowQuery.Answer.useless(
                    "the query returns " + (result.rows().isEmpty() ? "no column" : "several rows"));
        }
        List<Cell> cells = new ArrayList<>();
        for (int i = 0; !result.rows().isEmpty() && i < result.fields().size(); i++) {
            cells.add(cell(result.fields().get(i), result.rows().getFirst().bytes(i)));
        }
        return new RowQuery.Answer(
                result.fields().stream().map(Session.Field::name).toList(), cells, null);
    }

    private static Cell cell(Session.Field field, byte @Nullable [] value) {
        Cell.Kind kind = kind(field);
        if (value == null) {
            return new Cell(field.name(), kind, null);
        }
        String text = new String(value, UTF_8);
        if (isLongText(field) && (text.startsWith("{") || text.startsWith("["))) {
            return new Cell(field.name(), Cell.Kind.JSON, text);
        }
        return new Cell(
                field.name(),
                kind,
                switch (kind) {
                    case BOOLEAN -> String.valueOf(!text.equals("0"));
                    case LOCAL_TIME -> text.replace(' ', 'T');
                    case INSTANT -> text.replace(' ', 'T') + "Z";
                    default -> text;
                });
    }

    /** MariaDB's JSON is a LONGTEXT, so such a value may have other spellings. */
    private static boolean isLongText(Session.Field field) {
        return !field.isBinary() && field.length() == 0xFFFF_FFFFL;
    }

    /** The numbers are those of the protocol's types. */
    private static Cell.Kind kind(Session.Field field) {
        return switch (field.type()) {
            case 1 -> field.length() == 1 ? Cell.Kind.BOOLEAN : Cell.Kind.DECIMAL;
            case 2, 3, 8, 9, 246 -> Cell.Kind.DECIMAL;
            case 4 -> Cell.Kind.OTHER; // the server prints only six digits of a FLOAT
            case 5 -> Cell.Kind.DOUBLE;
            case 7 -> Cell.Kind.INSTANT;
            case 10 -> Cell.Kind.DATE;
            case 12 -> Cell.Kind.LOCAL_TIME;
            case 245 -> Cell.Kind.JSON;
            case 249, 250, 251, 252, 253 -> field.isBinary() || isLongText(field) ? Cell.Kind.OTHER : Cell.Kind.TEXT;
            case 254 ->
                field.isBinary()
                        ? Cell.Kind.OTHER
                        : (field.flags() & ENUM_FLAG) != 0 ? Cell.Kind.WORD : Cell.Kind.PADDED;
            default -> Cell.Kind.OTHER;
        };
    }

    /** The next rule's statement replaces this one, and the session's end frees the last. */
    @Override
    public void close() {}
}
