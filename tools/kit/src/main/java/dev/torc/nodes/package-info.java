/**
 * How tools name and reach a server or a cluster. {@link dev.torc.nodes.ServerOptions} turns options into a
 * {@link dev.torc.nodes.Cluster}, which knows who has which slot. A {@link dev.torc.nodes.ClusterClient} sends commands
 * there and lists keys, and a {@link dev.torc.nodes.FeedReader} follows a server's changes.
 */
@NullMarked
package dev.torc.nodes;

import org.jspecify.annotations.NullMarked;
