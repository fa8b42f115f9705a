/**
 * MySQL and MariaDB as sources of changes, by their binary log. {@link dev.torc.follow.mysql.MysqlReading} explains why
 * no stale value survives.
 *
 * <p>The library logs in, asks for the log and reads some of its types. This package splits the events itself, because
 * the library's client does not support MariaDB's compressed events, holds a compressed transaction in memory as a
 * whole, and decodes columns that no rule needs.
 */
@NullMarked
package dev.torc.follow.mysql;

import org.jspecify.annotations.NullMarked;
