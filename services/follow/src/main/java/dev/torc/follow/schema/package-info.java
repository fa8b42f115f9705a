/** What MySQL's statements and foreign keys do to tables. The binary log's reader and Debezium's share it. */
@NullMarked
package dev.torc.follow.schema;

import org.jspecify.annotations.NullMarked;
