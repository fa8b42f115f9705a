/**
 * Connections and request routing. Internal: its classes are public for the package above only, and change without
 * notice.
 *
 * <p>Reading order: {@link dev.torc.client.node.Request}, {@link dev.torc.client.node.Link} (one connection, until it
 * breaks), {@link dev.torc.client.node.Node} (one server), {@link dev.torc.client.node.Servers} (all of them).
 */
@NullMarked
package dev.torc.client.node;

import org.jspecify.annotations.NullMarked;
