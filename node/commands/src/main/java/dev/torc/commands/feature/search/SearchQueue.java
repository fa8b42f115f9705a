package dev.torc.commands.feature.search;

import dev.torc.commands.call.environment.TaskPool;
import dev.torc.search.schema.SearchException;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * The searches that wait for a worker. A connection has one search at a time, and users take turns. No user gets the
 * last worker, or more than half of the places. Thread-safe.
 */
final class SearchQueue {
    static final int WAITING_MAX = 4_096;

    /** One user's searches. */
    private static final class Line {
        final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
        int running;
    }

    private final TaskPool pool;
    private final int threads;

    /** The users that have searches, in the order of their turns. */
    private final SequencedMap<String, Line> lines = new LinkedHashMap<>();

    private int waiting;
    private int running;
    private long rejected;

    /** @param threads how many the pool has; at least 2 */
    SearchQueue(TaskPool pool, int threads) {
        this.pool = pool;
        this.threads = threads;
    }

    /** @throws SearchException if too many wait */
    synchronized void add(String user, Runnable search) {
        Line known = lines.get(user);
        if (waiting == WAITING_MAX || known != null && known.waiting.size() == WAITING_MAX / 2) {
            rejected++;
            throw new SearchException("TRYAGAIN too many searches wait for a thread (expected: at most " + WAITING_MAX
                    + ", and half of these for one user)");
        }
        lines.computeIfAbsent(user, _ -> new Line()).waiting.add(search);
        waiting++;
        startNext();
    }

    private void startNext() {
        if (running < threads) {
            lines.entrySet().stream()
                    .filter(each -> mayStart(each.getValue()))
                    .findFirst()
                    .ifPresent(each -> start(each.getKey(), each.getValue()));
        }
    }

    private boolean mayStart(Line line) {
        return !line.waiting.isEmpty() && line.running < threads - 1;
    }

    private void start(String user, Line line) {
        lines.putLast(user, line);
        Runnable search = line.waiting.remove();
        waiting--;
        running++;
        line.running++;
        pool.after(0, () -> {
            try {
                search.run();
            } finally {
                ended(user, line);
            }
        });
    }

    private synchronized void ended(String user, Line line) {
        running--;
        if (--line.running == 0 && line.waiting.isEmpty()) {
            lines.remove(user);
        }
        startNext();
    }

    int threads() {
        return threads;
    }

    synchronized int waiting() {
        return waiting;
    }

    synchronized long rejected() {
        return rejected;
    }
}
