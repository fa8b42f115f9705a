package dev.torc.journal;

/** The journal was closed, by a full sync or a shutdown. The reader was not too slow, so no larger backlog helps. */
public final class JournalClosedException extends PositionGoneException {
    JournalClosedException() {
        super("this server's journal was closed by a full sync or a shutdown");
    }
}
