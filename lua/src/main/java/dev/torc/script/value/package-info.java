/** Lua values in Java. {@link dev.torc.script.value.LuaFunction} lists the Java class for each Lua type. */
@NullMarked
package dev.torc.script.value;

import org.jspecify.annotations.NullMarked;
