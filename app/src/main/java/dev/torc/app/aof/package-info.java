/**
 * Converts a Redis or Valkey append-only file (AOF) to a dump, which {@code torc up} can adopt. A private server loads
 * the AOF's snapshot, executes its commands and saves the result. The AOF is only read.
 */
@NullMarked
package dev.torc.app.aof;

import org.jspecify.annotations.NullMarked;
