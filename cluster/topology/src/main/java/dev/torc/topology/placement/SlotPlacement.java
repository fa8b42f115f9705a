package dev.torc.topology.placement;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntUnaryOperator;

/**
 * Divides the slots among shards by their weights.
 *
 * <p>Two steps. First it is decided how many slots each shard gives or takes: as few as will leave every shard within 5
 * % or one slot of its share, whichever is more. Then, which ones: those that the {@link Ring} gives to the taker, next
 * those that lengthen one of its ranges, at last any. So a new shard takes slots from all others, and nothing moves
 * between these; the slots of a shard that leaves go to all others.
 */
public final class SlotPlacement {
    public static final int SLOTS = 16384;
    public static final int MAX_SHARDS = 1000;
    public static final int MAX_WEIGHT = 100;

    /** The owner of a slot that has none. */
    public static final int NOBODY = -1;

    private final int[] owners;
    private final double[] shares;
    private final int[] counts;

    /** Number of slots that each shard still has to take, or as a negative number to give. */
    private final int[] wanted;

    private int unowned;

    private SlotPlacement(int[] weights, int[] owners) {
        this.owners = owners.clone();
        this.shares = new double[weights.length];
        this.counts = new int[weights.length];
        this.wanted = new int[weights.length];
        double total = Arrays.stream(weights).asLongStream().sum();
        for (int shard = 0; shard < weights.length; shard++) {
            shares[shard] = SLOTS * weights[shard] / total;
        }
        for (int slot = 0; slot < SLOTS; slot++) {
            int owner = owners[slot];
            if (owner == NOBODY || weights[owner] == 0) {
                this.owners[slot] = NOBODY;
                unowned++;
            } else {
                counts[owner]++;
            }
        }
    }

    /**
     * Places all slots.
     *
     * @param ids ids of the shards, which decide their places on the ring
     * @param weights weights of the shards from 0 to {@link #MAX_WEIGHT}; a shard of weight 0 gives all its slots away
     * @param current index of each slot's shard, or {@link #NOBODY}
     * @return index of each slot's new shard
     */
    public static int[] place(List<String> ids, int[] weights, int[] current) {
        if (ids.size() > MAX_SHARDS || weights.length != ids.size() || current.length != SLOTS) {
            throw new IllegalArgumentException(ids.size() + " shards, " + weights.length + " weights, " + current.length
                    + " slots (expected: up to " + MAX_SHARDS + " shards with a weight each, " + SLOTS + " slots)");
        }
        for (int weight : weights) {
            if (weight < 0 || weight > MAX_WEIGHT) {
                throw new IllegalArgumentException("weight " + weight + " (expected: 0 to " + MAX_WEIGHT + ")");
            }
        }
        if (Arrays.stream(weights).allMatch(weight -> weight == 0)) {
            throw new IllegalArgumentException("no shard has a weight (expected: one above 0)");
        }
        SlotPlacement placement = new SlotPlacement(weights, current);
        placement.decideCounts();
        placement.move(new Ring(ids, weights).owners());
        return placement.owners;
    }

    private void decideCounts() {
        int[] before = counts.clone();
        for (int free = unowned; free > 0; free--) {
            counts[poorest()]++;
        }
        int giver = richest();
        int taker = poorest();
        // ends, since each move makes two shards more even
        while (excess(giver) - excess(taker) > 1 && isWorthAMove(giver, taker, before)) {
            counts[giver]--;
            counts[taker]++;
            giver = richest();
            taker = poorest();
        }
        for (int shard = 0; shard < counts.length; shard++) {
            wanted[shard] = counts[shard] - before[shard];
        }
    }

    /**
     * Returns whether a slot should move from one shard to another. A shard without slots gets its whole share. Others
     * are left alone within the tolerance.
     */
    private boolean isWorthAMove(int giver, int taker, int[] before) {
        return before[taker] == 0 || excess(giver) > tolerance(giver) || -excess(taker) > tolerance(taker);
    }

    private double excess(int shard) {
        return counts[shard] - shares[shard];
    }

    private double tolerance(int shard) {
        return Math.max(1, shares[shard] * 0.05);
    }

    private int poorest() {
        int poorest = -1;
        for (int shard = 0; shard < counts.length; shard++) {
            if (shares[shard] > 0 && (poorest < 0 || excess(shard) < excess(poorest))) {
                poorest = shard;
            }
        }
        return poorest;
    }

    private int richest() {
        int richest = 0;
        for (int shard = 1; shard < counts.length; shard++) {
            if (excess(shard) > excess(richest)) {
                richest = shard;
            }
        }
        return richest;
    }

    private void move(int[] ring) {
        moveWhere(slot -> ring[slot]);
        while (moveWhere(slot -> owners[(slot + SLOTS - 1) % SLOTS])) {}
        int[] next = {0};
        moveWhere(slot -> {
            while (next[0] < wanted.length && wanted[next[0]] <= 0) {
                next[0]++;
            }
            return next[0] == wanted.length ? NOBODY : next[0];
        });
    }

    /**
     * Moves each slot that its owner has to give to the taker that the function names, if that one still wants slots.
     */
    private boolean moveWhere(IntUnaryOperator taker) {
        boolean moved = false;
        for (int slot = 0; slot < SLOTS; slot++) {
            int owner = owners[slot];
            if (owner != NOBODY && wanted[owner] >= 0) {
                continue;
            }
            int to = taker.applyAsInt(slot);
            if (to != NOBODY && wanted[to] > 0) {
                owners[slot] = to;
                wanted[to]--;
                if (owner != NOBODY) {
                    wanted[owner]++;
                }
                moved = true;
            }
        }
        return moved;
    }
}
