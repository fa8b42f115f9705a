package dev.torc.protocol.reply;

/**
 * Texts of errors that several modules or several command groups send. Each group has its own texts beside its
 * commands, as in {@code GeoErrors}. Short texts are Redis 8.8's, byte for byte, since clients compare them; a test
 * asks redis-server for them. Long ones only begin like Redis's.
 *
 * <p>Constants are whole errors. Methods return the text of errors with a variable part, for
 * {@link Reply#error(String)}. Text from clients is Latin-1, one character for each byte.
 */
public final class Errors {
    // ---- any command

    public static final ErrorReply SYNTAX = ErrorReply.of("ERR syntax error");
    public static final ErrorReply WRONG_TYPE =
            ErrorReply.of("WRONGTYPE Operation against a key holding the wrong kind of value");
    public static final ErrorReply NO_SUCH_KEY = ErrorReply.of("ERR no such key");
    public static final ErrorReply NOT_AN_INTEGER = ErrorReply.of("ERR value is not an integer or out of range");
    public static final ErrorReply NOT_A_FLOAT = ErrorReply.of("ERR value is not a valid float");
    public static final ErrorReply NOT_POSITIVE = ErrorReply.of("ERR value is out of range, must be positive");
    public static final ErrorReply OUT_OF_RANGE = ErrorReply.of("ERR value is out of range");
    public static final ErrorReply TIMEOUT_NOT_AN_INTEGER =
            ErrorReply.of("ERR timeout is not an integer or out of range");
    public static final ErrorReply TIMEOUT_NOT_A_FLOAT = ErrorReply.of("ERR timeout is not a float or out of range");
    public static final ErrorReply TIMEOUT_OUT_OF_RANGE = ErrorReply.of("ERR timeout is out of range");
    public static final ErrorReply TIMEOUT_NEGATIVE = ErrorReply.of("ERR timeout is negative");
    public static final ErrorReply COUNT_NOT_POSITIVE = ErrorReply.of("ERR count should be greater than 0");

    // ---- may this run at all

    public static final ErrorReply NO_AUTH = ErrorReply.of("NOAUTH Authentication required.");

    public static final ErrorReply NESTED_MULTI = ErrorReply.of("ERR MULTI calls can not be nested");

    public static final ErrorReply EXEC_WITHOUT_MULTI = ErrorReply.of("ERR EXEC without MULTI");
    public static final ErrorReply DISCARD_WITHOUT_MULTI = ErrorReply.of("ERR DISCARD without MULTI");
    public static final ErrorReply WATCH_INSIDE_MULTI = ErrorReply.of("ERR WATCH inside MULTI is not allowed");
    public static final ErrorReply NOT_INSIDE_MULTI = ErrorReply.of("ERR Command not allowed inside a transaction");
    public static final ErrorReply EXEC_ABORTED =
            ErrorReply.of("EXECABORT Transaction discarded because of previous errors.");
    public static final ErrorReply TRANSACTION_TOO_LARGE =
            ErrorReply.of("ERR network-memory has no room for more queued commands");
    public static final ErrorReply TOO_MANY_WATCHED = ErrorReply.of("ERR too many keys are watched");
    public static final ErrorReply TOO_MANY_AWAITED = ErrorReply.of("ERR clients wait for too many keys");
    public static final ErrorReply WATCHER_AND_KEYS = ErrorReply.of("ERR Replica can't interact with the keyspace");

    public static final ErrorReply OUT_OF_MEMORY =
            ErrorReply.of("OOM command not allowed when used memory > 'maxmemory'.");
    public static final ErrorReply MEMORY_EXHAUSTED =
            ErrorReply.of("OOM the system gives no more memory. A write may have stopped halfway");
    /** Torc's own limit. Names, patterns and settings are handled on the Java heap, which is small. */
    public static final ErrorReply ARGUMENTS_TOO_LONG =
            ErrorReply.of("ERR arguments too long (expected: at most 16 MB together)");

    public static final ErrorReply KEY_TOO_LONG = ErrorReply.of("ERR key too long (expected: less than 256 MB)");

    public static final ErrorReply LOADING = ErrorReply.of("LOADING Redis is loading the dataset in memory");
    public static final ErrorReply READ_ONLY = ErrorReply.of("READONLY You can't write against a read only replica.");
    public static final ErrorReply NO_REPLICAS = ErrorReply.of("NOREPLICAS Not enough good replicas to write.");
    public static final ErrorReply MASTER_DOWN =
            ErrorReply.of("MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.");
    public static final ErrorReply SNAPSHOT_FAILED = ErrorReply.of(
            "MISCONF Redis is configured to save RDB snapshots, but the last one failed, so writes are refused. The log says "
                    + "why. To write all the same: CONFIG SET stop-writes-on-bgsave-error no");

    // ---- snapshots and the journal

    /** An error without a text, which Redis sends in some places. */
    public static final ErrorReply UNSPECIFIC = ErrorReply.of("ERR");

    public static final ErrorReply REWRITE_IMPOSSIBLE =
            ErrorReply.of("ERR the journal cannot be rewritten. The log says why.");

    // ---- accepting a connection

    public static final ErrorReply MAX_CLIENTS = ErrorReply.of("ERR max number of clients reached");
    public static final ErrorReply PROTECTED_MODE = ErrorReply.of(
            "DENIED Redis is running in protected mode: it has no password, and so accepts connections from its own machine "
                    + "only. Set a password there with CONFIG SET requirepass, or start the server with --requirepass. If only trusted machines can "
                    + "reach this port, CONFIG SET protected-mode no opens it without a password.");

    // ---- connection commands

    public static final ErrorReply WRONG_PASSWORD =
            ErrorReply.of("WRONGPASS invalid username-password pair or user is disabled.");
    public static final ErrorReply NO_PASSWORD_SET = ErrorReply.of(
            "ERR AUTH <password> called without any password configured for the default user. Are you sure your "
                    + "configuration is correct?");
    public static final ErrorReply NO_PROTOCOL = ErrorReply.of("NOPROTO unsupported protocol version");
    public static final ErrorReply PROTOCOL_NOT_AN_INTEGER =
            ErrorReply.of("ERR Protocol version is not an integer or out of range");
    public static final ErrorReply BAD_CLIENT_NAME =
            ErrorReply.of("ERR Client names cannot contain spaces, newlines or special characters.");
    public static final ErrorReply NO_SUCH_CLIENT = ErrorReply.of("ERR No such client");
    public static final ErrorReply BAD_UNBLOCK_REASON =
            ErrorReply.of("ERR CLIENT UNBLOCK reason should be TIMEOUT or ERROR");
    public static final ErrorReply BAD_PAUSE_MODE = ErrorReply.of("ERR CLIENT PAUSE mode must be WRITE or ALL");
    public static final ErrorReply UNBLOCKED = ErrorReply.of("UNBLOCKED client unblocked via CLIENT UNBLOCK");
    public static final ErrorReply ROLE_CHANGED = ErrorReply.of(
            "UNBLOCKED force unblock from blocking operation, instance state changed (master -> replica?)");

    public static final ErrorReply NO_ROOM_TO_WAIT =
            ErrorReply.of("ERR network-memory has no room for a command that waits");

    public static final ErrorReply DB_OUT_OF_RANGE = ErrorReply.of("ERR DB index is out of range");

    // ---- several types of keys

    public static final ErrorReply OVERFLOW = ErrorReply.of("ERR increment or decrement would overflow");
    public static final ErrorReply NAN_OR_INFINITY = ErrorReply.of("ERR increment would produce NaN or Infinity");

    public static final ErrorReply HASH_VALUE_NOT_AN_INTEGER = ErrorReply.of("ERR hash value is not an integer");
    public static final ErrorReply HASH_VALUE_NOT_A_FLOAT = ErrorReply.of("ERR hash value is not a float");
    public static final ErrorReply IS_NAN_OR_INFINITY = ErrorReply.of("ERR value is NaN or Infinity");
    public static final ErrorReply NUMKEYS_NOT_POSITIVE = ErrorReply.of("ERR numkeys should be greater than 0");
    public static final ErrorReply TOO_MANY_NUMKEYS =
            ErrorReply.of("ERR Number of keys can't be greater than number of args");
    public static final ErrorReply LIMIT_NEGATIVE = ErrorReply.of("ERR LIMIT can't be negative");

    public static final ErrorReply BAD_CURSOR = ErrorReply.of("ERR invalid cursor");

    // ---- server commands

    public static final ErrorReply SLOWLOG_COUNT = ErrorReply.of("ERR count should be greater than or equal to -1");
    public static final ErrorReply FAILOVER_RUNNING = ErrorReply.of("ERR FAILOVER already in progress.");
    public static final ErrorReply FAILOVER_NO_TARGET =
            ErrorReply.of("ERR FAILOVER target HOST and PORT is not a replica.");
    public static final ErrorReply REPLICAOF_DURING_FAILOVER =
            ErrorReply.of("ERR REPLICAOF not allowed while failing over.");

    public static final ErrorReply BAD_POSITION =
            ErrorReply.of("ERR no position (expected: what TORC POSITION or CLIENT POSITION has replied)");

    /** Error of a command for all shards of a cluster that reached only some of them. */
    public static String partial(int missing, int shards, String first) {
        return "PARTIAL " + missing + " of " + shards + " shards did not confirm it in time, among them " + first
                + ". Send the command again: more than once does no harm";
    }

    /** The write was made, but too few replicas confirmed it in time. A failover may undo it. */
    public static final ErrorReply OUTCOME_UNKNOWN = ErrorReply.of(
            "UNCERTAIN the write was made here, but not enough replicas have confirmed it in time: it may survive or not");

    // ---- clusters

    public static final ErrorReply NO_CLUSTER = ErrorReply.of("ERR This instance has cluster support disabled");
    public static final ErrorReply CROSS_SLOT = ErrorReply.of("CROSSSLOT Keys in request don't hash to the same slot");
    public static final ErrorReply SLOT_NOT_SERVED = ErrorReply.of("CLUSTERDOWN Hash slot not served");
    public static final ErrorReply CLUSTER_DOWN = ErrorReply.of("CLUSTERDOWN The cluster is down");
    public static final ErrorReply CLUSTER_DOWN_FOR_WRITES =
            ErrorReply.of("CLUSTERDOWN The cluster is down and only accepts read commands");

    private Errors() {}

    /** Error for a number out of range. Both ends of the range are allowed. */
    public static String notBetween(long least, long most) {
        return "ERR value is out of range, value must between " + least + " and " + most;
    }

    public static String badExpireTime(String command) {
        return "ERR invalid expire time in '" + command + "' command";
    }

    /** Error for a RESP2 client that is subscribed to a channel and may send only a few commands. */
    public static String notWhileSubscribed(String command) {
        return "ERR Can't execute '" + command
                + "': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context";
    }

    /**
     * Redirects a client to the slot's primary.
     *
     * @param endpoint address of the primary, for example {@code 10.0.0.1:6379}
     */
    public static String moved(int slot, String endpoint) {
        return "MOVED " + slot + " " + endpoint;
    }

    /** @param what a command's name in upper case, or what it was asked to do */
    public static String notInCluster(String what) {
        return "ERR " + what + " is not allowed in cluster mode";
    }

    /** @param subcommand as the client wrote it */
    public static String wrongSubcommandArity(String subcommand, String container) {
        return "ERR unknown subcommand or wrong number of arguments for '" + subcommand + "'. Try " + container
                + " HELP.";
    }

    /** Error of an EXEC that is refused as a whole. */
    public static String execAborted(String why) {
        return "EXECABORT Transaction discarded because of: " + why;
    }

    /** @param reason of the last failed write */
    public static String appendOnlyFileFailed(String reason) {
        return "MISCONF Errors writing to the AOF file: " + reason;
    }

    public static String helloOption(String option) {
        return "ERR Syntax error in HELLO option '" + option + "'";
    }
}
