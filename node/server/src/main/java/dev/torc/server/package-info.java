/** {@link dev.torc.server.TorcServer} wires the store, commands, sessions and transports together. */
@NullMarked
package dev.torc.server;

import org.jspecify.annotations.NullMarked;
