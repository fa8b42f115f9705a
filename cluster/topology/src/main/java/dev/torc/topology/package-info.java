/**
 * Cluster decisions: slot ownership, primaries and failover. The code is deterministic and single-threaded. Clocks,
 * randomness, network and disk are injected, so that it can be simulated.
 *
 * <p><b>Who decides.</b> A {@link dev.torc.topology.Coordination} service holds a few small values, changed by
 * compare-and-set. One of the managers is active and writes the {@link dev.torc.topology.Topology}. Each shard's
 * primary keeps a {@link dev.torc.topology.Lease}, the primary lease. Nodes never call managers: managers probe them
 * ({@link dev.torc.topology.Peers}), and everything else goes through the coordination tree
 * ({@link dev.torc.topology.Paths}).
 *
 * <p><b>Safety invariants.</b>
 *
 * <ol>
 *   <li>Only the lease makes a primary. It is renewed by compare-and-set, and its term starts before that write was
 *       sent.
 *   <li>A manager replaces a primary with one commit of lease and topology that expects the last version it saw, and
 *       only if the primary released the lease, has provably exited, or can no longer hold a valid lease. A renewal in
 *       between wins. A primary that is asked to leave makes the same commit itself, after it has stopped
 *       acknowledging.
 *   <li>The lease names the replicas that may be promoted. Each of them counts from before it is listed until after it
 *       is not.
 *   <li>Processes, not nodes, hold leases and are listed. A node's next process has a higher number, so a restart
 *       proves that the previous one exited.
 *   <li>Whether a write may be acknowledged is decided when its reply leaves, by a deadline. A process that was paused
 *       finds the deadline expired.
 *   <li>A node answers a read only while it can bound its staleness. A primary does so while it has the lease, or while
 *       no other node can lead ({@code node.FailoverCandidates}). A replica does so while its watermark is younger than
 *       the node timeout ({@code node.ReplicaReads}).
 *   <li>A node obeys only managers whose topology descends from its own ({@link dev.torc.topology.Lineage}). Managers
 *       that have lost their state rebuild it from the nodes ({@code manager.StateRebuild}). A primary that may have
 *       been deposed renews only in a tree that is confirmed not to be an older copy ({@code node.RestoreFence}).
 *   <li>While a replica may hold a read lease, no node of the cluster shows a write to its slots that it lacks. Leases
 *       expire before slots leave ({@code node.ReadGrantor}), and a new primary outwaits those of its predecessors
 *       ({@code node.InheritedLeases}).
 * </ol>
 *
 * <p><b>Reading order.</b> {@code node.LocalNode} is the node's side, {@code manager.Manager} the managers',
 * {@code placement.SlotPlacement} divides the slots. {@link dev.torc.topology.ShardControl} is the interface to
 * replication. Among the tests, {@code simulation.World} is a whole cluster.
 */
@NullMarked
package dev.torc.topology;

import org.jspecify.annotations.NullMarked;
