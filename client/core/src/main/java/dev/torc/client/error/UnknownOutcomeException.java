package dev.torc.client.error;

import org.jspecify.annotations.Nullable;

/**
 * There was no reply in time, the connection broke before it came, or the reply was UNCERTAIN or PARTIAL. The server
 * may have carried out the call, or may still do it.
 */
public final class UnknownOutcomeException extends TorcException {
    public UnknownOutcomeException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    public UnknownOutcomeException(String message) {
        this(message, null);
    }
}
