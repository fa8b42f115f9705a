/** {@code torc script}: runs a Lua file on a server. */
@NullMarked
package dev.torc.app.script;

import org.jspecify.annotations.NullMarked;
