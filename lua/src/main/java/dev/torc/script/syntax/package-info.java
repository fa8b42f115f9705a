/** The text of a script and its tree: {@link dev.torc.script.syntax.Parser} makes the one of the other. */
@NullMarked
package dev.torc.script.syntax;

import org.jspecify.annotations.NullMarked;
