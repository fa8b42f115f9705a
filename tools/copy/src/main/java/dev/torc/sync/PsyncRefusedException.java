package dev.torc.sync;

import java.io.IOException;

/** The source does not serve Redis replicas, or this user may not be one. */
final class PsyncRefusedException extends IOException {
    private static final long serialVersionUID = 1;

    PsyncRefusedException(IOException cause) {
        super(cause.getMessage(), cause);
    }
}
