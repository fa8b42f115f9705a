package dev.torc.copy;

import java.io.IOException;

/** The source's changes cannot bring the target up to date, so everything must be copied again. */
public final class CopyAgainException extends IOException {
    /** Ends a message that tells the user why. */
    public static final String AGAIN = ": everything is copied again";

    public CopyAgainException(String why) {
        super(why);
    }
}
