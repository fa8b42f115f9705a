package dev.torc.relay;

import dev.torc.store.Slots;
import java.util.regex.Pattern;

/**
 * The topics in Kafka. Each region has two: its events, which all other regions read, and how far its relays are.
 *
 * @param region name of the own region
 */
record Topics(String region) {
    private static final String EVENTS = "torc-region-";
    private static final String POSITIONS = "torc-relay-";
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9-]{0,62}");

    Topics {
        if (!NAME.matcher(region).matches()) {
            throw new IllegalArgumentException(
                    "region '" + region + "' (expected: at most 63 lower-case letters, digits and hyphens)");
        }
    }

    String events() {
        return EVENTS + region;
    }

    String positions() {
        return POSITIONS + region;
    }

    /** Returns a pattern for the topics with the events of all other regions. */
    Pattern ofOthers() {
        return Pattern.compile(EVENTS + "(?!" + region + "$)[a-z0-9-]+");
    }

    /** Returns the region whose events are in a topic. */
    static String regionOf(String events) {
        return events.substring(EVENTS.length());
    }

    /** Returns the partition with the events of a slot, so that those of one key stay in order. */
    static int partition(int slot, int partitions) {
        return (int) ((long) slot * partitions / Slots.COUNT);
    }

    /** Returns the slots whose events are in a partition, as others are to forget them. */
    static Event.Forget slots(int partition, int partitions) {
        int first = Math.ceilDiv(partition * Slots.COUNT, partitions);
        return new Event.Forget(first, Math.ceilDiv((partition + 1) * Slots.COUNT, partitions) - 1);
    }
}
