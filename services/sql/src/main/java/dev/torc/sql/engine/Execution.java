package dev.torc.sql.engine;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Iterators;
import com.google.common.collect.Lists;
import dev.torc.sql.keys.Entry;
import dev.torc.sql.keys.KeySource;
import dev.torc.sql.keys.Limits;
import dev.torc.sql.keys.QueryException;
import dev.torc.sql.keys.Selection;
import java.io.IOException;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.apache.calcite.DataContext;
import org.jspecify.annotations.Nullable;

/** Feeds one execution of a query with rows, until its time is over or it is cancelled. */
final class Execution {
    private final KeySource source;
    private final long startNanos = System.nanoTime();
    private final long timeoutSeconds;
    private final @Nullable AtomicBoolean isCancelled;
    private final Set<Object> begun = new HashSet<>();
    private final Map<Object, List<Object>> kept = new HashMap<>();

    Execution(KeySource source, Limits limits, DataContext context) {
        this.source = source;
        Long statementMillis = DataContext.Variable.TIMEOUT.get(context);
        this.timeoutSeconds = statementMillis == null ? limits.timeoutSeconds() : statementMillis / 1000;
        this.isCancelled = DataContext.Variable.CANCEL_FLAG.get(context);
    }

    /**
     * Returns the rows of a scan. The first pass streams them. A second pass keeps them in memory, since a nested loop
     * would otherwise scan the servers once for each outer row.
     */
    Iterator<Object> rows(Object scan, Supplier<Iterator<Object>> reader) {
        Iterator<Object> rows = begun.add(scan)
                ? reader.get()
                : kept.computeIfAbsent(scan, _ -> Lists.newArrayList(reader.get()))
                        .iterator();
        return Iterators.transform(rows, row -> {
            check();
            return row;
        });
    }

    Iterator<Entry> entries(Selection selection) {
        return Iterators.concat(new AbstractIterator<Iterator<Entry>>() {
            private KeySource.@Nullable Cursor cursor;

            @Override
            protected @Nullable Iterator<Entry> computeNext() {
                check();
                try {
                    if (cursor == null) {
                        cursor = source.open(selection);
                    }
                    List<Entry> batch = cursor.next();
                    return batch == null ? endOfData() : batch.iterator();
                } catch (IOException e) {
                    throw fail(new SQLException(e.getMessage(), e));
                }
            }
        });
    }

    private void check() {
        if (isCancelled != null && isCancelled.get()) {
            throw fail(new SQLException("the query was cancelled"));
        }
        if (System.nanoTime() - startNanos > TimeUnit.SECONDS.toNanos(timeoutSeconds)) {
            throw fail(new SQLTimeoutException(
                    QueryException.timeout(timeoutSeconds).getMessage()));
        }
    }

    /** Throws an SQLException through Calcite's iterators, which declare none, to the JDBC method that does. */
    @SuppressWarnings("unchecked")
    static <E extends Exception> RuntimeException fail(SQLException failure) throws E {
        throw (E) failure;
    }
}
