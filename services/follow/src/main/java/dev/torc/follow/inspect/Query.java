package dev.torc.follow.inspect;

import dev.torc.follow.rules.Template;
import java.sql.SQLException;
import java.util.Map;

/** A rule's query at some database. A key's values are its parameters, and it cannot write. */
interface Query extends AutoCloseable {
    /** Prepares the queries of one database. */
    @FunctionalInterface
    interface Factory {
        Query prepare(Template text) throws SQLException;
    }

    /** Lets the database check the query without running it, if it can do that. */
    void check() throws SQLException;

    RowQuery.Answer run(Map<String, String> values) throws SQLException;

    @Override
    void close() throws SQLException;
}
