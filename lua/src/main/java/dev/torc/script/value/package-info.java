/**
 * Lua's values in Java, and what functions of Java need to work with them. {@link dev.torc.script.value.LuaFunction}
 * says which Java class each type has.
 */
@NullMarked
package dev.torc.script.value;

import org.jspecify.annotations.NullMarked;
