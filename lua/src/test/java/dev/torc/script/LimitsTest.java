package dev.torc.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.peers.Large;
import dev.torc.script.interpreter.Chunk;
import dev.torc.script.library.Libraries;
import dev.torc.script.value.Budget;
import dev.torc.script.value.LuaError;
import dev.torc.script.value.LuaFunction;
import dev.torc.script.value.LuaState;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.LuaTable;
import dev.torc.script.value.RandomNumbers;
import dev.torc.script.value.ScriptStopped;
import java.time.Duration;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Scripts that want too much end, and leave the state usable. */
class LimitsTest {
    private static Budget time() {
        return new Budget() {
            private int looks;

            @Override
            public void steps(LuaState lua) {
                if (++looks > 20) {
                    throw new ScriptStopped("out of time");
                }
            }
        };
    }

    private static final Budget MEMORY = new Budget() {
        @Override
        public void memory(LuaState lua, long bytes) {
            if (lua.allocated() > 50 << 20) {
                throw new LuaError(LuaString.of("not enough memory"), 0);
            }
        }
    };

    @ParameterizedTest
    @ValueSource(
            strings = {
                "while true do end",
                "repeat until false",
                "for i = 1, 2, 1e-9 do end",
                "while true do pcall(function() while true do end end) end",
                "local function f() return f() end return f()",
                "local f = coroutine.wrap(function() while true do end end) f()",
                "return string.find(string.rep('a', 1000), string.rep('a*', 10) .. 'b')",
                "return (('a'):rep(1e6)):find(('a'):rep(5e5) .. 'b', 1, true)",
                "return (('('):rep(1e6)):find('%b()')",
                "for k in function() return 1 end do end",
                "table.sort({3, 2, 1, 4, 5}, function() while true do end end)"
            })
    void endlessScriptIsStopped(String script) {
        Sandbox sandbox = new Sandbox(time());
        assertThatThrownBy(() -> sandbox.run(script)).isInstanceOf(ScriptStopped.class);
        assertThat(sandbox.run("return 7")).isEqualTo("7");
    }

    /** Each script takes few steps. With large values in a and b it would still take minutes. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "                       | x = a < b        |",
                "                       | x = a == b       |",
                "                       | x = a + 1        |",
                "                       | t[a] = 1         |",
                "x = {                  | [b] = 1,         | }",
                "                       | table.maxn(t)    |",
                "x = {                  | tonumber('1'),   | }",
                "x = math.max(unpack(many)) |              |",
                "x = string.format(('%.1s'):rep(5000), unpack(many)) | |",
                "table.foreachi(many, math.randomseed) |          |",
                "x = ('a'):rep(5000):find('^[' .. ('b'):rep(99) .. 'a]*') | |",
                "x = loadstring(('x = 1 '):rep(1e5)) |     |",
            })
    void scriptWithFewStepsIsStopped(@Nullable String before, @Nullable String repeated, @Nullable String after) {
        Budget impatient = new Budget() {
            private int questions;

            @Override
            public boolean wantsInterrupt() {
                return ++questions > 3;
            }

            @Override
            public void interrupt() {
                throw new ScriptStopped("out of time");
            }
        };
        String script = "local a, b, t, x = '1', '1', {} local many = {" + "'1', ".repeat(5_000) + "} "
                + Objects.toString(before, "")
                + (" " + Objects.toString(repeated, "")).repeat(5_000)
                + Objects.toString(after, "");

        assertThatThrownBy(() -> new Sandbox(impatient).run(script)).isInstanceOf(ScriptStopped.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"('x'):rep(2^25)", "table.concat(parts)"})
    void withALargeValueTheBudgetIsAskedAtEachStep(String large) {
        int[] questions = {0};
        Sandbox sandbox = new Sandbox(new Budget() {
            @Override
            public boolean wantsInterrupt() {
                questions[0]++;
                return false;
            }
        });

        sandbox.run("local parts, part = {}, ('x'):rep(2^19) for i = 1, 64 do parts[i] = part end local s = " + large
                + " for i = 1, 1000 do end");

        assertThat(questions[0]).isGreaterThan(1000);
    }

    @Large
    @Test
    void aTextWithTooManyTokensIsRefused() {
        String refusal = new Sandbox().run("return select(2, loadstring(('do end '):rep(2e6)))");

        assertThat(refusal).contains("chunk is too large");
    }

    @Large
    @ParameterizedTest
    @ValueSource(
            strings = {
                "local s = 'x' while true do s = s .. s end",
                "local t = {} for i = 1, 1e9 do t[i] = {} end",
                "local t = {} for i = 1, 1e9 do t[i .. ''] = i end",
                "return string.rep('x', 1e9)",
                "return string.rep('x', 1e8)",
                "local t = {} for i = 1, 1e6 do t[i] = ('x'):rep(100) end return table.concat(t)",
                "return (('x'):rep(1e5):gsub('x', ('y'):rep(1e4)))",
                "local s, t = ('x'):rep(1e6), {} for i = 1, 100 do t[i] = {pcall(function() error(s) end)} end",
                "local s, t = ('x'):rep(1e6), {} for i = 1, 100 do t[i] = s:format() end",
                "local s, t = ('x'):rep(1e6), {} for i = 1, 100 do t[i] = s:gsub('y', '') end",
                "local s, t = ('x = 1 '):rep(1e4), {} for i = 1, 100 do t[i] = assert(loadstring(s)) end",
                "local f f = function(...) return f(1, ...) end f()",
                "local s = ('x'):rep(1e6) local t = {} for i = 1, 1e6 do t[i] = s:upper() end"
            })
    void hungryScriptFails(String script) {
        Sandbox sandbox = new Sandbox(MEMORY);
        assertThat(sandbox.run(script)).contains("not enough memory");
        assertThat(sandbox.run("return 7")).isEqualTo("7");
    }

    @Large
    @ParameterizedTest
    @ValueSource(
            strings = {
                "local function f() return 1 + f() end f()",
                "local function f(n) if n then for i = 1, 2 do while true do return {f(n)} end end end end f(1)",
                "local function f(n) return (((((1 + ((((((f(n) + 1) + 1) * 2) .. 'x') .. 'y')) + 1))))) end f(1)",
                "local function f(n) return n and (n or (n and {x = {y = {f(n)}}})) and -(-(-f(n))) end f(1)",
                "local t = {} function t:f(a, b, c, d, e) local x = self:f(a, b, c, d, e) return x end t:f(1, 2, 3)",
                "local function f() local ok, e = pcall(f) if not ok then error(e, 0) end end f()",
                "local t = setmetatable({}, {__index = function(t, k) return t[k + 1] end}) return t[1]",
                "local function f(s) return (s:gsub('.', f)) end f('x')"
            })
    void deepCallsFailBeforeJavasStackIsFull(String script) throws InterruptedException {
        AtomicReference<Object> reply = new AtomicReference<>();
        // One level of a call may be interpreted by the JVM and the next one compiled, so each form runs often.
        Thread thread = new Thread(
                null,
                () -> {
                    Sandbox sandbox = new Sandbox();
                    for (int i = 0; i < 100; i++) {
                        reply.set(sandbox.run(script));
                    }
                },
                "small",
                Sandbox.STACK_BYTES + (112 << 10));
        thread.start();
        thread.join();
        // A position says that Lua counted, and did not run into the end of the stack.
        assertThat(reply.get()).asString().matches("-ERR (user_script:1: stack overflow|.*C stack overflow) @1");
    }

    @Test
    void hostFunctionRunsOnTheScriptsThreadAlsoInCoroutines() {
        Sandbox sandbox = new Sandbox();
        Set<Thread> threads = new HashSet<>();
        LuaTable globals = new LuaTable();
        globals.set("coroutine", sandbox.globals.get("coroutine"));
        globals.set("host", LuaFunction.ofHost(args -> {
            threads.add(Thread.currentThread());
            return args.get(1);
        }));
        String script = "local function inner() return host(5) end "
                + "return coroutine.wrap(function() return coroutine.wrap(inner)() + host(1) end)() + host(1)";

        Object result = sandbox.lua.call(
                Chunk.compile("user_script", LuaString.of(script)).function(globals));

        assertThat(result).isEqualTo(7.0);
        assertThat(threads).containsExactly(Thread.currentThread());
    }

    @Test
    @Timeout(30)
    void aCoroutineMayEndBeforeTheThreadThatStartsItGoesOn() {
        LuaState lua = new LuaState(Budget.UNLIMITED, Sandbox.STACK_BYTES, task -> {
            Thread thread = new Thread(task);
            thread.start();
            try {
                thread.join();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });
        LuaTable globals = Libraries.install(lua, new RandomNumbers(1));
        String script = "return coroutine.wrap(function() return 7 end)()";

        Object results =
                lua.call(Chunk.compile("user_script", LuaString.of(script)).function(globals));

        assertThat(LuaFunction.first(results)).isEqualTo(7.0);
    }

    @Test
    void coroutinesEndWithTheirScript() {
        Set<Thread> threads = new HashSet<>();
        LuaState lua = new LuaState(Budget.UNLIMITED, Sandbox.STACK_BYTES, task -> {
            Thread thread = new Thread(task);
            threads.add(thread);
            thread.start();
        });
        LuaTable globals = Libraries.install(lua, new RandomNumbers(1));
        String script =
                "for i = 1, 20 do coroutine.wrap(function() pcall(coroutine.yield) coroutine.yield() end)() end";

        lua.call(Chunk.compile("user_script", LuaString.of(script)).function(globals));

        assertThat(threads).hasSize(20);
        assertThat(threads)
                .allSatisfy(thread ->
                        assertThat(thread.join(Duration.ofSeconds(10))).isTrue());
    }
}
