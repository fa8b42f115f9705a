package dev.torc.feed;

import dev.torc.store.hashing.Hasher;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;
import java.math.BigInteger;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The order in which a full copy visits the slots. Within a slot, hashes ascend.
 *
 * <p>A copy consists of <em>stripes</em>: equal runs of slots, each of which advances at its own pace. The order holds
 * within each stripe. So the last copied hash of a key's stripe tells whether the copy has reached the key.
 */
public enum CopyOrder {
    /** Slot 0, 1, 2 and so on. The copy fills one partition after the other, so only one thread can store it. */
    ASCENDING(1, 1),
    /**
     * Each slot lies far from those just before it, so the target fills many partitions at once. The step is the number
     * of slots divided by the golden ratio. It is odd, so it reaches each slot once. Threads of the source read the
     * stripes side by side.
     */
    SPREAD(10_125, 16);

    private static final int LAST_SLOT = Slots.COUNT - 1;

    private final int step;
    private final int inverseStep;
    private final int stripes;

    CopyOrder(int step, int stripes) {
        this.step = step;
        this.stripes = stripes;
        this.inverseStep = BigInteger.valueOf(step)
                .modInverse(BigInteger.valueOf(Slots.COUNT))
                .intValue();
    }

    /** Returns the ranges of a whole copy. */
    public List<HashRange> ranges() {
        if (this == ASCENDING) {
            return HashRange.of(SlotSet.ALL);
        }
        return IntStream.range(0, Slots.COUNT)
                .map(turn -> turn * step & LAST_SLOT)
                .mapToObj(slot -> new HashRange(SlotSet.firstHash(slot), SlotSet.lastHash(slot)))
                .toList();
    }

    /**
     * Returns the ranges of the rest of a copy.
     *
     * @param lastHashes how far each stripe has come that was begun
     */
    public List<HashRange> after(List<Long> lastHashes) {
        List<HashRange> rest = ranges();
        for (long done : lastHashes) {
            rest = rest.stream()
                    .filter(range -> stripeOf(range.first()) != stripeOf(done) || isBefore(done, range.last()))
                    .map(range -> range.contains(done) ? new HashRange(done + 1, range.last()) : range)
                    .toList();
        }
        return rest;
    }

    public int stripes() {
        return stripes;
    }

    int stripeOf(long hash) {
        return Hasher.slot(hash) * stripes / Slots.COUNT;
    }

    /** Returns whether a copy reaches the first hash earlier than the second, which is of the same stripe. */
    boolean isBefore(long first, long second) {
        return Long.compareUnsigned(rank(first), rank(second)) < 0;
    }

    /** Returns a hash with its slot's turn in place of the slot. */
    private long rank(long hash) {
        return SlotSet.firstHash(Hasher.slot(hash) * inverseStep & LAST_SLOT) | hash & SlotSet.lastHash(0);
    }
}
