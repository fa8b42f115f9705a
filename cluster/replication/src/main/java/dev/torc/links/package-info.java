/**
 * Server-to-server connections: login, upgrading an ordinary connection to a link, and message framing. See
 * {@code docs/format/replication.md}.
 */
@NullMarked
package dev.torc.links;

import org.jspecify.annotations.NullMarked;
