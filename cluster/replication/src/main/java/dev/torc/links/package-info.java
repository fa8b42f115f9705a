/**
 * Connections from server to server: the login, the requests by which an ordinary connection becomes a link, and the
 * messages that follow. {@code docs/format/replication.md} has the layout. Nothing here knows what is done with it.
 */
@NullMarked
package dev.torc.links;

import org.jspecify.annotations.NullMarked;
