/**
 * The node's side of a cluster. {@link dev.torc.topology.node.LocalNode} owns the role transitions and documents them.
 * Each role is a class; {@link dev.torc.topology.node.PrimaryRole} maintains the primary lease and the in-sync list.
 */
@NullMarked
package dev.torc.topology.node;

import org.jspecify.annotations.NullMarked;
