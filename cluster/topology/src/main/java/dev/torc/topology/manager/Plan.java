package dev.torc.topology.manager;

/**
 * The cluster that the operator wants. A stored {@link dev.torc.topology.Size} overrides the two numbers.
 *
 * @param shards number of shards in a new cluster
 * @param replicas number of replicas for each shard
 * @param nobodyLeft what to do if no remaining node is known to have a shard's newest data
 * @param trustsRefusals whether a refused connection may prove that a process has ended, which is not so if the network
 *     answers in a host's name
 */
public record Plan(int shards, int replicas, NobodyLeft nobodyLeft, boolean trustsRefusals) {
    public enum NobodyLeft {
        /** Wait until a node with the newest data comes back, or an operator decides. */
        REVIEW,
        /** Continue with the longest available journal. */
        CONTINUE,
        /** Continue without data, because a miss is better than an old value. */
        CONTINUE_EMPTY
    }
}
