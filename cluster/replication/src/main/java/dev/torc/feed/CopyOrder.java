package dev.torc.feed;

import dev.torc.store.hashing.Hasher;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;
import java.math.BigInteger;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The order in which a full copy visits the slots. Within a slot, hashes ascend. So the last copied hash tells of each
 * key whether the copy has reached it.
 */
public enum CopyOrder {
    /** Slot 0, 1, 2 and so on. The copy fills one partition after the other, so only one thread can store it. */
    ASCENDING(1),
    /**
     * Each slot lies far from those just before it, so the target fills many partitions at once. The step is the number
     * of slots divided by the golden ratio. It is odd, so it reaches each slot once.
     */
    SPREAD(10_125);

    private static final int LAST_SLOT = Slots.COUNT - 1;

    private final int step;
    private final int inverseStep;

    CopyOrder(int step) {
        this.step = step;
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

    /** Returns the ranges of the rest of a copy that has reached a hash. */
    public List<HashRange> after(long done) {
        return ranges().stream()
                .filter(range -> isBefore(done, range.last()))
                .map(range -> range.contains(done) ? new HashRange(done + 1, range.last()) : range)
                .toList();
    }

    /** Returns whether a copy reaches the first hash earlier than the second. */
    boolean isBefore(long first, long second) {
        return Long.compareUnsigned(rank(first), rank(second)) < 0;
    }

    /** Returns a hash with its slot's turn in place of the slot. */
    private long rank(long hash) {
        return SlotSet.firstHash(Hasher.slot(hash) * inverseStep & LAST_SLOT) | hash & SlotSet.lastHash(0);
    }
}
