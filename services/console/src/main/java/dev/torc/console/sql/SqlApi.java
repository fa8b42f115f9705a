package dev.torc.console.sql;

import dev.torc.console.http.Exchange;
import dev.torc.console.http.Problem;
import dev.torc.console.users.Commands;
import dev.torc.console.users.User;
import dev.torc.nodes.RefusedException;
import dev.torc.nodes.Work;
import dev.torc.sql.keys.Limits;
import dev.torc.sql.keys.QueryException;
import dev.torc.sql.keys.ShardReader;
import dev.torc.sql.keys.Shards;
import dev.torc.sql.process.Result;
import dev.torc.sql.process.SqlProcess;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code POST /v1/sql}. Queries run one at a time, so the limits of load and memory hold for all users together.
 */
public final class SqlApi implements AutoCloseable {
    private static final int QUERY_LENGTH_MAX = 20_000;
    private static final int TIMEOUT_MAX_S = 300;
    private static final int ROWS_MAX = 10_000;
    private static final int SAMPLE_MAX = 1_000_000;
    private static final long TURN_WAIT_S = 10;
    private static final long IDLE_NS = TimeUnit.MINUTES.toNanos(5);

    /** Heap that a query takes at most: a reply of a node, and the longest result. */
    private static final int QUERY_BYTES = 96 << 20;

    private final SqlProcess process = new SqlProcess(SqlProcess.DEFAULT_HEAP_MEGABYTES);
    private final Semaphore turn = new Semaphore(1, true);
    private long usedNanos = System.nanoTime();

    public void serve(Exchange exchange, User user) throws IOException {
        Map<String, @Nullable Object> request = exchange.json();
        if (!(request.get("query") instanceof String sql) || sql.isBlank() || sql.length() > QUERY_LENGTH_MAX) {
            throw Problem.badRequest("query (expected: SQL of up to " + QUERY_LENGTH_MAX + " characters)");
        }
        Limits usual = Limits.DEFAULT;
        Limits limits = new Limits(
                number(request, "timeout", usual.timeoutSeconds(), TIMEOUT_MAX_S),
                number(request, "rows", usual.rows(), ROWS_MAX),
                number(request, "rate", usual.keysPerSecond(), usual.keysPerSecond()),
                number(request, "sample", usual.sample(), SAMPLE_MAX));
        exchange.reply(
                200, run(sql, user, limits, Exchange.flag(request, "replicas")).toJson());
    }

    private static int number(Map<String, @Nullable Object> request, String name, int otherwise, int max)
            throws Problem {
        return switch (request.get(name)) {
            case null -> otherwise;
            case Long number when number >= 1 && number <= max -> number.intValue();
            default -> throw Problem.badRequest(name + " (expected: a number from 1 to " + max + ")");
        };
    }

    private Result run(String sql, User user, Limits limits, boolean prefersReplicas) throws IOException {
        awaitTurn();
        try (Shards shards = new Shards(
                user.commands().cluster(), prefersReplicas, user.commands().database())) {
            user.commands().allowance().take(QUERY_BYTES);
            return process.run(sql, new ShardReader(shards, limits), limits, _ -> {});
        } catch (QueryException e) {
            throw Problem.badRequest(String.valueOf(e.getMessage()));
        } catch (RefusedException e) {
            throw Commands.problem(e.error());
        } finally {
            usedNanos = System.nanoTime();
            turn.release();
        }
    }

    private void awaitTurn() throws IOException {
        try {
            if (!turn.tryAcquire(TURN_WAIT_S, TimeUnit.SECONDS)) {
                throw new Problem(Problem.TOO_MANY, "another query is running: try again later");
            }
        } catch (InterruptedException e) {
            throw Work.interrupted();
        }
    }

    /** Ends the process for SQL if no query has needed it for some minutes. */
    public void closeIdle() {
        if (turn.tryAcquire()) {
            if (System.nanoTime() - usedNanos > IDLE_NS) {
                process.close();
            }
            turn.release();
        }
    }

    @Override
    public void close() {
        process.close();
    }
}
