/**
 * Debezium's events in Kafka as a source of changes. {@link dev.torc.follow.debezium.CommitWatermark} says what the
 * watermark assumes.
 */
@NullMarked
package dev.torc.follow.debezium;

import org.jspecify.annotations.NullMarked;
