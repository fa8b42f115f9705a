package dev.torc.commands.feature.caching;

import dev.torc.store.Keyspace;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;
import dev.torc.store.hashing.WholeDatabases;
import dev.torc.store.notes.SparedKeys;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.IntPredicate;

/** Changes what the waiting patterns of one database spare, here and in the journal. All partitions are locked. */
record SparedKeysWriter(Keyspace keyspace, int db) {
    /** Returns the slots, as {@link SparedKeys#slotOf} gives them, of the keys whose home slots pass a test. */
    SlotSet hashSlots(IntPredicate isHome) {
        boolean isPinned = keyspace.homes().pinned().has(db);
        BitSet slots = new BitSet(Slots.COUNT);
        for (int slot = 0; slot < Slots.COUNT; slot++) {
            slots.set(slot, isHome.test(isPinned ? WholeDatabases.homeOf(db) : slot));
        }
        return SlotSet.of(slots);
    }

    /** Sets the hash slots in which a pattern spares all keys. The pattern is given by its note's text. */
    void spareSlots(String pattern, SlotSet slots) {
        SparedKeys spared = Objects.requireNonNull(keyspace.notes().spared().of(db, pattern));
        write(spared.textsOfSlots(spared.slots(), slots));
    }

    /** Applies texts that {@link SparedKeys} has made. */
    void write(List<String> texts) {
        texts.forEach(text -> keyspace.note(db, text, 0));
    }
}
