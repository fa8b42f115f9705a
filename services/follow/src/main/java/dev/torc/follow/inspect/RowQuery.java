package dev.torc.follow.inspect;

import dev.torc.follow.apply.Digest;
import dev.torc.follow.rules.Template;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.BaseConnection;

/** A rule's query. A key's values are its parameters, and each run is a transaction that is rolled back. */
final class RowQuery implements Query {
    private static final int SECONDS_MAX = 20;

    /** The class of SQL states for a value that does not fit its type. */
    private static final String DATA_EXCEPTION = "22";

    /**
     * @param cells empty if there is no row
     * @param problem why the answer cannot be compared
     */
    record Answer(
            List<String> columns,
            List<Cell> cells,
            @Nullable String problem) {
        static Answer useless(String problem) {
            return new Answer(List.of(), List.of(), problem);
        }

        Digest digest() {
            return Digest.of(toString());
        }
    }

    private final Connection connection;
    private final boolean isPostgres;
    private final List<String> parameters;
    private final PreparedStatement statement;

    /** @param connection must not commit by itself */
    RowQuery(Connection connection, boolean isPostgres, Template query) throws SQLException {
        this.connection = connection;
        this.isPostgres = isPostgres;
        this.parameters = query.columns();
        String sql = query.written(text -> text, _ -> "?");
        if (isPostgres && hasSeveralStatements(connection, sql)) {
            throw new SQLException("it has several statements (expected: one)");
        }
        this.statement = connection.prepareStatement(sql);
        statement.setMaxRows(2);
        statement.setQueryTimeout(SECONDS_MAX);
    }

    /** A second statement could end the read-only transaction, and write. The driver knows where statements end. */
    private static boolean hasSeveralStatements(Connection connection, String sql) throws SQLException {
        return connection
                        .unwrap(BaseConnection.class)
                        .createQuery(sql, true, true)
                        .query
                        .getSubqueries()
                != null;
    }

    /** Lets PostgreSQL check the query without running it. Not all other drivers can do that. */
    @Override
    public void check() throws SQLException {
        try {
            if (isPostgres && statement.getParameterMetaData().getParameterCount() != parameters.size()) {
                throw new SQLException("its parameters do not fit (expected: {column} without quotes, and ?? for a ?)");
            }
        } finally {
            connection.rollback();
        }
    }

    @Override
    public Answer run(Map<String, String> values) throws SQLException {
        for (String column : parameters) {
            if (!values.containsKey(column)) {
                return Answer.useless("the query needs " + column + ", which the key lacks");
            }
        }
        try {
            bind(values);
            try (ResultSet rows = statement.executeQuery()) {
                return answer(rows);
            }
        } catch (SQLException e) {
            if (!String.valueOf(e.getSQLState()).startsWith(DATA_EXCEPTION)) {
                throw e;
            }
            return Answer.useless("the key does not fit the query's types (SQL state " + e.getSQLState() + ")");
        } finally {
            if (!connection.isClosed()) {
                connection.rollback();
            }
        }
    }

    /** PostgreSQL converts only a parameter without a type. Other databases convert text. */
    private void bind(Map<String, String> values) throws SQLException {
        for (int i = 0; i < parameters.size(); i++) {
            statement.setObject(i + 1, values.get(parameters.get(i)), isPostgres ? Types.OTHER : Types.VARCHAR);
        }
    }

    private static Answer answer(ResultSet rows) throws SQLException {
        List<String> columns = new ArrayList<>();
        for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
            columns.add(rows.getMetaData().getColumnLabel(i));
        }
        List<Cell> cells = new ArrayList<>();
        if (columns.isEmpty()) {
            return Answer.useless("the query returns no column");
        }
        if (rows.next()) {
            for (int i = 1; i <= columns.size(); i++) {
                cells.add(Cell.read(rows, i));
            }
            if (rows.next()) {
                return Answer.useless("the query returns several rows");
            }
        }
        return new Answer(columns, cells, null);
    }

    @Override
    public void close() throws SQLException {
        statement.close();
    }
}
