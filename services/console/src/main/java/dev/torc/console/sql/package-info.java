/** SQL queries, run with the user's permissions. */
@NullMarked
package dev.torc.console.sql;

import org.jspecify.annotations.NullMarked;
