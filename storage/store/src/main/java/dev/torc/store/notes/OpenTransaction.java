package dev.torc.store.notes;

import dev.torc.store.hashing.SlotSet;
import java.util.List;

/** What a shard stores about a cross-shard transaction until it has finished. See {@link TransactionNotes}. */
public sealed interface OpenTransaction {
    /** Returns the transaction's ID, which has no spaces. */
    String id();

    /** Returns the slot by which other shards address this one. No slot leaves a shard that has an open transaction. */
    int slot();

    /** Returns when the record was created, in Unix milliseconds. */
    long createdMs();

    /**
     * A participant's prepared commands, which it runs if the transaction commits.
     *
     * @param deciderSlot a slot of the shard that records the decision
     * @param reserved the hash slots of the keys that the commands use, or that the client has watched
     * @param user whose permissions apply to the commands of scripts
     * @param commands Latin-1 text that the store does not interpret
     */
    record Part(
            String id,
            int slot,
            long createdMs,
            int deciderSlot,
            SlotSet reserved,
            int db,
            String user,
            String commands)
            implements OpenTransaction {}

    /**
     * The deciding shard's record that a transaction has committed. Aborts are not recorded.
     *
     * @param participants a slot of each shard that has prepared a part
     */
    record Decision(String id, int slot, long createdMs, List<Integer> participants) implements OpenTransaction {
        public Decision {
            participants = List.copyOf(participants);
        }
    }
}
