package dev.torc.commands.data.sortedset;

import dev.torc.protocol.reply.ErrorReply;

/** Texts of errors that commands on sorted sets send. Those of Redis have its words. */
final class SortedSetErrors {
    private SortedSetErrors() {}

    static final ErrorReply NOT_A_SCORE_RANGE = ErrorReply.of("ERR min or max is not a float");

    static final ErrorReply NOT_A_LEX_RANGE = ErrorReply.of("ERR min or max not valid string range item");

    static final ErrorReply ZADD_XX_AND_NX = ErrorReply.of("ERR XX and NX options at the same time are not compatible");

    static final ErrorReply ZADD_GT_LT_NX =
            ErrorReply.of("ERR GT, LT, and/or NX options at the same time are not compatible");

    static final ErrorReply ZADD_INCR_ONE_PAIR =
            ErrorReply.of("ERR INCR option supports a single increment-element pair");

    static final ErrorReply SCORE_NAN = ErrorReply.of("ERR resulting score is not a number (NaN)");

    static final ErrorReply LIMIT_BY_RANK =
            ErrorReply.of("ERR syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX");

    static final ErrorReply WITHSCORES_BY_LEX =
            ErrorReply.of("ERR syntax error, WITHSCORES not supported in combination with BYLEX");

    static final ErrorReply WEIGHT_NOT_A_FLOAT = ErrorReply.of("ERR weight value is not a float");

    /** @param fullName of the command, {@code zunion} or {@code zinterstore} */
    static String noInputKey(String fullName) {
        return "ERR at least 1 input key is needed for '" + fullName + "' command";
    }
}
