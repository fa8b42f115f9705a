package dev.torc.journal;

import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import dev.torc.memory.Scratch;
import java.util.Arrays;

/**
 * Memory for a part of a file, and a list of that part's effects for each lane of a {@link Replay}. One thread fills a
 * chunk. Then any threads may walk its lists.
 */
public final class EffectChunk {
    /** The end of a list. */
    static final long NONE = -1;

    /** A node is the address of an effect and the offset of the next node in its list. */
    private static final int NODE_BYTES = 16;

    private static final int KEPT_BYTES = 2 * Replay.CHUNK_BYTES;

    private final PageHeap pages;
    private final short[] laneOfSlot;
    private final Scratch memory;
    private final Scratch spare;
    private final Effects effects = new Effects();
    private final long[] first;
    private final long[] last;

    /** The nodes lie outside the Java heap, because one transaction may have millions of effects. */
    private long nodes;

    private long nodesSize;
    private long nodesEnd;
    private boolean concernsAllKeys;

    EffectChunk(PageHeap pages, short[] laneOfSlot, int lanes) {
        this.pages = pages;
        this.laneOfSlot = laneOfSlot;
        this.memory = new Scratch(pages);
        this.spare = new Scratch(pages);
        this.first = new long[lanes];
        this.last = new long[lanes];
        clear();
    }

    /** Returns the memory for the file's bytes. */
    public Scratch memory() {
        return memory;
    }

    /** Returns a second memory, for bytes that are decompressed or that do not fit into the first. */
    public Scratch spare() {
        return spare;
    }

    /** Adds checked effects, which lie one after the other in this chunk's memory. */
    public void add(long address, long bytes) {
        for (effects.of(address, bytes); effects.hasNext(); effects.skip()) {
            if (nodesEnd == nodesSize) {
                growNodes();
            }
            Memory.putLong(nodes + nodesEnd, effects.address());
            Memory.putLong(nodes + nodesEnd + Long.BYTES, NONE);
            int lane = laneOfSlot[effects.slot()];
            if (first[lane] == NONE) {
                first[lane] = nodesEnd;
            } else {
                Memory.putLong(nodes + last[lane] + Long.BYTES, nodesEnd);
            }
            last[lane] = nodesEnd;
            nodesEnd += NODE_BYTES;
            concernsAllKeys |= effects.concernsAllKeys();
        }
    }

    private void growNodes() {
        long size = Math.max(PageHeap.PAGE_SIZE, 2 * nodesSize);
        long larger = pages.allocateBytes(size);
        Memory.copy(nodes, larger, nodesEnd);
        freeNodes();
        nodes = larger;
        nodesSize = size;
    }

    /** Returns whether one of the effects has no key, so that lanes cannot apply them side by side. */
    boolean concernsAllKeys() {
        return concernsAllKeys;
    }

    /** Returns the first node of a lane, or {@link #NONE}. */
    long first(int lane) {
        return first[lane];
    }

    /** Returns the node that follows in the same lane, or {@link #NONE}. */
    long next(long node) {
        return Memory.getLong(nodes + node + Long.BYTES);
    }

    /** Returns the address of a node's effect. */
    long effect(long node) {
        return Memory.getLong(nodes + node);
    }

    /** Joins all lists to that of lane 0, which then has the order of the file. */
    void joinLanes() {
        for (long node = 0; node < nodesEnd; node += NODE_BYTES) {
            Memory.putLong(nodes + node + Long.BYTES, node + NODE_BYTES < nodesEnd ? node + NODE_BYTES : NONE);
        }
        Arrays.fill(first, NONE);
        first[0] = nodesEnd == 0 ? NONE : 0;
    }

    /** Empties the chunk. It keeps memory of the usual size. */
    void clear() {
        memory.limit(KEPT_BYTES);
        spare.limit(KEPT_BYTES);
        if (nodesSize > KEPT_BYTES) {
            freeNodes();
        }
        Arrays.fill(first, NONE);
        nodesEnd = 0;
        concernsAllKeys = false;
    }

    void free() {
        memory.close();
        spare.close();
        freeNodes();
    }

    private void freeNodes() {
        if (nodesSize > 0) {
            pages.free(nodes, PageHeap.pages(nodesSize));
            nodesSize = 0;
        }
    }
}
