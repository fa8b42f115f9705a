package dev.torc.journal;

import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import dev.torc.memory.Scratch;
import dev.torc.store.Change;
import dev.torc.store.LaneReplay;
import java.util.Arrays;
import java.util.function.Predicate;

/**
 * Memory for a part of a file or for a message, and a list of its effects for each of the {@link Lanes}. One more list
 * has the effects without a key. A later effect has a higher node, in whichever list.
 *
 * <p>One thread fills a chunk. Then any threads may walk its lists.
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
    private final Effects keyless = new Effects();
    private final Predicate<Change> needsBarrier;
    private final long[] first;
    private final long[] last;

    /** The nodes lie outside the Java heap, because one transaction may have millions of effects. */
    private long nodes;

    private long nodesSize;
    private long nodesEnd;
    private boolean isBarrier;
    private boolean endsEntries;

    EffectChunk(PageHeap pages, short[] laneOfSlot, int lanes, Predicate<Change> needsBarrier) {
        this.needsBarrier = needsBarrier;
        this.pages = pages;
        this.laneOfSlot = laneOfSlot;
        this.memory = new Scratch(pages);
        this.spare = new Scratch(pages);
        this.first = new long[lanes + 1];
        this.last = new long[lanes + 1];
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
            int lane = effects.concernsAllKeys() ? addKeyless() : laneOfSlot[effects.slot()];
            if (first[lane] == NONE) {
                first[lane] = nodesEnd;
            } else {
                Memory.putLong(nodes + last[lane] + Long.BYTES, nodesEnd);
            }
            last[lane] = nodesEnd;
            nodesEnd += NODE_BYTES;
        }
    }

    /** Takes note of what the next effect needs, and returns the number of its list. */
    private int addKeyless() {
        Change change = keyless.checkedAt(effects.address());
        isBarrier |= needsBarrier.test(change);
        endsEntries |= LaneReplay.endsEntries(change);
        return first.length - 1;
    }

    private void growNodes() {
        long size = Math.max(PageHeap.PAGE_SIZE, 2 * nodesSize);
        long larger = pages.allocateBytes(size);
        Memory.copy(nodes, larger, nodesEnd);
        freeNodes();
        nodes = larger;
        nodesSize = size;
    }

    /** Returns whether lanes cannot apply the effects side by side. */
    boolean isBarrier() {
        return isBarrier;
    }

    /** Returns whether one of the effects is an invalidation that may concern any lane. */
    boolean endsEntries() {
        return endsEntries;
    }

    /** Returns the first node of the effects without a key, or {@link #NONE}. */
    long firstKeyless() {
        return first[first.length - 1];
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

    /** Joins all lists in the order of their effects, and returns the first node. */
    long joinLists() {
        for (long node = 0; node < nodesEnd; node += NODE_BYTES) {
            Memory.putLong(nodes + node + Long.BYTES, node + NODE_BYTES < nodesEnd ? node + NODE_BYTES : NONE);
        }
        return nodesEnd == 0 ? NONE : 0;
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
        isBarrier = false;
        endsEntries = false;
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
