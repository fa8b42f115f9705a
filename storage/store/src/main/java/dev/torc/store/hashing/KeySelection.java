package dev.torc.store.hashing;

import org.jspecify.annotations.Nullable;

/** The keys that a feed or a migration carries: those of some home slots, or of a step of a rule change. Immutable. */
public final class KeySelection {
    public static final KeySelection ALL = Homes.NONE.select(SlotSet.ALL);

    private final Homes homes;
    /** Null for the keys that {@link #homes} has switched. */
    private final @Nullable SlotSet slots;

    KeySelection(Homes homes, @Nullable SlotSet slots) {
        this.homes = homes;
        this.slots = slots;
    }

    public boolean has(int db, int hashSlot, long key, int length) {
        return slots == null ? homes.isSwitched(db, key, length) : slots.contains(homes.of(db, hashSlot, key, length));
    }

    /** Returns false if no key of a hash slot is selected, so that its name need not be read. */
    public boolean mayHave(int db, int hashSlot) {
        return slots == null ? homes.hasRules(db) : slots.contains(hashSlot) || homes.hasRuleIn(db, slots);
    }

    /** Returns the hash slots in which selected keys may lie. */
    public SlotSet hashSlots() {
        return slots == null ? SlotSet.ALL : homes.hashSlots(slots);
    }
}
