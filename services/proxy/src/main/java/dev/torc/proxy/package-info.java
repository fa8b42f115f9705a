/**
 * The proxy presents a cluster as one server, and multiplexes clients over a few connections per node.
 *
 * <p>An event loop reads a client's bytes and finds the commands in them. A command's spec says where its keys are, and
 * the {@link dev.torc.proxy.topology.Placement} says which node has them. The bytes are copied to the loop's own
 * connection to that node, so threads never hand requests to each other. Each node replies in the order of its
 * requests, and each client gets its replies in the order of its own.
 *
 * <p>A subpackage may use only those in the rows below it. {@code ArchitectureTest} says exactly which.
 *
 * <pre>
 * client      a client's connection and its requests; its package-info.java shows the rooms
 * memcached   translates memcached's protocol for the nodes
 * merge       makes one reply from those of several nodes
 * sentinel    tells Sentinel clients where the primary's machine is
 * hotkeys     answers GETs of the most read keys
 * tenant      who may log in, and their limits
 * resp        reads and writes RESP
 * link        connections to nodes
 * topology    which node has a key
 * </pre>
 */
@NullMarked
package dev.torc.proxy;

import org.jspecify.annotations.NullMarked;
