/**
 * The managers' side of a cluster: failover and placement.
 *
 * <p>{@link dev.torc.topology.manager.Manager} is the entry point; {@link dev.torc.topology.manager.ShardGuard} is one
 * shard's state machine; {@link dev.torc.topology.manager.ReplicaPlacement} forms the cluster and fills its shards with
 * nodes. They read the coordination tree through {@link dev.torc.topology.manager.Mirror}s and put what they decide
 * into one {@link dev.torc.topology.manager.Draft}, which is committed atomically.
 */
@NullMarked
package dev.torc.topology.manager;

import org.jspecify.annotations.NullMarked;
