/**
 * Finds the node that serves a key. A {@link dev.torc.proxy.topology.Placement} is immutable, and all event loops read
 * it. A {@link dev.torc.proxy.topology.TopologySource} replaces it when the cluster has changed.
 */
@NullMarked
package dev.torc.proxy.topology;

import org.jspecify.annotations.NullMarked;
