package dev.torc.sync;

import java.io.IOException;

/** The user has stopped the copy. */
final class StoppedException extends IOException {
    private static final long serialVersionUID = 1;

    StoppedException() {
        super("stopped before everything was copied: the target has a part of the keys");
    }
}
