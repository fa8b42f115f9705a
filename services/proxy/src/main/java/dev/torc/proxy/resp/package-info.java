/**
 * RESP as the proxy reads and writes it. {@link dev.torc.proxy.resp.CommandWords} reads a client's command, and
 * {@link dev.torc.proxy.resp.Resp} a node's reply, both without a copy. {@link dev.torc.proxy.resp.Encoder} writes
 * requests to nodes, and {@link dev.torc.proxy.resp.Answer} the proxy's own replies. Nothing here knows a client, or
 * what a command means.
 */
@NullMarked
package dev.torc.proxy.resp;

import org.jspecify.annotations.NullMarked;
