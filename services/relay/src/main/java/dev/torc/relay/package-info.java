/**
 * {@code torc relay}: keeps the clusters of several regions in step through Kafka.
 *
 * <p>A relay has no state of its own. It asks each shard's primary for the names of changed keys ({@code TORC
 * CHANGES}), then for what other regions should get ({@code REGION CHANGED}), and writes that into its region's topic.
 * How far it is lies in a second topic. Relays of other regions read the first one and hand each event to the slot's
 * primary ({@code REGION MERGE}). Events may come twice and in any order; the nodes see to that.
 *
 * <p>Nobody waits for Kafka. While it is down, a relay stays where it is in the journals, and the lag grows.
 */
@NullMarked
package dev.torc.relay;

import org.jspecify.annotations.NullMarked;
