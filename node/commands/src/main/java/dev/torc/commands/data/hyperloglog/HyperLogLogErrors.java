package dev.torc.commands.data.hyperloglog;

import dev.torc.protocol.reply.ErrorReply;

/** Texts of errors that the PF commands send. Those of Redis have its words. */
final class HyperLogLogErrors {
    private HyperLogLogErrors() {}

    static final ErrorReply NOT_A_HYPERLOGLOG = ErrorReply.of("WRONGTYPE Key is not a valid HyperLogLog string value.");

    static final ErrorReply DAMAGED_HYPERLOGLOG = ErrorReply.of("INVALIDOBJ Corrupted HLL object detected");

    static final ErrorReply KEY_MISSING = ErrorReply.of("ERR The specified key does not exist");

    static final ErrorReply HYPERLOGLOG_NOT_SPARSE = ErrorReply.of("ERR HLL encoding is not sparse");
}
