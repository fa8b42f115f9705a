/**
 * The contract between sockets and sessions. A {@link dev.torc.transport.Transport} owns sockets, threads and
 * readiness. A {@link dev.torc.transport.ConnectionHandler} owns bytes, requests and replies. Neither depends on how
 * the other works, so epoll and Netty, with or without TLS, serve the same session, and tests need no socket.
 *
 * <p><b>Turns.</b> Each connection belongs to one {@link dev.torc.transport.EventLoop} for life, and only that loop's
 * thread calls its handler, so a handler needs no lock. While a long turn blocks the loop, a
 * {@link dev.torc.transport.BusyHandler} may answer in its place. A loop works in turns. In one turn, each connection
 * that has input gets one read, one execution and one flush. A connection whose handler still
 * {@linkplain dev.torc.transport.ConnectionHandler#wantsTurn() has complete requests} goes to the end of the queue.
 * Before its next turn, the sockets are polled again without sleeping, so a pipeline of a hundred thousand commands
 * delays its neighbours only by one turn's budget, not by the whole pipeline. Between turns, the loop runs
 * {@linkplain dev.torc.transport.EventLoop#execute tasks of other threads} and its
 * {@linkplain dev.torc.transport.LoopTask housekeeping}.
 *
 * <p><b>The handler owns the memory.</b> Ten thousand idle connections must take hardly any memory, and a busy one must
 * not copy. A loop's connections therefore share the buffers for reading and writing. Only the handler knows when a
 * request or a reply is incomplete, so that the rest must move to the connection's own memory. The transport therefore
 * asks the handler where to read to, and reports how much arrived. It asks what to send, and reports how much was sent.
 * It calls {@link dev.torc.transport.ConnectionHandler#flushed() flushed} before the shared memory serves another
 * connection.
 *
 * <p><b>One connection's turn</b>, in calls:
 *
 * <pre>
 *   wantsRead? → readAddress, readCapacity, received(n)     input is ready
 *              | turn()                                     wantsTurn was true
 *              | –                                          output may go on, or Connection.wake()
 *   { outputAddress, outputLength, sent(n) }* → flushed()   until nothing is left or the socket is full
 *   wantsClose and no output? → closed()
 *   wantsTurn? → queued for the next turn
 *   wantsRead? → the socket is (not) polled for input
 * </pre>
 */
@NullMarked
package dev.torc.transport;

import org.jspecify.annotations.NullMarked;
