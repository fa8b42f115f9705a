/** The libraries that Redis adds to Lua's own: {@code cjson}, {@code cmsgpack}, {@code struct} and {@code bit}. */
@NullMarked
package dev.torc.script.formats;

import org.jspecify.annotations.NullMarked;
