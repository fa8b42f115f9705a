/**
 * Commands, in layers. A package uses only what is below it:
 *
 * <pre>
 * execution                                    finds a command, checks it, locks, runs it, serves who waits for its keys
 * server connection cluster pubsub memcached   commands about the server and its clients
 * region                                       data that several regions have; execution asks it for stamps
 * string hash list set sortedset key ...       families
 * interest channels tracking events stats      features, each with a state of its own
 * formats                                      what older replicas and nodes can hold
 * call collection                              what a handler sees: its call, the server, helpers for replies
 * client environment                           clients; what commands want of disk, replicas, cluster and process
 * spec state                                   commands as data; how a feature's state is found
 * </pre>
 *
 * <p>Nothing here knows a network or a thread; time and random numbers are handed in.
 */
@NullMarked
package dev.torc.commands;

import org.jspecify.annotations.NullMarked;
