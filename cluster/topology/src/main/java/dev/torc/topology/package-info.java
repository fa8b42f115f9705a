/**
 * The decisions of a cluster: who owns which slot, who is primary, who takes over. Pure and single-threaded: no thread,
 * clock, random source, network or file; all are handed in, so that a simulator runs years of a cluster's life in an
 * hour.
 *
 * <p><b>Who decides.</b> A {@link dev.torc.topology.Coordination} service holds a few small values, changed by
 * compare-and-set. One of the managers is active and writes the {@link dev.torc.topology.Topology}. Each shard's
 * primary keeps a {@link dev.torc.topology.Lease}, the primary lease. Nodes never talk to managers: these ask them
 * ({@link dev.torc.topology.Peers}), and everything else goes through the coordination tree
 * ({@link dev.torc.topology.Paths}).
 *
 * <p><b>What keeps it safe.</b>
 *
 * <ol>
 *   <li>Only the lease makes a primary. It is renewed by a write that expects the last version, and runs from before
 *       that write was sent.
 *   <li>A manager replaces a primary with one commit of lease and topology that expects the last version it saw, and
 *       only if the primary gave the lease back, has provably ended, or cannot have a valid lease any more. A renewal
 *       in between wins. A primary that is asked to leave makes the same commit itself, after it has stopped
 *       acknowledging.
 *   <li>The lease names the replicas that may follow. Each of them counts from before it is listed until after it is
 *       not.
 *   <li>Processes, not nodes, hold leases and are listed. A node's next process has a higher number, so a restart
 *       proves that the last one ended.
 *   <li>Whether a write may be acknowledged is decided when its reply leaves, by a deadline. Whatever stood still
 *       meanwhile finds it passed.
 *   <li>A node answers a read only while it can show how old its data may be. A primary does so while it has the lease,
 *       or while no other node can lead ({@code node.FailoverCandidates}). A replica does so while its watermark is
 *       younger than the node timeout ({@code node.ReplicaReads}).
 *   <li>A node obeys only managers whose topology descends from its own ({@link dev.torc.topology.Lineage}). Managers
 *       that have lost their state rebuild it from the nodes ({@code manager.StateRebuild}).
 * </ol>
 *
 * <p><b>Where to read on.</b> {@code node.LocalNode} is the node's side, {@code manager.Manager} the managers',
 * {@code placement.SlotPlacement} divides the slots. {@link dev.torc.topology.ShardControl} is the border to
 * replication. Among the tests, {@code simulation.World} is a whole cluster.
 */
@NullMarked
package dev.torc.topology;

import org.jspecify.annotations.NullMarked;
