package dev.torc.script;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.torc.script.value.Budget;
import dev.torc.script.value.LuaError;
import dev.torc.script.value.LuaState;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.ScriptStopped;
import java.nio.charset.StandardCharsets;

/**
 * Whatever bytes are sent as a script: it has a result or an error of Lua, in bounded time and memory. Nothing else is
 * thrown. Runs over its collected inputs in an ordinary test run; {@code JAZZER_FUZZ=1} searches for new ones.
 */
class ScriptFuzzTest {
    private static final Budget SMALL = new Budget() {
        private int looks;

        @Override
        public void steps(LuaState lua) {
            if (++looks > 10) {
                throw new ScriptStopped("out of time");
            }
        }

        @Override
        public void memory(LuaState lua, long bytes) {
            if (lua.allocated() > 20 << 20) {
                throw new LuaError(LuaString.of("not enough memory"), 0);
            }
        }
    };

    @FuzzTest(maxDuration = "2m")
    void endsWithAResultOrAnErrorOfLua(byte[] script) {
        try {
            new Sandbox(SMALL).run(new String(script, StandardCharsets.ISO_8859_1));
        } catch (ScriptStopped stopped) {
            // The budget did it.
        }
    }
}
