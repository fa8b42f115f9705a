package dev.torc.commands.data.list;

import dev.torc.protocol.reply.ErrorReply;

/** Errors of the commands for lists. Texts that Redis has too are worded as there. */
final class ListErrors {
    static final ErrorReply INDEX_OUT_OF_RANGE = ErrorReply.of("ERR index out of range");
    static final ErrorReply COUNT_NEGATIVE = ErrorReply.of("ERR COUNT can't be negative");
    static final ErrorReply MAXLEN_NEGATIVE = ErrorReply.of("ERR MAXLEN can't be negative");
    static final ErrorReply RANK_ZERO =
            ErrorReply.of("ERR RANK can't be zero: 1 is the first match, 2 the second, and -1 the last");

    private ListErrors() {}

    static final ErrorReply NO_OPPOSITE = ErrorReply.of(
            "ERR value is out of range, value must between " + -Long.MAX_VALUE + " and " + Long.MAX_VALUE);
}
