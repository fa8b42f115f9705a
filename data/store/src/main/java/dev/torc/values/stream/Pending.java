package dev.torc.values.stream;

/**
 * An entry that a consumer got and has not acknowledged.
 *
 * @param consumer number of the consumer, or {@link Group#NOBODY} while a stream is being loaded
 * @param deliveredMs time of the last delivery, Unix milliseconds
 * @param deliveries number of deliveries
 */
public record Pending(StreamId id, long consumer, long deliveredMs, long deliveries) {}
