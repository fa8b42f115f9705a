package dev.torc.journal;

import dev.torc.store.FormatLevel;
import java.io.IOException;

/** The other side of a link runs an older version of Torc, which cannot hold some data. */
public final class BeyondLevelException extends IOException {
    private final String what;
    private final int level;

    /** @param what the data: {@code a stream} */
    public BeyondLevelException(String what) {
        this(what, FormatLevel.STREAMS);
    }

    /** @param level a {@link FormatLevel} that the data needs at least */
    public BeyondLevelException(String what, int level) {
        super("it runs an older version of Torc that cannot hold " + what);
        this.what = what;
        this.level = level;
    }

    public int level() {
        return level;
    }

    public String what() {
        return what;
    }
}
