package dev.torc.copy;

import java.io.IOException;

/** Ends a copy, because another attempt would not help. */
public final class FatalException extends IOException {
    public FatalException(String why) {
        super(why);
    }
}
