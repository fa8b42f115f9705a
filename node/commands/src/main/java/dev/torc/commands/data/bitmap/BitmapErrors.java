package dev.torc.commands.data.bitmap;

import dev.torc.protocol.reply.ErrorReply;

/** Texts of errors that commands on bits send. Those of Redis have its words. */
final class BitmapErrors {
    private BitmapErrors() {}

    static final ErrorReply BAD_BIT_OFFSET = ErrorReply.of("ERR bit offset is not an integer or out of range");

    static final ErrorReply BAD_BIT = ErrorReply.of("ERR bit is not an integer or out of range");

    static final ErrorReply BAD_BIT_TO_FIND = ErrorReply.of("ERR The bit argument must be 1 or 0.");

    static final ErrorReply BITOP_NOT_ONE_KEY = ErrorReply.of("ERR BITOP NOT must be called with a single source key.");

    static final ErrorReply BAD_OVERFLOW = ErrorReply.of("ERR Invalid OVERFLOW type specified");

    static final ErrorReply BAD_BITFIELD_TYPE =
            ErrorReply.of("ERR Invalid bitfield type. There are i1 to i64 and u1 to u63.");

    static final ErrorReply BITFIELD_RO_GET = ErrorReply.of("ERR BITFIELD_RO only supports the GET subcommand");
}
