package dev.torc.relay;

import dev.torc.store.hashing.SlotSet;

/**
 * How far a shard has been told to other regions.
 *
 * @param position in the shard's journal, before which all changes are in Kafka
 * @param slots that later changes may concern. The shard may have lost some of them since
 * @param scope the {@link KeyScope#digest} of the shard's keys, if it was the same at all later changes; otherwise 0
 */
record ShardProgress(String position, SlotSet slots, long scope) {
    /** Of a shard that no relay has told yet. */
    static final ShardProgress NONE = new ShardProgress(Home.NOWHERE, SlotSet.NONE);

    ShardProgress(String position, SlotSet slots) {
        this(position, slots, 0);
    }
}
