/**
 * The node's side of a cluster: which role this process has in its shard.
 *
 * <p>{@link dev.torc.topology.node.LocalNode} owns all changes of the role and has the table of them. A role is a
 * class; {@link dev.torc.topology.node.PrimaryRole} is the one that matters, as it keeps the primary lease and the
 * in-sync list.
 */
@NullMarked
package dev.torc.topology.node;

import org.jspecify.annotations.NullMarked;
