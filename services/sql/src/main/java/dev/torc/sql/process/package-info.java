/**
 * Runs queries in a child process. Calcite cannot bound a query's memory or stop all of its loops, but a process has a
 * heap of its own and can be killed. The child gets no password and no address: it asks its parent for keys.
 */
@NullMarked
package dev.torc.sql.process;

import org.jspecify.annotations.NullMarked;
