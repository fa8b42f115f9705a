package dev.torc.sync;

/**
 * A position in the commands that a source sends to its replicas. For Torc, {@code history} is the position of its
 * feed, and the other fields are 0.
 *
 * @param history replication id of the source
 * @param offset offset of the next command in bytes
 * @param database database for the next command
 * @param isExact false if the target may also have later commands
 */
record Position(String history, long offset, int database, boolean isExact) {
    static final Position NONE = new Position("", -1, 0);

    Position(String history, long offset, int database) {
        this(history, offset, database, true);
    }

    /** Returns this position for a target that continues to get commands. */
    Position atLeast() {
        return equals(NONE) ? NONE : new Position(history, offset, database, false);
    }
}
