package dev.torc.commands.call;

import dev.torc.protocol.reply.Errors;

/**
 * Thrown when a command needs too much text of its arguments on the heap. Names, patterns and settings are never so
 * long.
 */
public final class TextTooLongException extends RuntimeException {
    /** Most bytes of one command's arguments that are copied to the heap. */
    public static final int TEXT_BYTES_MAX = 16 << 20;

    TextTooLongException() {
        super(Errors.ARGUMENTS_TOO_LONG.text(), null, false, false);
    }
}
