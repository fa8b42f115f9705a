package dev.torc.follow.apply;

import java.io.IOException;

/** Ends a reading because a shard or the source has changed. That is no fault: the next one begins at the marks. */
public final class ChangedException extends IOException {
    public ChangedException(String what) {
        super(what);
    }
}
