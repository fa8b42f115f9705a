/**
 * Lua 5.1 as in Redis 8.8, independent of the server.
 *
 * <pre>{@code
 * LuaState lua = new LuaState(Budget.UNLIMITED);   // one for each thread that runs scripts
 * LuaTable globals = Libraries.install(lua, new RandomNumbers(seed)); // string, table, math, ... as Redis has them
 *
 * LuaTable greet = new LuaTable();
 * greet.set("hello", LuaFunction.of(args -> {
 *     LuaString name = args.string(1);             // throws "bad argument #1 to 'hello' (string expected, got nil)"
 *     if (name.length() == 0) {
 *         throw new LuaError("nobody to greet");   // the position in the script is added: "user_script:1: nobody ..."
 *     }
 *     return LuaString.of("hello " + name);        // or null, a Double, a table; several: LuaFunction.values(a, b)
 * }));
 * globals.set("greet", greet);
 *
 * Chunk chunk = Chunk.compile("user_script", LuaString.of("return greet.hello(...)"));
 * Object result = lua.call(chunk.function(globals), LuaString.of("world"));
 * }</pre>
 */
@NullMarked
package dev.torc.script;

import org.jspecify.annotations.NullMarked;
