/**
 * Keys as tables of Apache Calcite. No other package uses Calcite, and only JDBC connections and the process for SQL
 * load this one.
 */
@NullMarked
package dev.torc.sql.engine;

import org.jspecify.annotations.NullMarked;
