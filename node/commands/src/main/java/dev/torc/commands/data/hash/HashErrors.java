package dev.torc.commands.data.hash;

import dev.torc.protocol.reply.ErrorReply;

/** Texts of errors about fields that expire, in Redis's words. */
final class HashErrors {
    private HashErrors() {}

    static final ErrorReply NEGATIVE_TIME = ErrorReply.of("ERR invalid expire time, must be >= 0");

    static final ErrorReply SEVERAL_CONDITIONS = ErrorReply.of("ERR Multiple condition flags specified");

    static final ErrorReply SEVERAL_FIELDS = ErrorReply.of("ERR FIELDS keyword specified multiple times");

    static final ErrorReply NO_FIELDS = ErrorReply.of("ERR missing FIELDS argument");

    static final ErrorReply FIELDS_WITHOUT_FIELD =
            ErrorReply.of("ERR FIELDS requires at least numfields and one field argument");

    static final ErrorReply TOO_FEW_ARGUMENTS = ErrorReply.of("ERR wrong number of arguments");

    static final ErrorReply BAD_FIELDS_NUMBER = ErrorReply.of("ERR invalid number of fields");

    static final ErrorReply FIELDS_NUMBER_NOT_ABOVE_0 =
            ErrorReply.of("ERR Parameter `numFields` should be greater than 0");

    static final ErrorReply FIELDS_NUMBER_NOT_POSITIVE =
            ErrorReply.of("ERR Number of fields must be a positive integer");

    static final ErrorReply FIELDS_NUMBER_DIFFERS =
            ErrorReply.of("ERR The `numfields` parameter must match the number of arguments");

    static final ErrorReply FIELDS_MISPLACED =
            ErrorReply.of("ERR Mandatory argument FIELDS is missing or not at the right position");

    static final ErrorReply FNX_AND_FXX = ErrorReply.of("ERR Only one of FXX or FNX arguments can be specified");

    static String unknownArgument(String argument) {
        return "ERR unknown argument: " + argument;
    }

    /** @param last the option beside EX, PX, EXAT and PXAT that a command has */
    static String severalTimes(String last) {
        return "ERR Only one of EX, PX, EXAT, PXAT or " + last + " arguments can be specified";
    }
}
