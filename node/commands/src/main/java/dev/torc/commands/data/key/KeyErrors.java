package dev.torc.commands.data.key;

import dev.torc.protocol.reply.ErrorReply;

/** Errors of the commands for keys of any type. Texts that Redis has too are worded as there. */
final class KeyErrors {
    static final ErrorReply SORT_BY_IN_CLUSTER = ErrorReply.of("ERR BY option of SORT denied in Cluster mode.");
    static final ErrorReply SORT_GET_IN_CLUSTER = ErrorReply.of("ERR GET option of SORT denied in Cluster mode.");
    static final ErrorReply SAME_OBJECT = ErrorReply.of("ERR source and destination objects are the same");
    static final ErrorReply SORT_NOT_A_NUMBER = ErrorReply.of("ERR One or more scores can't be converted into double");
    static final ErrorReply BUSY_KEY = ErrorReply.of("BUSYKEY Target key name already exists.");
    static final ErrorReply EXPIRE_NX_AND_OTHERS =
            ErrorReply.of("ERR NX and XX, GT or LT options at the same time are not compatible");
    static final ErrorReply EXPIRE_GT_AND_LT =
            ErrorReply.of("ERR GT and LT options at the same time are not compatible");
    static final ErrorReply FREQ_NEEDS_LFU =
            ErrorReply.of("ERR An LFU maxmemory policy is not selected, so access frequency is not tracked. Use"
                    + " CONFIG SET maxmemory-policy allkeys-lfu.");
    static final ErrorReply IDLETIME_NEEDS_LRU =
            ErrorReply.of("ERR An LFU maxmemory policy is selected, so idle time is not tracked. Use CONFIG SET"
                    + " maxmemory-policy allkeys-lru.");
    static final ErrorReply BAD_DUMP = ErrorReply.of("ERR DUMP payload version or checksum are wrong");
    static final ErrorReply BAD_DATA_FORMAT = ErrorReply.of("ERR Bad data format");
    static final ErrorReply BAD_TTL = ErrorReply.of("ERR Invalid TTL value, must be >= 0");
    static final ErrorReply BAD_IDLETIME = ErrorReply.of("ERR Invalid IDLETIME value, must be >= 0");
    static final ErrorReply BAD_FREQ = ErrorReply.of("ERR Invalid FREQ value, must be >= 0 and <= 255");

    private KeyErrors() {}

    static String unsupportedOption(String option) {
        return "ERR Unsupported option " + option;
    }
}
