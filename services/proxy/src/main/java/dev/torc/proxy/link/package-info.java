/**
 * Node connections, shared by an event loop's clients. Requests and replies are FIFO, and a request is retained until
 * it is answered so that it can be retried.
 */
@NullMarked
package dev.torc.proxy.link;

import org.jspecify.annotations.NullMarked;
