package dev.torc.sync;

import java.io.IOException;

/**
 * The source has no keys, perhaps because it restarted without its data. Following it would delete the target's keys.
 */
final class EmptySourceException extends IOException {
    private static final long serialVersionUID = 1;

    EmptySourceException(String source, long targetKeys) {
        super(source + " has no keys, and the target keeps the " + targetKeys + " that came from it. If they should go,"
                + " empty the target and start again");
    }
}
