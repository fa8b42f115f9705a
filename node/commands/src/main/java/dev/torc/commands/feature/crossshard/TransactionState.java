package dev.torc.commands.feature.crossshard;

/** What a shard knows of a cross-shard transaction: the reply to TORC STATE. */
public enum TransactionState {
    /** The shard has a part that awaits the outcome. */
    PREPARED,
    /** The shard has decided to commit. */
    COMMITTED,
    /** The shard has nothing, and will not decide. From the decider, this means that the transaction is aborted. */
    NONE;

    boolean isIn(String reply) {
        return reply.equals("+" + name());
    }
}
