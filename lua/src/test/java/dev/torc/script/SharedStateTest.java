package dev.torc.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.script.formats.JsonLibrary;
import dev.torc.script.formats.JsonSettings;
import dev.torc.script.interpreter.Chunk;
import dev.torc.script.library.Libraries;
import dev.torc.script.value.Budget;
import dev.torc.script.value.LuaFunction;
import dev.torc.script.value.LuaState;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.LuaTable;
import dev.torc.script.value.RandomNumbers;
import dev.torc.script.value.Values;
import org.junit.jupiter.api.Test;

/** Scripts that run at the same time. {@code meanwhile(text)} runs a whole script in another state. */
class SharedStateTest {
    private final RandomNumbers random = new RandomNumbers(1);
    private final JsonSettings json = new JsonSettings();

    private String run(String script) {
        LuaState lua = new LuaState(Budget.UNLIMITED);
        LuaTable globals = Libraries.install(lua, random);
        globals.set("cjson", JsonLibrary.create(json));
        globals.set(
                "meanwhile",
                LuaFunction.of(args -> LuaString.of(run(args.string(1).toString()))));
        return Values.describe(LuaFunction.first(
                lua.call(Chunk.compile("test", LuaString.of(script)).function(globals))));
    }

    @Test
    void aScriptThatSetsTheSeedHasItsSequenceToItself() {
        String alone = run("math.randomseed(5) math.random() return math.random()");

        assertThat(
                        run(
                                "math.randomseed(5) math.random() meanwhile('math.random() math.randomseed(6)') return math.random()"))
                .isEqualTo(alone);
    }

    @Test
    void scriptsAtTheSameTimeDrawDifferentNumbers() {
        assertThat(run("return tostring(math.random()) == meanwhile('return math.random()')"))
                .isEqualTo("false");
    }

    @Test
    void settingsChangeOnlyBetweenScriptsAndNoChangeIsLost() {
        assertThat(run("""
                cjson.encode_max_depth(5)
                local depth = meanwhile('cjson.encode_number_precision(3) return cjson.encode_max_depth()')
                return depth .. ' ' .. cjson.encode_number_precision()""")).isEqualTo("1000 14");

        assertThat(run("return cjson.encode_max_depth() .. ' ' .. cjson.encode_number_precision()"))
                .isEqualTo("5 3");
    }
}
