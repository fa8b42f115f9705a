package dev.torc.commands.feature.server;

import dev.torc.protocol.reply.ErrorReply;

/**
 * Errors of the commands about the server, its files and its replicas. Texts that Redis has too are worded as there.
 */
final class ServerErrors {
    static final ErrorReply MIN_NOT_POSITIVE = ErrorReply.of("ERR MIN (expected: 1 or more accesses per second)");
    static final ErrorReply NO_PRIMARY_HERE = ErrorReply.of(
            "ERR this server does not act as primary now, so it cannot say what has changed (expected: the primary)");
    static final ErrorReply SAVE_RUNNING = ErrorReply.of("ERR Background save already in progress");
    static final ErrorReply SAVE_MUST_WAIT =
            ErrorReply.of("ERR the journal is being rewritten. BGSAVE SCHEDULE takes the snapshot when that is done.");
    static final ErrorReply REWRITE_RUNNING =
            ErrorReply.of("ERR Background append only file rewriting already in progress");
    static final ErrorReply NO_REDIS_REPLICAS = ErrorReply.of(
            "ERR Redis cannot follow Torc (expected: a replica that is Torc, or REPLCONF rdb-only 1 before SYNC)."
                    + " torc sync copies to Redis, and MONITOR shows commands");
    static final ErrorReply TRANSFERS_BUSY =
            ErrorReply.of("ERR too many snapshots are being sent (expected: at most 4 at a time)");
    static final ErrorReply BAD_FIRST_DB = ErrorReply.of("ERR invalid first DB index");
    static final ErrorReply BAD_SECOND_DB = ErrorReply.of("ERR invalid second DB index");
    static final ErrorReply NO_SHUTDOWN = ErrorReply.of("ERR No shutdown in progress.");
    static final ErrorReply SHUTDOWN_FAILED = ErrorReply.of("ERR Errors trying to SHUTDOWN. Check logs.");
    static final ErrorReply NO_FAILOVER = ErrorReply.of("ERR No failover in progress.");
    static final ErrorReply FAILOVER_TIMEOUT = ErrorReply.of("ERR FAILOVER timeout must be greater than 0");
    static final ErrorReply FAILOVER_NEEDS_REPLICAS = ErrorReply.of("ERR FAILOVER requires connected replicas.");
    static final ErrorReply FAILOVER_ON_REPLICA = ErrorReply.of("ERR FAILOVER is not valid when server is a replica.");
    static final ErrorReply FAILOVER_FORCE =
            ErrorReply.of("ERR FAILOVER with force option requires both a timeout and target HOST and IP.");
    static final ErrorReply NOT_FOR_REPLICAS = ErrorReply.of("ERR Command is not valid when client is a replica.");
    static final ErrorReply WAIT_ON_REPLICA =
            ErrorReply.of("ERR WAIT cannot be used with replica instances. Send it to the primary.");
    static final ErrorReply WAITAOF_ON_REPLICA =
            ErrorReply.of("ERR WAITAOF cannot be used with replica instances. Send it to the primary.");
    static final ErrorReply WAITAOF_WITHOUT_JOURNAL =
            ErrorReply.of("ERR WAITAOF cannot be used when numlocal is set but appendonly is disabled.");
    static final ErrorReply NEITHER_0_NOR_1 = ErrorReply.of("ERR value is out of range, value must between 0 and 1");
    static final ErrorReply NEGATIVE_REPLICAS = ErrorReply.of("ERR value is out of range, must be positive");
    static final ErrorReply NO_SAVE_TO_CANCEL =
            ErrorReply.of("ERR Background saving is currently not in progress or scheduled");
    static final ErrorReply UNKNOWN_LOG =
            ErrorReply.of("ERR type should be one of the following: slow, large-request, large-reply");
    static final ErrorReply NO_MODULES = ErrorReply.of("ERR MODULE command not allowed. Torc loads no modules.");
    static final ErrorReply POSITION_LOST =
            ErrorReply.of("ERR the write was lost with a primary that failed: no server will reach this position");
    static final ErrorReply BAD_MASTER_PORT = ErrorReply.of("ERR Invalid master port");
    static final ErrorReply REPLICAOF_IN_CLUSTER = ErrorReply.of("ERR REPLICAOF not allowed in cluster mode.");
    static final ErrorReply FAILOVER_IN_CLUSTER =
            ErrorReply.of("ERR FAILOVER not allowed in cluster mode. Use CLUSTER FAILOVER command instead.");

    private ServerErrors() {}

    /** Error for DEBUG and MODULE if a protected setting forbids them. */
    static String protectedCommand(String upperName, String setting) {
        return "ERR " + upperName + " command not allowed. Start the server with --" + setting
                + " yes to allow it, or with local to allow it from the same machine only.";
    }

    static String noLatencySamples(String event) {
        return "ERR No samples available for event '" + event + "'";
    }
}
