package dev.torc.journal;

import java.io.IOException;

/** The other side of a link runs an older version of Torc, which cannot hold some data. */
public final class BeyondLevelException extends IOException {
    private final String what;

    /** @param what the data: {@code a stream} */
    public BeyondLevelException(String what) {
        super("it runs an older version of Torc that cannot hold " + what);
        this.what = what;
    }

    public String what() {
        return what;
    }
}
