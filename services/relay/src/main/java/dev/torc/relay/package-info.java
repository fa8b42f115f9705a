/**
 * {@code torc relay}: synchronizes regions through Kafka.
 *
 * <p>A relay is stateless. It asks each primary for changed keys ({@code TORC CHANGES}) and their events ({@code REGION
 * CHANGED}), publishes these to its region's topic, and records its progress in a second topic. Other regions' relays
 * pass each event to the slot's primary ({@code REGION MERGE}), which tolerates duplicates and reordering.
 *
 * <p>Slots in events are hash slots, so regions need not have the same placement rules ({@code KeyShare}).
 *
 * <p>Writes never wait for Kafka. While it is down, the lag grows.
 */
@NullMarked
package dev.torc.relay;

import org.jspecify.annotations.NullMarked;
