package dev.torc.sync;

import java.io.IOException;

/** Ends a copy, because another attempt would not help. */
final class FatalException extends IOException {
    private static final long serialVersionUID = 1;

    FatalException(String why) {
        super(why);
    }
}
