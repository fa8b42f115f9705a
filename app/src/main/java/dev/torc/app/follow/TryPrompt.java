package dev.torc.app.follow;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.torc.follow.apply.FollowStatus;
import dev.torc.follow.postgres.Database;
import dev.torc.terminal.Terminal;
import dev.torc.terminal.TextTable;
import dev.torc.terminal.VisibleText;
import dev.torc.text.Plural;
import dev.torc.text.TextStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the user's statements, and shows which values leave the cache. It learns that from the cache alone: it asks for
 * all values each millisecond, until the follower's watermark has passed the statement.
 */
final class TryPrompt {
    private static final String PROMPT = "sql> ";
    private static final String QUIT = "quit";
    private static final long IDLE_LOOK_MS = 50;
    private static final int ROWS_SHOWN = 20;

    /** How long a follower may have a problem before the wait for its watermark is given up. */
    private static final long PROBLEM_NS = TimeUnit.SECONDS.toNanos(3);

    private final TryShop shop;
    private final FollowStatus status;
    private final PrintWriter out;
    private final CompletableFuture<?> end;
    private final BlockingQueue<String> lines = new ArrayBlockingQueue<>(1);
    private final boolean isTyped = Terminal.isInteractive();
    private volatile @Nullable IOException inputsFailure;

    /** @param end is completed by a signal */
    TryPrompt(TryShop shop, FollowStatus status, PrintWriter out, CompletableFuture<?> end) {
        this.shop = shop;
        this.status = status;
        this.out = out;
        this.end = end;
    }

    /** Returns at the end of standard input, or after a signal. */
    void run(Database database, String welcome) throws IOException, SQLException, InterruptedException {
        watch(_ -> {}); // a new follower invalidates the whole table once
        shop.load();
        out.println(welcome);
        Thread.ofPlatform().name("input").daemon().start(this::readInput);
        try (Connection connection = database.connect()) {
            CompletableFuture<?> _ = end.thenRun(() -> Database.abort(connection));
            for (String sql = nextLine(); !sql.matches("(?i)(quit|exit|\\\\q);?"); sql = nextLine()) {
                if (!sql.isEmpty()) {
                    execute(connection, sql);
                }
            }
        } finally {
            out.println("Stopping");
        }
        IOException failure = inputsFailure;
        if (failure != null) {
            throw failure;
        }
    }

    private void readInput() {
        try {
            try (BufferedReader in =
                    new BufferedReader(new InputStreamReader(isTyped ? System.in : TextStream.of(System.in), UTF_8))) {
                for (String line = in.readLine(); line != null; line = in.readLine()) {
                    lines.put(line.strip());
                }
            } catch (IOException e) {
                inputsFailure = e;
            }
            lines.put(QUIT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits for a line, and meanwhile shows what others change. */
    private String nextLine() throws IOException, InterruptedException {
        prompt();
        while (!end.isDone()) {
            String line = lines.poll(IDLE_LOOK_MS, TimeUnit.MILLISECONDS);
            if (line != null) {
                if (!isTyped && !line.isEmpty() && !line.equals(QUIT)) {
                    out.println(PROMPT + VisibleText.of(line));
                }
                return line;
            }
            List<TryShop.Value> gone = new ArrayList<>(shop.takeGone());
            if (!gone.isEmpty()) {
                out.println((isTyped ? "\n" : "") + "From elsewhere:");
                watch(gone::add);
                TextTable table = TextTable.ofWords();
                gone.forEach(value -> table.row(cells(value, "gone")));
                print(table);
                loadAgain();
                prompt();
            }
        }
        return QUIT;
    }

    private void prompt() {
        out.print(isTyped ? PROMPT : "");
        out.flush();
    }

    private void execute(Connection connection, String sql) throws IOException, SQLException, InterruptedException {
        long doneNs;
        try (Statement statement = connection.createStatement()) {
            statement.setMaxRows(ROWS_SHOWN + 1);
            boolean hasRows = statement.execute(sql);
            doneNs = System.nanoTime();
            if (hasRows) {
                print(rows(statement.getResultSet()));
            } else if (statement.getUpdateCount() > 0) {
                out.println("  " + Plural.of(statement.getUpdateCount(), "row"));
            }
        } catch (SQLException e) {
            if (connection.isClosed()) {
                throw e;
            }
            print(String.valueOf(e.getMessage()));
            return;
        }
        TextTable table = TextTable.ofWords();
        boolean isComplete = watch(value ->
                table.row(cells(value, "gone after " + Math.ceilDiv(System.nanoTime() - doneNs, 1_000_000) + " ms")));
        if (isComplete && table.lines().isEmpty()) {
            out.println("  No key was invalidated.");
        }
        print(table);
        loadAgain();
    }

    private static String[] cells(TryShop.Value value, String when) {
        String tag = value.tag();
        return new String[] {value.key(), when, tag == null ? "" : "tag " + tag};
    }

    /** Tells of each value that goes, until the watermark has passed this moment. Returns false if it has not. */
    private boolean watch(Consumer<TryShop.Value> gone) throws IOException, InterruptedException {
        long nowMs = System.currentTimeMillis();
        long healthyNs = System.nanoTime();
        while (!end.isDone()) {
            boolean hasPassed = shop.watermarkMs(status.source()) > nowMs;
            shop.takeGone().forEach(gone);
            if (hasPassed) {
                return true;
            }
            String problem = status.problem();
            if (problem == null) {
                healthyNs = System.nanoTime();
            } else if (System.nanoTime() - healthyNs > PROBLEM_NS) {
                print("The follower's watermark is stalled: " + problem);
                return false;
            }
            Thread.sleep(1);
        }
        return false;
    }

    private void loadAgain() throws IOException {
        try {
            shop.load();
        } catch (SQLException e) {
            if (!end.isDone()) {
                print("The values cannot be loaded again: " + e.getMessage());
            }
        }
    }

    private static TextTable rows(ResultSet rows) throws SQLException {
        String[] cells = new String[rows.getMetaData().getColumnCount()];
        for (int i = 0; i < cells.length; i++) {
            cells[i] = rows.getMetaData().getColumnLabel(i + 1);
        }
        TextTable table = TextTable.ofWords().row(cells);
        for (int count = 0; rows.next(); count++) {
            for (int i = 0; i < cells.length; i++) {
                cells[i] = count == ROWS_SHOWN ? "…" : String.valueOf(rows.getString(i + 1));
            }
            table.row(cells);
        }
        return table;
    }

    private void print(TextTable table) {
        table.lines().forEach(line -> out.println("  " + line));
    }

    private void print(String text) {
        VisibleText.ofLines(text).lines().forEach(line -> out.println("  " + line));
    }
}
