package dev.torc.search.schema;

/** Ends a command of search with an error reply. It has no stack trace. */
public final class SearchException extends RuntimeException {
    /** @param error the reply as clients see it */
    public SearchException(String error) {
        super(error, null, false, false);
    }

    /** Returns the error for something that Redis's search has and Torc's has not. */
    public static SearchException unsupported(String what) {
        return new SearchException("ERR Torc does not support " + what + ", see docs/differences.md");
    }

    public String reply() {
        return String.valueOf(getMessage());
    }
}
