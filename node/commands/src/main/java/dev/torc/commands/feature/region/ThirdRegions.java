package dev.torc.commands.feature.region;

import dev.torc.commands.feature.region.state.Stamp;
import dev.torc.store.TagHistory;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.IntToLongFunction;

/**
 * Remembers the floors of {@link RetainCommand}, for old values that are still on their way from a third region. The
 * listed values have come ahead of their list, so such a value is not among them. Any thread.
 */
final class ThirdRegions {
    /** For the number of each region that has sent lists, the floor of each slot. */
    private final Map<Integer, AtomicLongArray> floors = new ConcurrentHashMap<>();

    private final IntToLongFunction heardMs;

    /** @param heardMs returns for a region's number the time before which all its changes are here */
    ThirdRegions(IntToLongFunction heardMs) {
        this.heardMs = heardMs;
    }

    void remember(int origin, SlotSet slots, long floor) {
        AtomicLongArray known = floors.computeIfAbsent(origin, _ -> new AtomicLongArray(Slots.COUNT));
        slots.stream().forEach(slot -> known.accumulateAndGet(slot, floor, Math::max));
    }

    /**
     * Returns whether a list would have ended a tagged value, had that come earlier.
     *
     * @param number that the value got with its tags
     */
    boolean isInDoubt(int slot, long base, long number) {
        int writer = Stamp.region(base);
        for (Map.Entry<Integer, AtomicLongArray> origin : floors.entrySet()) {
            long floor = origin.getValue().get(slot);
            if (origin.getKey() != writer
                    && number < floor
                    && Stamp.ms(base) <= TagHistory.timeMs(floor)
                    && heardMs.applyAsLong(writer) <= TagHistory.timeMs(floor)) {
                return true;
            }
        }
        return false;
    }
}
