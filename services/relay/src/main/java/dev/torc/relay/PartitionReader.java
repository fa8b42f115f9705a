package dev.torc.relay;

import dev.torc.store.TagHistory;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.marks.Marks;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows one partition for the shards of the own region: which of them needs an event, and how their marks move.
 *
 * <p>A shard's mark <b>stands still</b> at the first event that it has refused. It still gets the events behind it. A
 * <b>mending</b> mark keeps its time until the source has sent the replicated keys of the partition's slots again, and
 * after lost events also its history of invalidations.
 */
final class PartitionReader {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionReader.class);

    private final EventLog.Partition partition;
    private final EventLog.Extent extent;
    private final List<ReceivingShard> shards;
    private final PartitionClock clock = new PartitionClock();
    private final Map<ReceivingShard, EventLog.Entry> refused = new LinkedHashMap<>();

    private final Answers answers = new Answers();

    /** Events before this offset are read for the second time. */
    private long furthest;

    /** @param before the last reader of the same partition, or null */
    PartitionReader(
            EventLog.Partition partition,
            EventLog.Extent extent,
            List<ReceivingShard> shards,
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

    private Marks.Mark mark(ReceivingShard shard) {
        return shard.mark(partition.number());
    }

    /**
     * Returns what the shards lack of an event, or null. Nobody needs an event for a shard that is away: that shard's
     * marks stay, and say later what it lacks.
     */
    @Nullable Event needed(EventLog.Entry entry) {
        List<ReceivingShard> lacking = new ArrayList<>();
        for (ReceivingShard shard : shards) {
            if (needs(shard, entry)) {
                lacking.add(shard);
            }
        }
        if (lacking.isEmpty()) {
            return null;
        }
        return switch (entry.event()) {
            case Event.Retold(List<Event.Tag> tags) ->
                new Event.Retold(tags.stream()
                        .filter(tag -> lacking.stream().anyMatch(shard -> mayLack(shard, tag)))
                        .toList());
            case Event.Living(long floor, SlotSet slots, byte[] list) ->
                new Event.Living(floor, slots.within(slotsOf(lacking)), list);
            case null, default -> entry.event();
        };
    }

    /** What is told again concerns a shard only if it is later than what the shard has heard. */
    private boolean needs(ReceivingShard shard, EventLog.Entry entry) {
        return mark(shard).offset() <= entry.offset()
                && switch (entry.event()) {
                    case Event.Key key -> shard.has(key.key());
                    case Event.Match match -> !match.isRetold() || match.asOfMs() >= shard.heardMs();
                    case Event.Retold retold -> retold.tags().stream().anyMatch(tag -> mayLack(shard, tag));
                    case Event.Living living ->
                        TagHistory.timeMs(living.floor()) >= shard.heardMs()
                                && !living.slots().within(shard.slots()).isEmpty();
                    case null, default -> true;
                };
    }

    private static boolean mayLack(ReceivingShard shard, Event.Tag tag) {
        return tag.number() == 0 || TagHistory.timeMs(tag.number()) >= shard.heardMs();
    }

    private static SlotSet slotsOf(List<ReceivingShard> some) {
        return some.stream().map(ReceivingShard::slots).reduce(SlotSet.NONE, SlotSet::with);
    }

    /**
     * Returns what is wrong with a clock, or null. The marks would keep its numbers for good.
     *
     * @throws ReceivingShard.ChangedException if the log may have grown since its extent was read
     */
    @Nullable String fault(Event.Clock told, long offset, long wallMs) throws ReceivingShard.ChangedException {
        if (told.partitions() > extent.partitions()) {
            if (offset >= extent.end()) {
                throw new ReceivingShard.ChangedException(partition.source() + " has more partitions now");
            }
            return "clock of " + partition.source() + " with " + told.partitions() + " partitions (expected: at most "
                    + extent.partitions() + ")";
        }
        long latestMs = Stream.concat(told.shards().values().stream(), told.heard().values().stream())
                .reduce(0L, Math::max);
        return latestMs <= wallMs + Marks.MOST_AHEAD_MS
                ? null
                : "clock of " + partition.source() + " that is " + (latestMs - wallMs) + " ms in the future (expected:"
                        + " at most " + Marks.MOST_AHEAD_MS + "; check the clocks of both regions)";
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
        } else if (entry.offset() >= extent.end()) {
            answers.hear(entry.event());
        }
        for (ReceivingShard shard : shards) {
            if (refused.containsKey(shard) || mark(shard).offset() > entry.offset()) {
                continue;
            }
            if (refusal != null && needs(shard, entry)) {
                refused.put(shard, entry);
                LOG.warn(
                        "{} refuses the event at offset {} in partition {} of {}: {}. It counts as behind until"
                                + " it accepts the event, which is retried every second. Later events continue",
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

    private void advance(ReceivingShard shard, EventLog.Entry entry) {
        boolean isMending = mark(shard).isMending();
        long timeMs = mark(shard).timeMs();
        if (entry.event() instanceof Event.Clock) {
            shard.partitions(clock.partitions());
            isMending = isMending && !unmended(shard).isEmpty();
            timeMs = isMending ? timeMs : Math.max(timeMs, clock.timeMs());
        }
        shard.mark(partition.number(), new Marks.Mark(entry.offset() + 1, timeMs, isMending));
    }

    private SlotSet unmended(ReceivingShard shard) {
        if (partition.number() >= clock.partitions()) {
            return SlotSet.NONE;
        }
        Event.Forget range = Topics.slots(partition.number(), clock.partitions());
        return shard.slots()
                .within(SlotSet.range(range.firstSlot(), range.lastSlot()))
                .without(shard.lacksHistory() ? answers.withHistory() : answers.withKeys());
    }

    /**
     * Returns the slots whose replicated keys the source has yet to send. They are known after its first clock.
     *
     * @param withHistory whether to name only those that need the source's history too
     */
    SlotSet unmended(boolean withHistory) {
        return shards.stream()
                .filter(shard -> mark(shard).isMending() && (shard.lacksHistory() || !withHistory))
                .map(this::unmended)
                .reduce(SlotSet.NONE, SlotSet::with);
    }

    Answers answers() {
        return answers;
    }

    /**
     * Sends the refused events again.
     *
     * @return whether a shard has taken one. Then the events behind it must be read again, in their order
     */
    boolean retry(Delivery delivery) throws IOException {
        boolean isTaken = false;
        for (EventLog.Entry entry : refused.values().stream().distinct().toList()) {
            EventLog.Entry lacked = new EventLog.Entry(partition, entry.offset(), needed(entry));
            if (delivery.apply(List.of(lacked)).isEmpty()) {
                LOG.info("The cluster accepted the event at offset {} of {}", entry.offset(), partition.source());
                refused.keySet().stream()
                        .filter(shard -> entry.equals(refused.get(shard)))
                        .forEach(shard -> advance(shard, entry));
                isTaken = true;
            }
        }
        return isTaken;
    }
}
