package dev.torc.sql.keys;

import java.io.IOException;

/** Thrown when a query is wrong or exceeds a limit. The message is meant for the query's author. */
public final class QueryException extends IOException {
    private static final long serialVersionUID = 1;

    public QueryException(String message) {
        super(message);
    }

    public static QueryException timeout(long seconds) {
        return new QueryException("the query took more than " + seconds + " s: narrow it, or raise its timeout");
    }
}
