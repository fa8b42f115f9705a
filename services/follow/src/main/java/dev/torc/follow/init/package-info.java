/** Generates rules from a database's catalog. The output always parses, and each skipped table gets a comment. */
@NullMarked
package dev.torc.follow.init;

import org.jspecify.annotations.NullMarked;
