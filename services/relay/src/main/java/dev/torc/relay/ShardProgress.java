package dev.torc.relay;

import dev.torc.store.hashing.SlotSet;

/**
 * How far a shard has been told to other regions.
 *
 * @param position in the shard's journal, before which all changes are in Kafka
 * @param slots that later changes may concern. The shard may have lost some of them since
 */
record ShardProgress(String position, SlotSet slots) {
    /** Of a shard that no relay has told yet. */
    static final ShardProgress NONE = new ShardProgress(Home.NOWHERE, SlotSet.NONE);
}
