/**
 * Runs a server as a cluster node. {@link dev.torc.member.ClusterMember} supplies
 * {@link dev.torc.topology.node.LocalNode} with a thread, clocks, the coordination service and
 * {@link dev.torc.member.ShardReplication}.
 */
@NullMarked
package dev.torc.member;

import org.jspecify.annotations.NullMarked;
