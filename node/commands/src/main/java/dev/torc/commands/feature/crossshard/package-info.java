/**
 * A shard's side of transactions that span shards: two-phase commit, with the decision stored in a shard, so that the
 * coordinating proxy needs no state.
 *
 * <ol>
 *   <li>The proxy obtains a {@linkplain dev.torc.commands.feature.crossshard.Tickets ticket} from the last shard, the
 *       <i>decider</i>, unless its connection has one.
 *   <li>Each other shard, in order, admits its commands, checks its watched keys, and journals a <i>part</i>. The part
 *       {@linkplain dev.torc.commands.feature.crossshard.Reservations reserves} its keys.
 *   <li>The decider runs its commands, and journals the <i>decision</i> in the same group.
 *   <li>The other shards run their parts. Then the decider forgets the decision.
 * </ol>
 *
 * <p>{@link dev.torc.commands.feature.crossshard.TransactionRecovery} finishes what a proxy has abandoned. These
 * invariants make a transaction atomic and isolated:
 *
 * <ul>
 *   <li>Every reply of the protocol waits until the replicas have what it reports.
 *   <li>A transaction has committed if and only if its decision was journaled. A decider that reports no decision
 *       revokes the ticket, so none can follow.
 *   <li>A decision is forgotten only when no shard has a part any more.
 *   <li>Between its preparation and its end, no other command sees or changes a part's keys, and they neither expire
 *       nor are evicted. Shards are prepared in one order, so transactions do not deadlock.
 *   <li>No slot leaves a shard that has a part or a decision, so a slot addresses both across failovers.
 * </ul>
 *
 * <p>docs/format/transactions.md describes the commands and notes.
 */
@NullMarked
package dev.torc.commands.feature.crossshard;

import org.jspecify.annotations.NullMarked;
