/**
 * MySQL and MariaDB as sources of changes, by their binary log. {@link dev.torc.follow.mysql.MysqlReading} says why no
 * old value stays.
 *
 * <p>The library logs in, asks for the log and reads some of its types. This package splits the events itself. The
 * library's client knows none of MariaDB's compressed events, holds a compressed transaction in memory as a whole, and
 * decodes columns that no rule needs.
 */
@NullMarked
package dev.torc.follow.mysql;

import org.jspecify.annotations.NullMarked;
