/**
 * The shield brings the benefits of load leases to clients that use plain GET and SET. For the keys of a rule, a stale
 * value is dropped or soon expires, a hot key is refreshed before it expires, and a missing key is loaded once.
 *
 * <p>A plain client sends no token, and its connection says little: a pool sends the SET on another one, and a
 * multiplexing client sends all loads on one. So the shield counts. A miss opens a <em>load</em>, and a SET ends one.
 * {@code KeyLoads} decides which SETs are suspect. Dropping all of them can cost any number of loads, so a rule without
 * options has a {@code DropBudget}. Counting also cannot see a late commit or a lagging database replica, so whatever
 * is stored shortly after a change is a {@code ProvisionalValue}.
 *
 * <p>Reading order: {@code KeyLoads} (one key), {@code ShieldedStores} and {@code ShieldedReads} (what commands call),
 * {@code LoadHistory} (what a rule learns), {@code PartitionShield} (the bounded memory), {@code Shield} (the rules).
 *
 * <p>A load's miss and its SET may reach different processes. {@code ReplicaMisses} lets a primary count its replicas'
 * misses. {@code Takeovers} and {@code OutdatedLoads} cover failovers, slot migrations and restarts.
 *
 * <p>Without a rule no partition has a shield. Misses and SETs then only feed {@code LoadSurvey}, for suggestions.
 */
@NullMarked
package dev.torc.commands.feature.shield;

import org.jspecify.annotations.NullMarked;
