package dev.torc.journal;

import java.io.IOException;

/** Another node has sent an invalid frame. Nothing was changed. The connection must be closed. */
public final class BadFrameException extends IOException {
    public BadFrameException(String message) {
        super(message);
    }
}
