/**
 * Connections to nodes, shared by the clients of an event loop. Each connection sends requests in the order in which
 * they were handed in, and replies arrive in that order. A request's bytes are kept until it is answered, so that it
 * can be sent again.
 */
@NullMarked
package dev.torc.proxy.link;

import org.jspecify.annotations.NullMarked;
