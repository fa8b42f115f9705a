/** Proposes rules from PostgreSQL's catalog. What it proposes always parses, and what it leaves out has a comment. */
@NullMarked
package dev.torc.follow.init;

import org.jspecify.annotations.NullMarked;
