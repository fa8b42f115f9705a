/** {@link dev.torc.script.syntax.Parser} turns source text into a syntax tree. */
@NullMarked
package dev.torc.script.syntax;

import org.jspecify.annotations.NullMarked;
