package dev.torc.commands.call.environment;

import dev.torc.commands.call.client.Client;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs commands on all shards of a cluster, whichever node gets them. They may run more than once, which must do no
 * harm. Any thread.
 */
public interface AllShards {
    /**
     * Runs a command on all shards' primaries.
     *
     * @param db the database in which it runs
     * @param words the command with its arguments
     * @return a reply for which {@link #isDone} holds when all have run it; otherwise an error that names those that
     *     have not. Null if the client is postponed, and its command comes again
     */
    @Nullable String run(Client client, int db, List<byte[]> words);

    /** Whether an answer is a line of RESP, {@code +OK} or a number, and no error. */
    static boolean isDone(String answer) {
        return answer.startsWith("+") || answer.startsWith(":");
    }

    /** Runs a command on all shards' primaries without a client. A failure is logged. */
    void run(int db, List<byte[]> words);

    /**
     * Keeps read copies of a string on other shards, as {@code {0}hot:KEY} and so on. All partitions are locked.
     *
     * @param forMs how long from now on; 0 ends them, and -1 keeps them for at least a minute
     * @return how many copies there are; 0 also if too many keys have copies, or the key is too long
     */
    int keepCopies(byte[] key, long forMs);
}
