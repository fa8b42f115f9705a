/**
 * Debezium's events in Kafka as a source of changes. {@link dev.torc.follow.debezium.Figure} says what its time
 * assumes.
 */
@NullMarked
package dev.torc.follow.debezium;

import org.jspecify.annotations.NullMarked;
