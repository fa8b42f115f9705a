/**
 * SQL over cached data: {@code torc sql} and the JDBC driver. Queries run at the caller, and servers see only ordinary
 * reads. The package {@code keys} reads the keys, {@code engine} makes tables of them, and {@code process} runs the
 * engine in a process with limits.
 */
@NullMarked
package dev.torc.sql;

import org.jspecify.annotations.NullMarked;
