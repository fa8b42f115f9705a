/**
 * Real processes on a real network that splits. Each has a network namespace, and a firewall drops their packets
 * without telling either end.
 *
 * <p>Reading order: {@link dev.torc.acceptance.partitions.PartitionsTest},
 * {@link dev.torc.acceptance.partitions.Sandbox} (where a run lives), {@link dev.torc.acceptance.partitions.Hosts} (the
 * network), {@link dev.torc.acceptance.partitions.ClusterRun} and {@link dev.torc.acceptance.partitions.RegionRun} (the
 * rounds), {@link dev.torc.acceptance.partitions.Judge} (the promises).
 */
@NullMarked
package dev.torc.acceptance.partitions;

import org.jspecify.annotations.NullMarked;
