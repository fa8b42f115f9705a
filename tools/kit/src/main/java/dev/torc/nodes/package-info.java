/**
 * Server addresses and connections for tools. {@link dev.torc.nodes.ServerOptions} turns options into a
 * {@link dev.torc.nodes.Cluster}, which holds the slot map. A {@link dev.torc.nodes.ClusterClient} sends commands there
 * and lists keys, and a {@link dev.torc.nodes.FeedReader} follows a server's changes.
 */
@NullMarked
package dev.torc.nodes;

import org.jspecify.annotations.NullMarked;
