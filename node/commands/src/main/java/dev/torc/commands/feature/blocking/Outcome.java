package dev.torc.commands.feature.blocking;

import dev.torc.protocol.reply.ErrorReply;

/** How the wait of a {@link BlockedCommand} has ended. */
public sealed interface Outcome {
    /** Releases its memory. */
    default void close() {}

    /** Outcomes without a reply. */
    public enum Plain implements Outcome {
        TIME_OVER,
        /** The command runs again on its own loop. */
        AGAIN,
        /** The client has disconnected. */
        GONE
    }

    /** @param last whether the connection is closed after the error */
    record Refused(ErrorReply error, boolean last) implements Outcome {}

    /**
     * The command has run on the thread that changed its key.
     *
     * @param position where its changes end in the journal
     */
    record Served(ReplyCopy reply, long position) implements Outcome {
        @Override
        public void close() {
            reply.close();
        }
    }
}
