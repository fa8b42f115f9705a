/**
 * A blocking RESP2 and RESP3 client. {@link dev.torc.protocol.client.RespClient} uses streams that the caller supplies,
 * and returns {@link dev.torc.protocol.client.RespValue}s. The only command built in is AUTH.
 */
@NullMarked
package dev.torc.protocol.client;

import org.jspecify.annotations.NullMarked;
