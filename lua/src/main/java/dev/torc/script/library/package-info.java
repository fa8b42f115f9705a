/** Lua's libraries, with the functions that Redis 8.8 lets scripts use. */
@NullMarked
package dev.torc.script.library;

import org.jspecify.annotations.NullMarked;
