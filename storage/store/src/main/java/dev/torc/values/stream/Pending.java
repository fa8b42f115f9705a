package dev.torc.values.stream;

/**
 * An entry that a consumer got and has not acknowledged.
 *
 * @param consumer number of the consumer, {@link Group#released} for an entry that was given back, or
 *     {@link Group#NOBODY} while a stream is being loaded
 * @param deliveredMs time of the last delivery, Unix milliseconds
 * @param deliveries number of deliveries
 * @param turn its place among the entries of the claim queue that have its time; 0 if it is not in the queue
 */
public record Pending(StreamId id, long consumer, long deliveredMs, long deliveries, long turn) {
    /** Creates an entry for {@link Group#put}, which gives it its turn. */
    public Pending(StreamId id, long consumer, long deliveredMs, long deliveries) {
        this(id, consumer, deliveredMs, deliveries, 0);
    }

    /** Returns the entry after one more delivery. */
    public Pending delivered(long to, long nowMs) {
        return new Pending(id, to, nowMs, oneMore(deliveries));
    }

    /** Counts a delivery. The greatest count marks an entry that cannot succeed, and stays. */
    public static long oneMore(long deliveries) {
        return deliveries == Long.MAX_VALUE ? deliveries : deliveries + 1;
    }
}
