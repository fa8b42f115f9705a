package dev.torc.journal;

/** The log does not have a reader's position. The reader must start again from a snapshot. */
public sealed class PositionGoneException extends Exception permits JournalClosedException {
    PositionGoneException(long position, long oldestPosition) {
        this("journal position " + position + " (expected: at least " + oldestPosition + ", the oldest retained)");
    }

    PositionGoneException(String message) {
        super(message);
    }
}
