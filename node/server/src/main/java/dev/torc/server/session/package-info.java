/**
 * Sessions turn bytes into commands and replies into bytes, independently of the transport.
 * {@link dev.torc.server.session.Session} is one connection. {@link dev.torc.server.session.LoopContext} is what the
 * sessions of one event loop share. {@link dev.torc.server.session.NetworkMemory} has the budget of all their buffers.
 */
@NullMarked
package dev.torc.server.session;

import org.jspecify.annotations.NullMarked;
