/**
 * The manager process. {@link dev.torc.manager.ManagerProcess} hosts a ZooKeeper server, and supplies
 * {@link dev.torc.topology.manager.Manager} with a thread, clocks and {@link dev.torc.manager.NodeConnections}.
 */
@NullMarked
package dev.torc.manager;

import org.jspecify.annotations.NullMarked;
