/**
 * The console: a page that shows a server, a cluster or a proxy, and the HTTP API behind it. Both run with the rights
 * of the servers' users. {@link dev.torc.console.Console} puts the parts together.
 */
@NullMarked
package dev.torc.console;

import org.jspecify.annotations.NullMarked;
