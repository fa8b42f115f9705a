package dev.torc.text;

import java.io.IOException;

/** A file could be opened, but its content is not text as expected. The message begins with file and line. */
public final class UnreadableTextException extends IOException {
    /**
     * @param line from 1 on
     * @param problem as {@code what (expected: rule)}; it does not quote a line that may hold a password
     */
    public UnreadableTextException(String file, long line, String problem) {
        super(file + ":" + line + ": " + problem);
    }
}
