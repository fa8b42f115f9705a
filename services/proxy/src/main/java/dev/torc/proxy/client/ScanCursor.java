package dev.torc.proxy.client;

/**
 * SCAN's cursor over several shards, which are scanned one after the other. It holds the node's own cursor and, below
 * it, the shard's number. So any proxy can continue a scan. Cursors of Torc's and Redis's nodes have fewer than 52
 * bits.
 */
final class ScanCursor {
    static final int SHARDS_MAX = 1 << 12;

    private static final int BITS = 12;

    private ScanCursor() {}

    static int shard(long cursor) {
        return (int) (cursor & SHARDS_MAX - 1);
    }

    static long ofNode(long cursor) {
        return cursor >>> BITS;
    }

    /** Returns the client's cursor for a node's cursor. It is 0 only after the last shard. */
    static long after(long ofNode, int shard, int shards) {
        if (ofNode != 0) {
            return ofNode << BITS | shard;
        }
        return shard + 1 < shards ? shard + 1 : 0;
    }
}
