/**
 * Reads the keys that a query needs from a server, a proxy or a cluster, within limits of time and load. Knows no SQL.
 */
@NullMarked
package dev.torc.sql.keys;

import org.jspecify.annotations.NullMarked;
