/** Derives the tables affected by MySQL statements and foreign keys, for both the binlog and Debezium sources. */
@NullMarked
package dev.torc.follow.schema;

import org.jspecify.annotations.NullMarked;
