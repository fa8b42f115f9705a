/** PostgreSQL as a source of changes, by logical replication with its built-in plug-in pgoutput. */
@NullMarked
package dev.torc.follow.postgres;

import org.jspecify.annotations.NullMarked;
