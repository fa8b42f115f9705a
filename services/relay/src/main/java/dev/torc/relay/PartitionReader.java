package dev.torc.relay;

import dev.torc.store.Marks;
import dev.torc.store.SlotSet;
import dev.torc.store.Slots;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows one partition for the shards of the own region: which of them needs an event, and how their marks move.
 *
 * <p>A shard's mark <b>stands still</b> at the first event that it has refused. It still gets the events behind it. A
 * <b>mending</b> mark keeps its time until the source has sent the replicated keys of the partition's slots again.
 */
final class PartitionReader {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionReader.class);

    private final EventLog.Partition partition;
    private final EventLog.Extent extent;
    private final List<HearingShard> shards;
    private final PartitionClock clock = new PartitionClock();
    private final Map<HearingShard, EventLog.Entry> refused = new LinkedHashMap<>();

    /** The slots whose replicated keys the source has sent since this reader began. */
    private SlotSet mended = SlotSet.NONE;

    /** Events before this offset are read for the second time. */
    private long furthest;

    /** @param before the last reader of the same partition, or null */
    PartitionReader(
            EventLog.Partition partition,
            EventLog.Extent extent,
            List<HearingShard> shards,
            @Nullable PartitionReader before) {
        this.partition = partition;
        this.extent = extent;
        this.shards = shards;
        this.furthest =
                before != null && before.extent.log().equals(extent.log()) ? before.furthest : extent.committed();
    }

    /** Returns the offset before which no shard needs an event. */
    long offset() {
        return shards.stream().mapToLong(shard -> mark(shard).offset()).min().orElseThrow();
    }

    private Marks.Mark mark(HearingShard shard) {
        return shard.mark(partition.number());
    }

    /**
     * Whether a shard lacks an event. Nobody needs an event for a shard that is away: that shard's marks stay, and say
     * later what it lacks.
     */
    boolean isNeeded(EventLog.Entry entry) {
        for (HearingShard shard : shards) {
            if (needs(shard, entry)) {
                return true;
            }
        }
        return false;
    }

    private boolean needs(HearingShard shard, EventLog.Entry entry) {
        return mark(shard).offset() <= entry.offset()
                && (!(entry.event() instanceof Event.Key key) || shard.slots().contains(Slots.of(key.key())));
    }

    boolean isNew(EventLog.Entry entry) {
        return entry.offset() >= furthest;
    }

    /**
     * Moves the marks behind the next event.
     *
     * @param refusal the cluster's error, or null if the event is applied or was not needed
     */
    void pass(EventLog.Entry entry, @Nullable String refusal) {
        furthest = Math.max(furthest, entry.offset() + 1);
        if (entry.event() instanceof Event.Clock told) {
            clock.hear(told);
        } else if (entry.event() instanceof Event.Digests answer
                && answer.rounds() < Event.ROUNDS
                && entry.offset() >= extent.end()) {
            int first = answer.firstSlot();
            mended = mended.with(SlotSet.range(first, first + answer.digests().size() - 1));
        }
        for (HearingShard shard : shards) {
            if (refused.containsKey(shard) || mark(shard).offset() > entry.offset()) {
                continue;
            }
            if (refusal != null && needs(shard, entry)) {
                refused.put(shard, entry);
                LOG.warn(
                        "{} refuses the event at offset {} in partition {} of {}: {}. It counts as behind until it takes"
                                + " the event, which is sent again each second. Later events go on",
                        shard,
                        entry.offset(),
                        partition.number(),
                        partition.source(),
                        refusal);
            } else {
                advance(shard, entry);
            }
        }
    }

    private void advance(HearingShard shard, EventLog.Entry entry) {
        boolean isMending = mark(shard).isMending();
        long timeMs = mark(shard).timeMs();
        if (entry.event() instanceof Event.Clock) {
            shard.partitions(clock.partitions());
            isMending = isMending && !unmended(shard).isEmpty();
            timeMs = isMending ? timeMs : Math.max(timeMs, clock.timeMs());
        }
        shard.mark(partition.number(), new Marks.Mark(entry.offset() + 1, timeMs, isMending));
    }

    private SlotSet unmended(HearingShard shard) {
        if (partition.number() >= clock.partitions()) {
            return SlotSet.NONE;
        }
        Event.Forget range = Topics.slots(partition.number(), clock.partitions());
        SlotSet others = SlotSet.ALL.without(SlotSet.range(range.firstSlot(), range.lastSlot()));
        return shard.slots().without(others).without(mended);
    }

    /** Returns the slots whose replicated keys the source has yet to send. They are known after its first clock. */
    SlotSet unmended() {
        return shards.stream()
                .filter(shard -> mark(shard).isMending())
                .map(this::unmended)
                .reduce(SlotSet.NONE, SlotSet::with);
    }

    /**
     * Sends the refused events again.
     *
     * @return whether a shard has taken one. Then the events behind it must be read again, in their order
     */
    boolean retry(Delivery delivery) throws IOException {
        boolean isTaken = false;
        for (EventLog.Entry entry : refused.values().stream().distinct().toList()) {
            if (delivery.apply(List.of(entry)).isEmpty()) {
                LOG.info("The cluster has taken the event at offset {} of {}", entry.offset(), partition.source());
                refused.keySet().stream()
                        .filter(shard -> entry.equals(refused.get(shard)))
                        .forEach(shard -> advance(shard, entry));
                isTaken = true;
            }
        }
        return isTaken;
    }
}
