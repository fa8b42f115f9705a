package dev.torc.commands.call.environment;

import dev.torc.commands.call.client.Client;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Runs commands on all shards of a cluster, whichever node gets them. They may run more than once, which must do no
 * harm. Any thread.
 */
public interface AllShards {
    /** Begins the error of a shard that would give the same error again. The client's error follows. */
    String FAILED = "FAILED ";

    /** Lower than any version of the topology: this shard has yet to run the command. */
    long NOT_RUN = -1;

    /** The outcome of a command that all shards run. */
    sealed interface Result {}

    /** The client is postponed, and its command runs again when the shards have answered. */
    record Pending() implements Result {}

    /** All shards have replied OK. */
    record Done() implements Result {}

    /** All shards have replied with a number, of which {@code count} is the largest. */
    record Counted(long count) implements Result {}

    /** Some shards have not run the command. The error is for the client, and names them. */
    record Failed(String error) implements Result {}

    /** Gets the outcome of {@link #gather}: one call, on any thread. It must not wait. */
    interface Gatherer {
        /**
         * Takes the shards' replies, in the order of the topology.
         *
         * @return completes when the replies are not needed any more; their bytes count towards a limit until then
         */
        CompletionStage<?> answered(List<byte[]> replies);

        /** Takes the error for the client, which names the shard that has caused it. */
        void failed(String error);
    }

    /**
     * Runs a command on all shards' primaries.
     *
     * @param db the database in which it runs
     * @param words the command with its arguments
     */
    Result run(Client client, int db, List<byte[]> words);

    /** Runs a command on all shards' primaries without a client. A failure is logged. */
    void run(int db, List<byte[]> words);

    /**
     * Runs a command in database 0 on the other shards' primaries, after it has run here. A failure is logged.
     *
     * @param epoch the version of the topology under which it ran. Under another one it runs here again, because keys
     *     may have arrived
     */
    CompletableFuture<Result> passOn(List<byte[]> words, long epoch);

    /**
     * Asks the primaries of all shards that have slots, until all have answered under one version of the topology. A
     * primary replies with a string. After an error it is asked again, unless that begins with {@link #FAILED}.
     *
     * @param loop the number of the event loop that asks
     * @param words the command, in Latin-1
     * @param workMs how long a primary may work on it; the shards get a second more
     */
    void gather(int loop, List<String> words, long workMs, Gatherer gatherer);

    /** Sends a command to a shard's primary, without waiting. It is dropped if the primary is away or far behind. */
    void hint(ClusterView view, ClusterView.Shard shard, List<String> words);

    /**
     * Keeps read copies of a string on other shards, as {@code {0}hot:KEY} and so on. All partitions are locked.
     *
     * @param forMs how long from now on; 0 ends them, and -1 keeps them for at least a minute
     * @return how many copies there are; 0 also if too many keys have copies, or the key is too long
     */
    int keepCopies(byte[] key, long forMs);

    /** Returns for how much longer a key's copies are kept, or 0 if it has none. */
    long copiesLeftMs(byte[] key);
}
