package dev.torc.journal;

/** The log does not have a reader's position. The reader must start again from a snapshot. */
public final class PositionGoneException extends Exception {
    PositionGoneException(long position, long oldestPosition) {
        super("journal position " + position + " (expected: at least " + oldestPosition + ", the oldest retained)");
    }
}
