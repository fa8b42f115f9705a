/**
 * The transport on Netty 4.2, for every platform. It uses the sockets of Netty's native epoll if that loads, else the
 * JDK's.
 *
 * <p>Input is copied from Netty's pooled buffers to the handler's memory. Output is copied to pooled buffers, one chunk
 * at a time. So beside its handler's memory, a connection holds at most one chunk of output. These classes are loaded
 * only if Netty is used.
 */
@NullMarked
package dev.torc.transport.netty;

import org.jspecify.annotations.NullMarked;
