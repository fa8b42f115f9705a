package dev.torc.relay;

import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.WholeDatabases;
import java.util.List;

/**
 * The keys that a shard has under its region's placement rules. Each shard gives a pattern its own time, which becomes
 * the stamp of the deletes. Other regions must use that stamp for exactly these keys, or a later one would remove what
 * the shard has added to a replicated collection since.
 *
 * @param rules as {@link Homes#text}
 */
record KeyScope(String homeSlots, String rules) {
    /** All keys of the hash slots that an event names. */
    static final KeyScope ALL = new KeyScope("", "");

    static KeyScope of(SlotSet homeSlots, Homes homes) {
        return homes.hasRules(KeyShare.DB) ? new KeyScope(homeSlots.toString(), homes.text()) : ALL;
    }

    /** @throws IllegalArgumentException if a text is malformed */
    static KeyScope parse(String homeSlots, String rules) {
        return of(SlotSet.parse(homeSlots), Homes.of(WholeDatabases.NONE, rules));
    }

    /** Returns the option of REGION MATCH. */
    List<Object> option() {
        return equals(ALL) ? List.of() : List.of("HOMES", homeSlots, rules);
    }
}
