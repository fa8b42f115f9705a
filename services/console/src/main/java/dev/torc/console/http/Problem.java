package dev.torc.console.http;

import java.io.IOException;

/** Ends a request with an HTTP status and a text for the caller. */
public final class Problem extends IOException {
    public static final int BAD_REQUEST = 400;
    public static final int UNAUTHORIZED = 401;
    public static final int FORBIDDEN = 403;
    public static final int NOT_FOUND = 404;
    public static final int METHOD_NOT_ALLOWED = 405;
    public static final int CONFLICT = 409;
    public static final int PRECONDITION_FAILED = 412;
    public static final int TOO_LARGE = 413;
    public static final int WRONG_CONTENT_TYPE = 415;
    public static final int TOO_MANY = 429;
    public static final int FAILED = 500;
    public static final int BAD_GATEWAY = 502;
    public static final int UNAVAILABLE = 503;

    /** Messages repeat what was wrong, which may be as long as a body. */
    private static final int MESSAGE_MAX = 1_000;

    private final int status;

    public Problem(int status, String message) {
        super(shortened(message));
        this.status = status;
    }

    private static String shortened(String message) {
        return message.length() <= MESSAGE_MAX
                ? message
                : message.substring(0, MESSAGE_MAX / 2) + " ... "
                        + message.substring(message.length() - MESSAGE_MAX / 2);
    }

    /** Creates a problem with what the caller sent. */
    public static Problem badRequest(String message) {
        return new Problem(BAD_REQUEST, message);
    }

    public int status() {
        return status;
    }

    /** Returns the text for the caller. */
    public String text() {
        return String.valueOf(getMessage());
    }
}
