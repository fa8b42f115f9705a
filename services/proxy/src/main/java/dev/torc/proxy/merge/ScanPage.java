package dev.torc.proxy.merge;

import dev.torc.memory.Memory;
import dev.torc.proxy.link.Bytes;
import dev.torc.proxy.resp.Answer;
import dev.torc.proxy.resp.Resp;

/**
 * One call of SCAN over several shards, which are scanned one after the other. A client's cursor holds the node's own
 * cursor and, below it, the shard's number. So any proxy can continue a scan. Cursors of Torc's and Redis's nodes have
 * fewer than 52 bits.
 */
public final class ScanPage implements Merge {
    private static final int SHARD_BITS = 12;

    public static final int SHARDS_MAX = 1 << SHARD_BITS;

    private final long cursor;
    private final int shards;

    /** @param cursor the cursor that the client has sent */
    public ScanPage(long cursor, int shards) {
        this.cursor = cursor;
        this.shards = shards;
    }

    /** Returns the index of the shard to ask. */
    public int shard() {
        return Math.min((int) (cursor & SHARDS_MAX - 1), shards - 1);
    }

    /** Returns the cursor to send to that shard. */
    public long nodeCursor() {
        return cursor >>> SHARD_BITS;
    }

    @Override
    public boolean add(long address, int length, Bytes output) {
        if (Memory.getByte(address) != '*') {
            return output.append(address, length);
        }
        long cursorAt = Resp.firstElement(address);
        String next = Long.toUnsignedString(clientCursor(Long.parseUnsignedLong(Resp.text(cursorAt))));
        long rest = Resp.next(cursorAt);
        return output.append(new Answer(false).array(2).bulk(next).bytes())
                && output.append(rest, (int) (address + length - rest));
    }

    /** Returns the client's cursor for a node's cursor. It is 0 only after the last shard. */
    private long clientCursor(long ofNode) {
        int shard = shard();
        if (ofNode != 0) {
            return ofNode << SHARD_BITS | shard;
        }
        return shard + 1 < shards ? shard + 1 : 0;
    }
}
