package dev.torc.sync;

import java.io.IOException;

/** The source's commands cannot bring the target up to date, so everything must be copied again. */
final class CopyAgainException extends IOException {
    private static final long serialVersionUID = 1;

    CopyAgainException(String why) {
        super(why);
    }
}
