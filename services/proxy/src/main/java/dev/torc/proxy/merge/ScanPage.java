package dev.torc.proxy.merge;

import dev.torc.commands.feature.cluster.ClusterCursor;
import dev.torc.commands.feature.hosting.ScanCursor;
import dev.torc.memory.Memory;
import dev.torc.protocol.reply.Bytes;
import dev.torc.proxy.resp.Answer;
import dev.torc.proxy.resp.Resp;
import dev.torc.store.KeyspaceWalks;
import java.util.Objects;

/**
 * Turns a node's page of keys into the reply to one call of SCAN.
 *
 * <p>A Torc cluster is scanned from slot to slot, by CLUSTERSCAN. That finds all keys while slots move and primaries
 * change. Other servers are scanned from shard to shard. So is a cluster with a node that refuses the cursor of
 * CLUSTERSCAN: the scan begins again then.
 */
public final class ScanPage implements Merge {
    private static final String BEHIND_A_PROXY = "ERR SCAN does not work through two proxies"
            + " (expected: this proxy connected to the nodes or managers, not to a proxy or the client port of torc up)";

    private final boolean bySlots;
    private final boolean isPinned;
    private final int shard;
    private final int shards;

    private ScanPage(boolean bySlots, boolean isPinned, int shard, int shards) {
        this.bySlots = bySlots;
        this.isPinned = isPinned;
        this.shard = shard;
        this.shards = shards;
    }

    /** Returns the merge for a reply to SCAN. */
    public static ScanPage ofShard(int shard, int shards) {
        return new ScanPage(false, false, shard, shards);
    }

    /**
     * Returns the merge for a reply to CLUSTERSCAN.
     *
     * @param isPinned whether the database is pinned to one shard
     * @param ofCluster how many of the shards are the cluster's. The servers of pools follow them
     */
    public static ScanPage ofSlots(boolean isPinned, int ofCluster, int shards) {
        return new ScanPage(true, isPinned, ofCluster - 1, shards);
    }

    @Override
    public boolean add(long address, int length, Bytes output) {
        if (Memory.getByte(address) == '*') {
            long cursorAt = Resp.firstElement(address);
            long keys = Resp.next(cursorAt);
            String cursor = Resp.text(cursorAt);
            if (!bySlots && !ScanCursor.canHold(Long.parseUnsignedLong(cursor))) {
                return output.append(Answer.error(BEHIND_A_PROXY));
            }
            return output.append(page(next(cursor)).bytes()) && output.append(keys, (int) (address + length - keys));
        }
        if (bySlots && isRefusal(Memory.toLatin1(address, length))) {
            return output.append(page(ScanCursor.number(false, 0, 0)).array(0).bytes());
        }
        return output.append(address, length);
    }

    /** Whether an error is a node's answer to CLUSTERSCAN, which SCAN may not get. */
    private static boolean isRefusal(String error) {
        return error.startsWith("-NOPERM") || error.startsWith("-ERR") && !error.startsWith("-ERR not executed");
    }

    private static Answer page(long cursor) {
        return new Answer(false).array(2).bulk(Long.toString(cursor));
    }

    /** Returns the client's cursor for a node's. It is 0 only after the last shard. */
    private long next(String ofNode) {
        if (ofNode.equals("0")) {
            return shard + 1 < shards ? shard + 1 : 0;
        }
        if (!bySlots) {
            return ScanCursor.number(false, shard, Long.parseUnsignedLong(ofNode));
        }
        ClusterCursor next = Objects.requireNonNull(ClusterCursor.parse(ofNode));
        if (next.isOfRules()) {
            return ScanCursor.ofRules(next.ruleMark(), next.position());
        }
        boolean beginsSlot = next.position() == 0 && !isPinned;
        return ScanCursor.number(
                true, next.shortProcess(), beginsSlot ? KeyspaceWalks.cursorOfSlot(next.slot()) : next.position());
    }
}
