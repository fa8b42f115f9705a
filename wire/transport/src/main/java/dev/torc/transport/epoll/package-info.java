/**
 * The transport for TCP and Unix sockets on Linux: epoll, called through {@code java.lang.foreign}. A turn of a busy
 * connection takes three system calls (its share of one {@code epoll_wait}, one {@code recv}, one {@code send}) and
 * allocates nothing.
 *
 * <p>All calls into the C library share two method handles, one that blocks and one that does not, since linking a
 * handle takes time at start-up. One loop accepts all connections and hands each to the loop with the fewest.
 */
@NullMarked
package dev.torc.transport.epoll;

import org.jspecify.annotations.NullMarked;
