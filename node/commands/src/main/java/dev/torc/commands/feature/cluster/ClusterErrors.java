package dev.torc.commands.feature.cluster;

import dev.torc.protocol.reply.ErrorReply;

/** Texts of errors that the CLUSTER commands send. Those of Redis have its words. */
final class ClusterErrors {
    private ClusterErrors() {}

    static final ErrorReply SLOT_OUT_OF_RANGE = ErrorReply.of("ERR Invalid or out of range slot");
    static final ErrorReply UNKNOWN_METRIC = ErrorReply.of("ERR Unrecognized sort metric for ORDERBY.");
    static final ErrorReply BAD_LIMIT =
            ErrorReply.of("ERR Limit has to lie in between 1 and 16384 (maximum number of slots).");
    static final ErrorReply REPEATED_FILTER = ErrorReply.of("ERR Multiple filters of the same type are disallowed.");
    static final ErrorReply BAD_CURSOR = ErrorReply.of("ERR Invalid cursor");
    static final ErrorReply SLOT_TWICE = ErrorReply.of("ERR SLOT option can only be specified once");
    static final ErrorReply CURSOR_OF_OTHER_SLOT = ErrorReply.of("ERR Cursor slot mismatch with SLOT argument");
    static final ErrorReply BAD_SLOT = ErrorReply.of("ERR Invalid slot");

    static final ErrorReply BAD_SLOT_OR_COUNT = ErrorReply.of("ERR Invalid slot or number of keys");

    static final ErrorReply NO_PRIMARY = ErrorReply.of("ERR The specified node is not a master");

    static final ErrorReply FAILOVER_ON_PRIMARY = ErrorReply.of("ERR You should send CLUSTER FAILOVER to a replica");

    /** Torc's own. */
    static final ErrorReply NODES_JOIN = ErrorReply.of(
            "ERR nodes join by themselves when they are started with --cluster-managers. torc cluster nodes lists them");

    /** Torc's own. */
    static final ErrorReply MANAGERS_PLACE_SLOTS =
            ErrorReply.of("ERR the cluster's managers place the slots. torc cluster rebalance and weight change that");

    /** Torc's own. */
    static final ErrorReply MANAGERS_ASSIGN_NODES =
            ErrorReply.of("ERR the cluster's managers place the nodes. torc cluster replace and remove change that");

    /** Torc's own. */
    static final ErrorReply MANAGERS_COUNT_EPOCHS =
            ErrorReply.of("ERR the cluster's managers issue the epochs. torc cluster status shows them");

    /** Torc's own. */
    static final ErrorReply NO_TAKEOVER = ErrorReply.of(
            "ERR only the cluster's managers can replace a primary without its consent, and do so when it has failed. See torc cluster "
                    + "failover");

    static String unknownNode(String id) {
        return "ERR Unknown node " + id;
    }
}
