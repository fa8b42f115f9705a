package dev.torc.sql.process;

import dev.torc.sql.engine.Engine;
import dev.torc.sql.keys.KeySource;
import dev.torc.sql.keys.Selection;
import java.io.IOException;
import java.io.Serializable;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The child process: answers queries from its standard input, one after the other. */
final class Worker implements KeySource {
    /** Bounds the memory that a result takes in the parent. */
    private static final int RESULT_BYTES_MAX = 16 << 20;

    private static final int CELL_OVERHEAD_BYTES = 16;

    private final Pipe parent = new Pipe(System.in, System.out);
    private int cursors;

    public static void main(String[] args) throws IOException {
        Worker worker = new Worker();
        System.setOut(System.err); // what a library prints must not get between the messages
        ProcessHandle.current()
                .parent()
                .ifPresent(parent ->
                        parent.onExit().thenRun(() -> Runtime.getRuntime().halt(0)));
        while (worker.parent.receive() instanceof Pipe.Query query) {
            worker.parent.send(worker.answer(query));
        }
    }

    private Serializable answer(Pipe.Query query) {
        try (Connection connection = Engine.connect("jdbc:torc:", () -> this, query.limits(), () -> {});
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query.sql())) {
            return collect(rows, query.limits().rows());
        } catch (SQLException e) {
            return new Pipe.Failure(Engine.reason(e));
        }
    }

    private static Result collect(ResultSet from, int rowsMax) throws SQLException {
        List<String> columns = new ArrayList<>();
        for (int i = 1; i <= from.getMetaData().getColumnCount(); i++) {
            String label = from.getMetaData().getColumnLabel(i);
            columns.add(label.startsWith("EXPR$") ? "column" + i : label);
        }
        List<List<@Nullable Object>> rows = new ArrayList<>();
        long bytes = 0;
        while (from.next()) {
            List<@Nullable Object> row = new ArrayList<>(columns.size());
            for (int i = 1; i <= columns.size(); i++) {
                Object cell = cell(from, i);
                bytes += CELL_OVERHEAD_BYTES + String.valueOf(cell).length();
                row.add(cell);
            }
            if (rows.size() == rowsMax || bytes > RESULT_BYTES_MAX) {
                return new Result(columns, rows, true);
            }
            rows.add(row);
        }
        return new Result(columns, rows, false);
    }

    private static @Nullable Object cell(ResultSet from, int column) throws SQLException {
        Object cell = from.getObject(column);
        return switch (cell) {
            case null -> null;
            case Long _, Integer _, Short _, Byte _, Double _, Float _, BigDecimal _, Boolean _ -> cell;
            default -> from.getString(column);
        };
    }

    @Override
    public Cursor open(Selection selection) {
        Pipe.Next next = new Pipe.Next(cursors++, selection);
        return () -> {
            parent.send(next);
            if (parent.receive() instanceof Pipe.Entries entries) {
                return entries.batch();
            }
            throw new IOException("the parent process could not read the keys");
        };
    }
}
