/**
 * The shield brings the benefits of load leases to clients that use plain GET and SET. For the keys of a rule, a stale
 * value is dropped or soon expires, a hot key is refreshed before it expires, and a missing key is loaded once.
 *
 * <p>A plain client sends no token, and its connection says little: a pool sends the SET on another one, and a
 * multiplexing client sends all loads on one. So the shield counts. A miss opens a <em>load</em>, and a SET ends one.
 * {@code KeyLoads} decides which SETs are suspect. Counting cannot see a late commit or a lagging database replica, so
 * a value that is stored shortly after a change gets a deadline, and the load after that is its <em>verification</em>.
 *
 * <ol>
 *   <li>A load that the shield caused never justifies another ({@code KeyState}, {@code Backoff}).
 *   <li>Clients see only misses and delays. TTL reports what the client set ({@code ProvisionalExpiry}).
 *   <li>A guess removes no protection. Unless its key was invalidated, a value with a short TTL is left alone.
 *   <li>A load that others waited for is verified by one later load.
 *   <li>The window shrinks again with time, and a few outliers do not widen it ({@code LearnedWindow}).
 * </ol>
 *
 * <p>Reading order: {@code KeyState} and {@code KeyLoads} (one key), {@code ShieldedStores} and {@code ShieldedReads}
 * (what commands call), {@code PartitionShield} (the bounded memory), {@code Shield} (the rules).
 *
 * <p>A load's miss and its SET may reach different processes. {@code ReplicaMisses} lets a primary count its replicas'
 * misses. {@code Takeovers} and {@code OutdatedLoads} cover failovers, slot migrations and restarts.
 *
 * <p>Without a rule no partition has a shield. Misses and SETs then only feed {@code LoadSurvey}, for suggestions.
 */
@NullMarked
package dev.torc.commands.feature.shield;

import org.jspecify.annotations.NullMarked;
