package dev.torc.proxy.client;

import dev.torc.memory.Memory;
import dev.torc.protocol.reply.Bytes;
import dev.torc.proxy.merge.Merge;
import dev.torc.proxy.resp.Resp;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.Placement;
import dev.torc.proxy.topology.Shard;
import dev.torc.store.hashing.Homes;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A client's flush or KEYS in a cluster. A slot that migrates meanwhile is missed if its target runs the command before
 * the handover and its source after it. So the reply is held until the topology has been refreshed, and if that has
 * changed, the command runs a second time. The slots that migrate during the second round were covered by the first.
 * Nodes postpone both commands during a handover, so none of them lags behind that topology.
 *
 * <p>The command stays in the client's input, and is dispatched again for each step.
 */
final class AllKeysCommand {
    /** Sends the command to all shards, with its merge wrapped by the given function. */
    interface Round extends Consumer<UnaryOperator<Merge>> {}

    private static final String UNCONFIRMED = "PARTIAL the flush may have missed a shard: " + ShardCheck.NO_TOPOLOGY;

    private final Client client;
    private final ClientLoop loop;
    private final Bytes firstReply;
    private final Bytes secondReply;
    private @Nullable Placement first;
    private @Nullable Placement second;

    AllKeysCommand(Client client) {
        this.client = client;
        this.loop = client.loop();
        this.firstReply = new Bytes(loop.memory().pool());
        this.secondReply = new Bytes(loop.memory().pool());
    }

    /**
     * Takes the next step. Returns false until the client has its reply.
     *
     * @param listsKeys whether the reply is an array of keys; otherwise the last round's reply counts
     * @param refuse answers with an error, if the topology cannot be confirmed after the first round
     */
    boolean advance(boolean listsKeys, Round round, Consumer<String> refuse) {
        if (first == null) {
            first = loop.placement();
            return send(round, firstReply);
        }
        if (second != null) {
            return listsKeys && isArray(secondReply) ? answerWithKeys(first, second) : answer(secondReply);
        }
        if (listsKeys && !isArray(firstReply)) {
            return answer(firstReply);
        }
        ShardCheck.Result shards = client.checkShards();
        if (shards == ShardCheck.Result.PENDING) {
            return false;
        }
        if (shards == ShardCheck.Result.FAILED) {
            refuse.accept(listsKeys ? "ERR " + ShardCheck.FAILURE : UNCONFIRMED);
            return true;
        }
        if (loop.placement().equals(first)) {
            return answer(firstReply);
        }
        second = loop.placement();
        return send(round, secondReply);
    }

    private boolean send(Round round, Bytes reply) {
        round.accept(merge -> new Kept(merge, reply));
        client.waitForAll();
        return false;
    }

    private static boolean isArray(Bytes reply) {
        return Memory.getByte(reply.first()) == '*';
    }

    private boolean answer(Bytes reply) {
        if (!reply.isEmpty()) { // memcached's noreply
            client.queue().answer(reply.first(), reply.length());
        }
        return true;
    }

    /** Takes the keys that have changed their shard from the second reply, and all others from the first. */
    private boolean answerWithKeys(Placement before, Placement after) {
        LongPredicate hasMoved = key -> !Objects.equals(ownerOf(key, before), ownerOf(key, after));
        LongPredicate hasStayed = hasMoved.negate();
        Bytes keys = new Bytes(loop.memory().pool());
        if (Resp.writeLine(keys, '*', count(firstReply, hasStayed) + count(secondReply, hasMoved))
                && copy(firstReply, hasStayed, keys)
                && copy(secondReply, hasMoved, keys)) {
            answer(keys);
        } else {
            client.evict("there is no memory for its replies");
        }
        keys.release();
        return true;
    }

    /** @param key the address of a bulk string */
    private @Nullable NodeAddress ownerOf(long key, Placement placement) {
        int database = client.state().database;
        int home = loop.proxy().homeOfWhole(placement, database);
        int group = home == Homes.NO_SLOT
                ? placement.group(database, Resp.firstElement(key), (int) Resp.number(key))
                : home;
        return placement.shard(group) instanceof Shard shard ? shard.primary() : null;
    }

    private static long count(Bytes array, LongPredicate wanted) {
        long count = 0;
        for (long key = Resp.firstElement(array.first()); key < end(array); key = Resp.next(key)) {
            count += wanted.test(key) ? 1 : 0;
        }
        return count;
    }

    private static boolean copy(Bytes array, LongPredicate wanted, Bytes to) {
        for (long key = Resp.firstElement(array.first()); key < end(array); key = Resp.next(key)) {
            if (wanted.test(key) && !to.append(key, (int) (Resp.next(key) - key))) {
                return false;
            }
        }
        return true;
    }

    private static long end(Bytes bytes) {
        return bytes.first() + bytes.length();
    }

    void release() {
        firstReply.release();
        secondReply.release();
    }

    /** Writes the merged reply to a buffer instead of the client's output, and counts towards the client's limit. */
    private final class Kept implements Merge {
        private final Merge merge;
        private final Bytes reply;

        Kept(Merge merge, Bytes reply) {
            this.merge = merge;
            this.reply = reply;
        }

        @Override
        public boolean add(long address, int length, Bytes output) {
            return merge.add(address, length, reply);
        }

        @Override
        public boolean isSilent() {
            return merge.isSilent();
        }

        @Override
        public int heldBytes() {
            return (int)
                    Math.min(Integer.MAX_VALUE, (long) merge.heldBytes() + firstReply.length() + secondReply.length());
        }

        @Override
        public void release() {
            merge.release();
        }
    }
}
