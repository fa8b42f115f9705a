/**
 * A manager's process: {@link dev.torc.manager.ManagerProcess} hosts a server of the coordination service and the
 * decisions of {@link dev.torc.topology.manager.Manager}, and gives them what they ask for: a thread, clocks, and by
 * {@link dev.torc.manager.NodeConnections} a way to the nodes.
 */
@NullMarked
package dev.torc.manager;

import org.jspecify.annotations.NullMarked;
