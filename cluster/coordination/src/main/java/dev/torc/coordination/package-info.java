/**
 * The coordination service, on ZooKeeper. {@link dev.torc.coordination.ZooKeeperCoordination} is the client, and
 * {@link dev.torc.coordination.EmbeddedZooKeeper} the server inside each manager. An external ensemble of version 3.6
 * or newer also works.
 *
 * <p>{@code EnsembleBenchmark} measures three embedded servers on two busy cores: 1.4 ms per commit, 3.5 MB of heap per
 * server, and 0.7 to 1.4 s (at most 2.6 s) to recover from losing the leader.
 */
@NullMarked
package dev.torc.coordination;

import org.jspecify.annotations.NullMarked;
