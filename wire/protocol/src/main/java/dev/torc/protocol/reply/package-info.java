/**
 * Replies: the bytes waiting to be sent to one connection ({@link dev.torc.protocol.reply.Output}), the typed
 * RESP2/RESP3 writer on top of it ({@link dev.torc.protocol.reply.Reply}) and the error texts that all commands share
 * ({@link dev.torc.protocol.reply.Errors}). An output is confined to one event loop.
 */
@NullMarked
package dev.torc.protocol.reply;

import org.jspecify.annotations.NullMarked;
