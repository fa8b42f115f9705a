/** Output of commands, for people and programs: aligned tables, JSON, a line of progress. */
@NullMarked
package dev.torc.terminal;

import org.jspecify.annotations.NullMarked;
