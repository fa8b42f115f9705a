package dev.torc.commands.call;

import dev.torc.protocol.reply.ErrorReply;

/**
 * Ends a command with an error reply, for example because of a wrong argument. So code that reads arguments or opens
 * keys returns only valid results. The handler must not have replied before; {@link Call#run} writes the error.
 *
 * <p>No caller can forget to check a result, and the exception is cheap because it has no stack trace. Code that the
 * proxy shares does not throw it, and replies by itself.
 */
public final class CommandException extends RuntimeException {
    /** @param error as clients see it, code first: {@code ERR no such key} */
    public CommandException(String error) {
        super(error, null, false, false);
    }

    public CommandException(ErrorReply error) {
        this(error.text());
    }

    /** Returns the error to reply. */
    public String reply() {
        return String.valueOf(getMessage());
    }
}
