/**
 * Connections of programs that measure servers: addresses, login, and scanners that count replies. They parse as little
 * as a measurement needs, so that the client is never slower than the server.
 */
@NullMarked
package dev.torc.load.wire;

import org.jspecify.annotations.NullMarked;
