package dev.torc.values.json;

/** A text is no JSON, a path is malformed, or either is beyond a limit. The message is fit for an error reply. */
public final class JsonException extends RuntimeException {
    public JsonException(String message) {
        super(message, null, false, false);
    }
}
