package dev.torc.commands.data.string;

import dev.torc.protocol.reply.ErrorReply;

/** Errors of the commands for strings. Texts that Redis has too are worded as there. */
final class StringErrors {
    static final ErrorReply DECREMENT_OVERFLOW = ErrorReply.of("ERR decrement would overflow");
    static final ErrorReply OFFSET_OUT_OF_RANGE = ErrorReply.of("ERR offset is out of range");
    static final ErrorReply STRING_TOO_LONG =
            ErrorReply.of("ERR string exceeds maximum allowed size (proto-max-bulk-len)");

    // ---- conditions of SET and DELEX, worded as in Redis 8.4

    static final ErrorReply BAD_DIGEST = ErrorReply.of("ERR must be exactly 16 hexadecimal characters");
    static final ErrorReply BAD_COMPARISON = ErrorReply.of("ERR Invalid condition. Use IFEQ, IFNE, IFDEQ, or IFDNE");
    static final ErrorReply COMPARES_STRINGS =
            ErrorReply.of("ERR Key should be of string type if conditions are specified");

    // ---- LCS

    static final ErrorReply LCS_NOT_STRINGS = ErrorReply.of("ERR The specified keys must contain string values");
    static final ErrorReply LCS_LEN_AND_IDX =
            ErrorReply.of("ERR If you want both the length and indexes, please just use IDX.");
    static final ErrorReply LCS_MEMORY =
            ErrorReply.of("ERR Insufficient memory, transient memory for LCS exceeds proto-max-bulk-len");
    static final ErrorReply LCS_NO_MEMORY =
            ErrorReply.of("ERR Insufficient memory, failed allocating transient memory for LCS");

    private StringErrors() {}
}
