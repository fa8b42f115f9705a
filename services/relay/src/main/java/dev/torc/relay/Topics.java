package dev.torc.relay;

import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;
import dev.torc.terminal.UsageException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The topics in Kafka. Each region has two: its events, which all other regions read, and how far its relays are.
 *
 * @param prefix of all topics and consumer groups, so that several installations can share a Kafka; may be empty
 * @param region name of the own region
 */
record Topics(String prefix, String region) {
    private static final String EVENTS = "torc-region-";
    private static final String POSITIONS = "torc-relay-";
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9-]{0,62}");
    private static final Pattern PREFIX = Pattern.compile("[A-Za-z0-9._-]{0,100}");

    Topics(String region) {
        this("", region);
    }

    Topics {
        if (!PREFIX.matcher(prefix).matches() || prefix.contains(EVENTS) || prefix.contains(POSITIONS)) {
            throw new UsageException("prefix '" + prefix + "' (expected: at most 100 letters, digits, dots,"
                    + " hyphens and underscores, without " + EVENTS + " and " + POSITIONS + ")");
        }
        if (!NAME.matcher(region).matches()) {
            throw new UsageException(
                    "region '" + region + "' (expected: at most 63 lower-case letters, digits and hyphens)");
        }
    }

    String events() {
        return prefix + EVENTS + region;
    }

    String positions() {
        return prefix + POSITIONS + region;
    }

    /** Returns the consumer group in which the region's relays share the events of other regions. */
    String receivers() {
        return positions();
    }

    /** Returns the consumer group in which the region's relays share its shards. */
    String publishers() {
        return positions() + "-shards";
    }

    /** Returns a pattern for the topics with the events of all other regions. */
    Pattern ofOthers() {
        return Pattern.compile(Pattern.quote(prefix + EVENTS) + "(?!" + region + "$)[a-z0-9-]+");
    }

    /** Returns the region whose events are in a topic. */
    static String regionOf(String events) {
        return events.substring(events.indexOf(EVENTS) + EVENTS.length());
    }

    /** Returns the partition with the events of a slot, so that those of one key stay in order. */
    static int partition(int slot, int partitions) {
        return (int) ((long) slot * partitions / Slots.COUNT);
    }

    /** Returns the last slot whose events are in the same partition as those of a slot. */
    static int lastOfPartition(int slot, int partitions) {
        return Math.ceilDiv((partition(slot, partitions) + 1) * Slots.COUNT, partitions) - 1;
    }

    /** Divides slots by their partitions. No part is empty. */
    static List<SlotSet> byPartition(SlotSet slots, int partitions) {
        List<SlotSet> parts = new ArrayList<>();
        for (int first = 0; first < Slots.COUNT; first = lastOfPartition(first, partitions) + 1) {
            parts.add(slots.without(SlotSet.ALL.without(SlotSet.range(first, lastOfPartition(first, partitions)))));
        }
        parts.removeIf(SlotSet::isEmpty);
        return parts;
    }

    /** Returns the slots whose events are in a partition, as others are to forget them. */
    static Event.Forget slots(int partition, int partitions) {
        int first = Math.ceilDiv(partition * Slots.COUNT, partitions);
        return new Event.Forget(first, Math.ceilDiv((partition + 1) * Slots.COUNT, partitions) - 1);
    }
}
