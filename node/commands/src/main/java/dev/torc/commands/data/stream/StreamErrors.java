package dev.torc.commands.data.stream;

import dev.torc.protocol.reply.ErrorReply;

/** Errors of the commands for streams. Texts that Redis also has are the same. */
final class StreamErrors {
    static final ErrorReply BAD_STREAM_ID = ErrorReply.of("ERR Invalid stream ID specified as stream command argument");
    static final ErrorReply BAD_STREAM_START = ErrorReply.of("ERR invalid start ID for the interval");
    static final ErrorReply BAD_STREAM_END = ErrorReply.of("ERR invalid end ID for the interval");
    static final ErrorReply STREAM_ID_ZERO = ErrorReply.of("ERR The ID specified in XADD must be greater than 0-0");
    static final ErrorReply STREAM_ID_TOO_SMALL =
            ErrorReply.of("ERR The ID specified in XADD is equal or smaller than the target stream top item");
    static final ErrorReply STREAM_EXHAUSTED =
            ErrorReply.of("ERR The stream has exhausted the last possible ID, unable to add more items");
    static final ErrorReply MAXLEN_AND_MINID =
            ErrorReply.of("ERR syntax error, MAXLEN and MINID options at the same time are not compatible");
    static final ErrorReply STREAM_MAXLEN_NEGATIVE = ErrorReply.of("ERR The MAXLEN argument must be >= 0.");
    static final ErrorReply STREAM_LIMIT_NEGATIVE = ErrorReply.of("ERR The LIMIT argument must be >= 0.");
    static final ErrorReply LIMIT_WITHOUT_TRIMMING =
            ErrorReply.of("ERR syntax error, LIMIT cannot be used without specifying a trimming strategy");
    static final ErrorReply LIMIT_WITHOUT_TILDE =
            ErrorReply.of("ERR syntax error, LIMIT cannot be used without the special ~ option");
    static final ErrorReply XTRIM_WITHOUT_RULE =
            ErrorReply.of("ERR syntax error, XTRIM must be called with a trimming strategy");
    static final ErrorReply GROUP_OF_XREAD =
            ErrorReply.of("ERR The GROUP option is only supported by XREADGROUP. You called XREAD instead.");
    static final ErrorReply NOACK_OF_XREAD =
            ErrorReply.of("ERR The NOACK option is only supported by XREADGROUP. You called XREAD instead.");
    static final ErrorReply GROUP_MISSING = ErrorReply.of("ERR Missing GROUP option for XREADGROUP");
    static final ErrorReply NEW_OF_XREAD = ErrorReply.of(
            "ERR The > ID can be specified only when calling XREADGROUP using the GROUP <group> <consumer> option.");
    static final ErrorReply GROUP_EXISTS = ErrorReply.of("BUSYGROUP Consumer Group name already exists");
    static final ErrorReply XGROUP_WITHOUT_KEY = ErrorReply.of(
            "ERR The XGROUP subcommand requires the key to exist. Note that for CREATE you may want to use the MKSTREAM "
                    + "option to create an empty stream automatically.");
    static final ErrorReply BAD_ENTRIES_READ = ErrorReply.of("ERR value for ENTRIESREAD must be positive or -1");
    static final ErrorReply BAD_ENTRIES_ADDED = ErrorReply.of("ERR entries_added must be positive");
    static final ErrorReply LAST_ID_BELOW_GIVEN =
            ErrorReply.of("ERR The ID specified in XSETID is smaller than the provided max_deleted_entry_id");
    static final ErrorReply LAST_ID_BELOW_TOP =
            ErrorReply.of("ERR The ID specified in XSETID is smaller than the target stream top item");
    static final ErrorReply ENTRIES_ADDED_BELOW_LENGTH =
            ErrorReply.of("ERR The entries_added specified in XSETID is smaller than the target stream length");
    static final ErrorReply XAUTOCLAIM_COUNT = ErrorReply.of("ERR COUNT must be > 0");
    static final ErrorReply UNBALANCED_XREAD = ErrorReply.of(
            "ERR Unbalanced 'xread' list of streams: for each stream key an ID, '+', or '$' must be specified.");
    static final ErrorReply UNBALANCED_XREADGROUP = ErrorReply.of(
            "ERR Unbalanced 'xreadgroup' list of streams: for each stream key an ID or '>' must be specified.");
    static final ErrorReply CLAIM_OF_XREAD =
            ErrorReply.of("ERR The CLAIM option is only supported by XREADGROUP. You called XREAD instead.");
    static final ErrorReply MIN_IDLE_NOT_AN_INTEGER =
            ErrorReply.of("ERR min-idle-time is not an integer or out of range");
    static final ErrorReply MIN_IDLE_NEGATIVE = ErrorReply.of("ERR min-idle-time must be a positive integer");
    static final ErrorReply LAST_ID_BELOW_DELETED =
            ErrorReply.of("ERR The ID specified in XSETID is smaller than current max_deleted_entry_id");
    static final ErrorReply NUMBER_OF_IDS_NOT_POSITIVE = ErrorReply.of("ERR Number of IDs must be a positive integer");
    static final ErrorReply NUMBER_OF_IDS_DIFFERS =
            ErrorReply.of("ERR The `numids` parameter must match the number of arguments");
    static final ErrorReply IDS_MISSING = ErrorReply.of("ERR IDS option is required");
    static final ErrorReply BAD_XNACK_MODE = ErrorReply.of("ERR mode must be SILENT, FAIL, or FATAL");
    static final ErrorReply XNACK_WITHOUT_IDS = ErrorReply.of("ERR syntax error, expected IDS keyword");
    static final ErrorReply XNACK_NUMBER_NOT_POSITIVE = ErrorReply.of("ERR numids must be a positive integer");
    static final ErrorReply XNACK_NUMBER_DIFFERS = ErrorReply.of("ERR number of IDs doesn't match numids");
    static final ErrorReply XNACK_RETRY_COUNT = ErrorReply.of("ERR Invalid RETRYCOUNT value, must be >= 0");
    static final ErrorReply IDMP_TWICE = ErrorReply.of("ERR syntax error, IDMP/IDMPAUTO specified multiple times");
    static final ErrorReply IDMP_WITHOUT_PRODUCER =
            ErrorReply.of("ERR syntax error, IDMP requires a non-empty producer ID");
    static final ErrorReply IDMPAUTO_WITHOUT_PRODUCER =
            ErrorReply.of("ERR syntax error, IDMPAUTO requires a non-empty producer ID");
    static final ErrorReply IDMP_WITHOUT_MESSAGE =
            ErrorReply.of("ERR syntax error, IDMP requires a non-empty idempotent ID");
    static final ErrorReply IDMP_WITH_ID =
            ErrorReply.of("ERR syntax error, IDMP/IDMPAUTO can be used only with auto-generated IDs");
    static final ErrorReply XCFGSET_WITHOUT_OPTION = ErrorReply.of("ERR At least one parameter must be specified");
    static final ErrorReply EMPTY_PRODUCER = ErrorReply.of("ERR producer ID must be non-empty");
    static final ErrorReply EMPTY_MESSAGE = ErrorReply.of("ERR idempotent ID must be non-empty");
    static final ErrorReply NO_SUCH_ENTRY = ErrorReply.of("ERR No such message in stream");
    static final ErrorReply MESSAGE_OF_OTHER_ENTRY =
            ErrorReply.of("ERR IID already exists for this producer with a different stream ID");

    private StreamErrors() {}

    /** @param id {@code $} or {@code +} */
    static String meaninglessForGroup(String id) {
        return "ERR The " + id
                + " ID is meaningless in the context of XREADGROUP: you want to read the history of this "
                + "consumer by specifying a proper ID, or use the > ID to get new messages. The " + id
                + " ID would just return an empty result set.";
    }
}
